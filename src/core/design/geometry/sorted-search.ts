/** Counts the elements of a sorted array that are less than `value`. Routing calls it too often for `firstInteger`. */
export function countBefore(sorted: Float64Array, value: number, orEqual = false): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    const element = sorted[middle] ?? 0;
    if (element < value || (orEqual && element === value)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Counts the elements of a sorted array that are less than or equal to `value`. */
export function countUpTo(sorted: Float64Array, value: number): number {
  return countBefore(sorted, value, true);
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
