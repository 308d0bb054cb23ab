import type { Position } from "#src/core/design/document.ts";
import { type Box, bottomOf, pointBox, rightOf } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { minBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { spend } from "#src/core/util/work-budget.ts";

/** Returns the horizontal distance between two boxes, or the negated width of their overlap. */
export const gapX = (a: Box, b: Box): number => Math.max(a.x, b.x) - Math.min(rightOf(a), rightOf(b));
export const gapY = (a: Box, b: Box): number => Math.max(a.y, b.y) - Math.min(bottomOf(a), bottomOf(b));

export const distanceBetween = (a: Box, b: Box): number => Math.hypot(Math.max(0, gapX(a, b)), Math.max(0, gapY(a, b)));

export const distanceToBox = (point: Position, box: Box): number => distanceBetween(pointBox(point), box);

export function distanceToBorder(point: Position, box: Box): number {
  const inset = Math.min(point.x - box.x, rightOf(box) - point.x, point.y - box.y, bottomOf(box) - point.y);
  return inset > 0 ? inset : distanceToBox(point, box);
}

export function closestOnSegment(point: Position, from: Position, to: Position): Position {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const along = ((point.x - from.x) * dx + (point.y - from.y) * dy) / (dx * dx + dy * dy || 1);
  const fraction = clamp(along, 0, 1);
  return { x: from.x + fraction * dx, y: from.y + fraction * dy };
}

/** Returns the first item with the lowest cost. An infinite cost excludes an item. */
export function findCheapest<Item>(items: Iterable<Item>, costOf: (item: Item) => number): Item | undefined {
  const best = minBy(items, costOf);
  return best !== undefined && Number.isFinite(costOf(best)) ? best : undefined;
}

interface Branch<Item> {
  readonly box: Box;
  readonly items: readonly Item[];
  readonly branches: readonly Branch<Item>[];
}

const leafSize = 8;

/**
 * Returns a function that finds the items within `reach` of a box, along each axis. It searches a tree of bounding
 * boxes, because a grid needs a known scale. Searches are charged to the work budget, which limits the time for a
 * drawing in which everything overlaps.
 * @param resultSteps the caller's work for each item that's found
 */
export function indexByBox<Item extends { readonly box: Box }>(
  items: readonly Item[],
  resultSteps = 10,
): (box: Box, reach: number) => Item[] {
  const root = buildBranch(items);
  return (box, reach) => {
    const isNear = (other: { readonly box: Box }) => gapX(box, other.box) <= reach && gapY(box, other.box) <= reach;
    const found: Item[] = [];
    const visit = (branch: Branch<Item>): void => {
      if (!isNear(branch)) return;
      spend(1 + branch.items.length);
      for (const item of branch.items) if (isNear(item)) found.push(item);
      for (const child of branch.branches) visit(child);
    };
    visit(root);
    spend(found.length * resultSteps);
    return found;
  };
}

function buildBranch<Item extends { readonly box: Box }>(items: readonly Item[]): Branch<Item> {
  const box = boundingBoxOf(items.map((item) => item.box));
  if (items.length <= leafSize) return { box, items, branches: [] };
  const [axis, length] = box.width > box.height ? (["x", "width"] as const) : (["y", "height"] as const);
  const sorted = items.toSorted((a, b) => a.box[axis] - b.box[axis] + (a.box[length] - b.box[length]) / 2);
  const half = items.length >> 1;
  return { box, items: [], branches: [buildBranch(sorted.slice(0, half)), buildBranch(sorted.slice(half))] };
}
