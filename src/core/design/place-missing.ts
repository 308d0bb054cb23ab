import { groupBy, maxOf, minOf } from "#src/core/util/collections.ts";
import type { Design, DesignNode, Position } from "./document.ts";
import type { Box, Size } from "./geometry/box.ts";
import { translate, zeroPoint } from "./geometry/box.ts";
import type { IsContainer } from "./kind-directory.ts";
import { gridLayout, type Placement } from "./layout/grid-layout.ts";
import { originIn, shownSize, sizeAround } from "./layout/shown-size.ts";
import { emptyContainerSize, rowGap } from "./node-sizes.ts";
import { needsLayout } from "./queries.ts";
import { resolveOverlaps } from "./resolve-overlaps.ts";

/** Returns a design with only the given nodes, which move to the top level, and their descendants. */
export function subtreesOf(design: Design, roots: readonly DesignNode[]): Design {
  const childrenById = groupBy(design.nodes.values(), ({ parent }) => parent);
  const nodes = new Map<string, DesignNode>(roots.map(({ parent: _, ...root }) => [root.id, root]));
  for (const id of nodes.keys()) for (const child of childrenById.get(id) ?? []) nodes.set(child.id, child);
  return { ...design, nodes };
}

/**
 * Places only the nodes that have no position, as a block below their positioned siblings. Their containers grow, and
 * push aside the nodes that they would cover.
 */
export function placeMissing(design: Design, isContainer: IsContainer = () => false): Placement {
  const positions = new Map<string, Position>();
  const sizes = new Map<string, Size>();
  if (!needsLayout(design)) return { positions, sizes };
  const childrenById = groupBy(design.nodes.values(), ({ parent }) => parent);
  // The nodes that have a position, or contain one that does.
  const anchored = new Set<string>();
  for (const { id, position } of design.nodes.values()) if (position !== undefined) anchored.add(id);
  for (const id of anchored) anchored.add(design.nodes.get(id)?.parent ?? id);
  const levels: (DesignNode | null)[] = [null];
  for (const level of levels) levels.push(...(childrenById.get(level?.id) ?? []).filter(({ id }) => anchored.has(id)));
  const sizeOf = (node: DesignNode): Size => {
    const size = sizes.get(node.id);
    return shownSize(size === undefined ? node : { ...node, size }, isContainer);
  };

  for (const level of levels.reverse()) {
    const children = childrenById.get(level?.id) ?? [];
    const grown = children.filter(({ id }) => sizes.has(id));
    const missing = children.filter(({ position }) => position === undefined);
    if (grown.length + missing.length === 0 && (level === null || level.position !== undefined)) continue;
    const boxes = new Map<string, Box>();
    for (const child of children) if (child.position) boxes.set(child.id, { ...child.position, ...sizeOf(child) });
    const setPosition = (node: DesignNode, { x, y }: Position): void => {
      positions.set(node.id, { x, y });
      boxes.set(node.id, { x, y, ...sizeOf(node) });
    };
    const sizesBefore = grown.map((node) => ({ id: node.id, size: shownSize(node, isContainer) }));
    const moved = resolveOverlaps(boxes, sizesBefore);
    for (const child of children) {
      const box = moved.get(child.id);
      if (box !== undefined) setPosition(child, box);
    }
    for (const child of missing)
      if (anchored.has(child.id)) setPosition(child, cornerBelow([...boxes.values()], level));
    const roots = missing.filter(({ id }) => !anchored.has(id));
    if (roots.length > 0) {
      const corner = cornerBelow([...boxes.values()], level);
      const block = gridLayout(subtreesOf(design, roots), { isContainer });
      for (const [id, position] of block.positions) positions.set(id, position);
      for (const [id, size] of block.sizes) sizes.set(id, size);
      for (const root of roots) setPosition(root, translate(corner, block.positions.get(root.id) ?? zeroPoint));
    }
    if (level !== null) sizes.set(level.id, sizeAround(level, [...boxes.values()], level.size ?? emptyContainerSize));
  }
  return { positions, sizes };
}

function cornerBelow(boxes: readonly Box[], container: DesignNode | null): Position {
  if (boxes.length === 0) return originIn(container);
  return { x: minOf(boxes, ({ x }) => x), y: maxOf(boxes, ({ y, height }) => y + height) + rowGap };
}
