import { sameJson } from "#src/core/util/same-json.ts";
import { mapRecords } from "./commands/command-result.ts";
import type { Annotation, Design, DesignNode, Position } from "./document.ts";
import type { Size } from "./geometry/box.ts";
import { canvasItem, canvasItems } from "./queries.ts";

export interface Placements {
  /** New positions by node or annotation ID, relative to each item's container. */
  readonly positions: ReadonlyMap<string, Position>;
  /** New sizes of containers, frames, and notes. Auto layout provides both positions and sizes. */
  readonly sizes?: ReadonlyMap<string, Size>;
}

/** Applies positions and sizes without validating them. Unchanged items keep their object identity. */
export function withPlacements(design: Design, { positions, sizes }: Placements): Design {
  const move = <Item extends DesignNode | Annotation>(item: Item, id: string): Item => {
    const [position, size] = [positions.get(id), sizes?.get(id)];
    if (!position && !size) return item;
    const moved: Item = {
      ...item,
      ...(position && { position: { x: position.x + 0, y: position.y + 0 } }),
      ...(size && { size: { width: size.width, height: size.height } }),
    };
    return sameJson(moved, item) ? item : moved;
  };
  return { ...design, nodes: mapRecords(design.nodes, move), annotations: mapRecords(design.annotations, move) };
}

/** Returns the positions and sizes that differ between two versions of a design. */
export function placementBetween(before: Design, after: Design): Required<Placements> {
  const [positions, sizes] = [new Map<string, Position>(), new Map<string, Size>()];
  for (const { id, position, size } of canvasItems(after)) {
    const old = canvasItem(before, id);
    if (position && !sameJson(position, old?.position)) positions.set(id, position);
    if (size && !sameJson(size, old?.size)) sizes.set(id, size);
  }
  return { positions, sizes };
}
