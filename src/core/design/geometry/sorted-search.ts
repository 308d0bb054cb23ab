import { firstInteger } from "#src/core/util/numbers.ts";

/** Counts the elements of a sorted array that are less than `value`. */
export function countBefore(sorted: Float64Array, value: number): number {
  return firstInteger(0, sorted.length, (index) => (sorted[index] ?? 0) >= value);
}

/** Counts the elements of a sorted array that are less than or equal to `value`. */
export function countUpTo(sorted: Float64Array, value: number): number {
  return firstInteger(0, sorted.length, (index) => (sorted[index] ?? 0) > value);
}

/**
 * Yields the indexes of the elements within [low, high], ordered by distance from `from`. Ties yield the smaller
 * element first.
 */
export function* indexesByDistance(sorted: Float64Array, from: number, low: number, high: number): Generator<number> {
  let above = countBefore(sorted, Math.max(from, low));
  let below = Math.min(countBefore(sorted, from), countUpTo(sorted, high)) - 1;
  for (;;) {
    const up = above < sorted.length ? (sorted[above] ?? 0) : Number.POSITIVE_INFINITY;
    const down = below >= 0 ? (sorted[below] ?? 0) : Number.NEGATIVE_INFINITY;
    const hasAbove = above < sorted.length && up <= high;
    const hasBelow = below >= 0 && down >= low;
    if (!hasAbove && !hasBelow) return;
    if (hasBelow && (!hasAbove || from - down <= up - from)) yield below--;
    else yield above++;
  }
}
