import { kindDirectory } from "#library/catalog.ts";
import { moveNodes } from "#src/core/design/commands/move-nodes.ts";
import type { Design, DesignEdge, Position } from "#src/core/design/document.ts";
import { annotationTextHeight, defaultAnnotationSize } from "#src/core/design/geometry/annotation-text.ts";
import { bottomOf, type Size } from "#src/core/design/geometry/box.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { type GridOptions, gridLayout, type Placement } from "#src/core/design/layout/grid-layout.ts";
import { rowGap } from "#src/core/design/node-sizes.ts";
import { placeNewNodes } from "#src/core/design/place-new-nodes.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { strokeStyleOf } from "./edge-appearance.ts";

const { isContainer } = kindDirectory;
const noteGap = 24;

type LayoutOptions = Pick<GridOptions, "target">;

/**
 * Positions every node and note that has no position, and sizes the containers. If some nodes have positions, they move
 * only to make space for a container that grows.
 */
export function withLayout(design: Design, options: LayoutOptions = {}): Design {
  const placed = withPlacement(design, placeNodes(design, options));
  return withPlacement(placed, placeNotes(placed));
}

function placeNodes(design: Design, options: LayoutOptions): Placement {
  const missing = new Set([...design.nodes.values()].flatMap(({ id, position }) => (position ? [] : [id])));
  if (missing.size < design.nodes.size) {
    const isAsync = (edge: DesignEdge): boolean => strokeStyleOf(edge, undefined) === "dashed";
    return placeNewNodes(design, missing, { isContainer, isAsync });
  }
  return gridLayout(design, { ...options, isContainer });
}

/** Places free notes in rows below the diagram. */
function placeNotes(design: Design): Placement {
  const [positions, sizes] = [new Map<string, Position>(), new Map<string, Size>()];
  const notes = [...design.annotations.values()].filter(
    ({ type, position, parent, pinnedTo }) => type === "note" && (position ?? parent ?? pinnedTo) === undefined,
  );
  if (notes.length === 0) return { positions, sizes };
  const { bounds } = sceneOf(design, isContainer);
  const { width } = defaultAnnotationSize.note;
  const perRow = Math.max(Math.floor((bounds.width + noteGap) / (width + noteGap)), Math.ceil(Math.sqrt(notes.length)));
  let y = bottomOf(bounds) + rowGap;
  for (let start = 0; start < notes.length; start += perRow) {
    const row = notes.slice(start, start + perRow);
    const height = Math.ceil(maxOf(row, (note) => annotationTextHeight(note, width)));
    for (const [index, { id }] of row.entries()) {
      positions.set(id, { x: bounds.x + index * (width + noteGap), y });
      sizes.set(id, { width, height });
    }
    y += height + noteGap;
  }
  return { positions, sizes };
}

function withPlacement(design: Design, placement: Placement): Design {
  if (placement.positions.size === 0) return design;
  return valueOrNull(moveNodes(design, placement)) ?? design;
}
