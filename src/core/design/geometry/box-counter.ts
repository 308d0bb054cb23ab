import { ascending } from "#src/core/util/collections.ts";
import type { Box } from "./box.ts";
import type { Area } from "./box-index.ts";
import { countBefore, countUpTo } from "./sorted-search.ts";

/** Counts the boxes that intersect an area in O(log n) time. */
export interface BoxCounter {
  /** `area` must have a nonzero width and height. */
  within(area: Area): number;
}

/**
 * Builds a counter that uses inclusion-exclusion. It counts the boxes that start before the area's right and bottom
 * sides, subtracts those that end before its left or top side, and adds back those subtracted twice.
 */
export function createBoxCounter(boxes: readonly Box[]): BoxCounter {
  const lefts = rankValues(boxes.map(({ x }) => x));
  const rights = rankValues(boxes.map(({ x, width }) => x + width));
  const tops = rankValues(boxes.map(({ y }) => y));
  const bottoms = rankValues(boxes.map(({ y, height }) => y + height));
  const leftTop = new WaveletMatrix(lefts, tops);
  const rightTop = new WaveletMatrix(rights, tops);
  const leftBottom = new WaveletMatrix(lefts, bottoms);
  const rightBottom = new WaveletMatrix(rights, bottoms);
  return {
    within({ left, right, top, bottom }) {
      const startsX = countBefore(lefts.sorted, right);
      const endsX = countUpTo(rights.sorted, left);
      const startsY = countBefore(tops.sorted, bottom);
      const endsY = countUpTo(bottoms.sorted, top);
      return (
        leftTop.countBelow(startsX, startsY) -
        rightTop.countBelow(endsX, startsY) -
        leftBottom.countBelow(startsX, endsY) +
        rightBottom.countBelow(endsX, endsY)
      );
    },
  };
}

interface Ranked {
  readonly sorted: Float64Array;
  /** Indexes of the values in ascending order. */
  readonly order: Uint32Array;
  /** Each value's position in sorted order, by its original index. */
  readonly ranks: Uint32Array;
}

function rankValues(values: readonly number[]): Ranked {
  const order = new Uint32Array(values.map((_, index) => index).sort(ascending((item) => values[item] ?? 0)));
  const ranks = new Uint32Array(values.length);
  const sorted = new Float64Array(values.length);
  order.forEach((index, rank) => {
    ranks[index] = rank;
    sorted[rank] = values[index] ?? 0;
  });
  return { sorted, order, ranks };
}

/**
 * Counts the box corners whose x and y ranks (positions in sorted order) are below given limits, in one step per bit
 * (Claude, Navarro, and Ordóñez, "The wavelet matrix", Information Systems 47, 2015).
 */
class WaveletMatrix {
  /** For each bit position, most significant first, element i counts how many of the first i values have a 0 there. */
  private readonly zeroCounts: readonly Uint32Array[];
  private readonly size: number;

  constructor(first: Ranked, second: Ranked) {
    this.size = first.order.length;
    const bits = Math.max(1, 32 - Math.clz32(this.size));
    let values = first.order.map((index) => second.ranks[index] ?? 0);
    let partitioned = new Uint32Array(this.size);
    this.zeroCounts = Array.from({ length: bits }, (_, level) => {
      const bit = 1 << (bits - 1 - level);
      const before = new Uint32Array(this.size + 1);
      for (let offset = 0; offset < this.size; offset++)
        before[offset + 1] = (before[offset] ?? 0) + ((values[offset] ?? 0) & bit ? 0 : 1);
      let next = before[this.size] ?? 0;
      for (let offset = 0; offset < this.size; offset++) {
        const value = values[offset] ?? 0;
        partitioned[value & bit ? next++ : (before[offset] ?? 0)] = value;
      }
      [values, partitioned] = [partitioned, values];
      return before;
    });
  }

  /**
   * Counts the box corners whose x rank (position in sorted order) is below `first` and whose y rank is below `second`.
   */
  countBelow(first: number, second: number): number {
    let from = 0;
    let to = first;
    let found = 0;
    let bit = 1 << this.zeroCounts.length;
    for (const zeroCounts of this.zeroCounts) {
      if (from === to) break;
      bit >>= 1;
      const zerosFrom = zeroCounts[from] ?? 0;
      const zerosTo = zeroCounts[to] ?? 0;
      if (second & bit) {
        found += zerosTo - zerosFrom;
        const all = zeroCounts[this.size] ?? 0;
        from += all - zerosFrom;
        to += all - zerosTo;
      } else {
        from = zerosFrom;
        to = zerosTo;
      }
    }
    return found;
  }
}
