import { ascending } from "#src/core/util/collections.ts";
import type { Box } from "../geometry/box.ts";
import { type Axis, lengthKeys } from "../geometry/box-sides.ts";

/** An item's extent on one axis: `before` and `after` are the distances from its center to its edges. */
export interface Span {
  readonly center: number;
  readonly before: number;
  readonly after: number;
}

export interface AxisItem {
  readonly from: Span;
  /** The new extent. Its center is ignored. */
  readonly to: Span;
  /** The extent on the other axis, or null for the border of the enclosing group, which is next to every item. */
  readonly across: Span | null;
  /** The least space to leave for an item that this one newly pushes or is pushed by. */
  readonly clearance: number;
}

/** Items that are closer than this on the other axis are in each other's way. */
const nearDistance = 20;
const tolerance = 1e-6;

/** Returns the span of `bounds` around the center of `box`. Whole coordinates give whole results. */
export function spanOf(axis: Axis, box: Box, bounds: Box): Span {
  const center = box[axis] + Math.floor(box[lengthKeys[axis]] / 2);
  return { center, before: center - bounds[axis], after: bounds[axis] + bounds[lengthKeys[axis]] - center };
}

function gapBetween(first: Span, second: Span): number {
  return second.center - second.before - first.center - first.after;
}

function isInTheWay({ across: first }: AxisItem, { across: second }: AxisItem): boolean {
  return !first || !second || Math.max(gapBetween(first, second), gapBetween(second, first)) < nearDistance;
}

/**
 * Returns each item's center on one axis after some items change size. Items keep their order, equal centers stay
 * equal, and separate items stay separate.
 *
 * Each item keeps its slack: how far it could move back before it reaches the previous center or comes within the
 * clearance of an item in its way. The slack depends only on earlier items, so restoring the sizes restores the centers.
 * The exception is an item that starts with less than the clearance, which keeps its gap instead.
 */
export function keepGaps(items: readonly AxisItem[]): ReadonlyMap<AxisItem, number> {
  const rows: AxisItem[][] = [];
  for (const item of items.toSorted(ascending((item) => item.from.center))) {
    const row = rows.at(-1);
    if (row?.[0] !== undefined && item.from.center - row[0].from.center < tolerance) row.push(item);
    else rows.push([item]);
  }
  const centers = new Map<AxisItem, number>();
  let previous: { readonly from: number; readonly to: number } | null = null;
  for (const row of rows) {
    const from = row[0]?.from.center ?? 0;
    const limits: { readonly touching: number; readonly gap: number; readonly clearance: number }[] = [];
    let slack = from - (previous?.from ?? from);
    for (const item of row) {
      for (const [other, center] of centers) {
        const gap = gapBetween(other.from, item.from);
        if (gap < -tolerance || !isInTheWay(other, item)) continue;
        const clearance = (other.across === null ? other : item).clearance;
        limits.push({ touching: center + other.to.after + item.to.before, gap, clearance });
        slack = Math.max(0, Math.min(slack, gap - clearance));
      }
    }
    let to: number = (previous?.to ?? from) + slack;
    for (const { touching, gap, clearance } of limits) to = Math.max(to, touching + Math.min(gap, clearance + slack));
    for (const item of row) centers.set(item, to);
    previous = { from, to };
  }
  return centers;
}
