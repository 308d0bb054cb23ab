import { maxOf, minOf } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { Design, DesignNode, Position } from "../document.ts";
import { type Box, type Size, translate, zeroPoint } from "../geometry/box.ts";
import { originIn, shownSize, sizeAround } from "../geometry/shown-size.ts";
import type { IsContainer } from "../kind-directory.ts";
import { emptyContainerSize, rowGap } from "../node-sizes.ts";
import { groupNodesByParent } from "../queries.ts";
import { resolveOverlaps } from "../resolve-overlaps.ts";
import { gridLayout } from "./grid-layout.ts";

/** A placement that's built one container at a time, innermost first. */
export class PlacementDraft {
  readonly positions = new Map<string, Position>();
  readonly sizes = new Map<string, Size>();
  /** The items in the current container, relative to it. */
  readonly boxes = new Map<string, Box>();
  private readonly isContainer: IsContainer;

  constructor(isContainer: IsContainer) {
    this.isContainer = isContainer;
  }

  sizeOf(node: DesignNode): Size {
    const size = this.sizes.get(node.id);
    return shownSize(size === undefined ? node : { ...node, size }, this.isContainer);
  }

  move(id: string, box: Box): void {
    this.positions.set(id, { x: box.x, y: box.y });
    this.boxes.set(id, box);
  }

  /** Starts a container with the items that it has. Those that grew push the others aside. */
  open(nodes: readonly DesignNode[], notes: Iterable<readonly [string, Box]> = []): void {
    const { boxes, sizes } = this;
    boxes.clear();
    for (const node of nodes) if (node.position) boxes.set(node.id, { ...node.position, ...this.sizeOf(node) });
    for (const [id, box] of notes) boxes.set(id, box);
    const grown = nodes.flatMap((node) => {
      const { id, position } = node;
      return position && sizes.has(id) ? { id, before: { ...position, ...shownSize(node, this.isContainer) } } : [];
    });
    for (const [id, box] of resolveOverlaps(boxes, grown)) this.move(id, box);
  }

  cornerBelow(container: DesignNode | null): Position {
    const boxes = [...this.boxes.values()];
    if (boxes.length === 0) return originIn(container);
    return { x: minOf(boxes, ({ x }) => x), y: maxOf(boxes, ({ y, height }) => y + height) + rowGap };
  }

  /** Lays out nodes and their descendants as one block, below the container's other items. */
  addBlock(design: Design, roots: readonly DesignNode[], container: DesignNode | null): void {
    const corner = this.cornerBelow(container);
    const { positions, sizes } = gridLayout(subtreesOf(design, roots), { isContainer: this.isContainer });
    for (const [id, position] of positions) this.positions.set(id, position);
    for (const [id, size] of sizes) this.sizes.set(id, size);
    for (const root of roots)
      this.move(root.id, { ...translate(corner, positions.get(root.id) ?? zeroPoint), ...this.sizeOf(root) });
  }

  /** Grows a container to fit its title and items. Never shrinks it. */
  close(container: DesignNode | null): void {
    if (container === null) return;
    const size = sizeAround(container, [...this.boxes.values()], container.size ?? emptyContainerSize);
    if (!sameJson(container.size, size)) this.sizes.set(container.id, size);
  }
}

/** Returns a design with only the given nodes, which move to the top level, and their descendants. */
export function subtreesOf(design: Design, roots: readonly DesignNode[]): Design {
  const childrenById = groupNodesByParent(design);
  const nodes = new Map<string, DesignNode>(roots.map(({ parent: _, ...root }) => [root.id, root]));
  for (const id of nodes.keys()) for (const child of childrenById.get(id) ?? []) nodes.set(child.id, child);
  return { ...design, nodes };
}
