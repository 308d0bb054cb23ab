import { ascending, maxOf } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { required } from "#src/core/util/required.ts";
import type { Box } from "./box.ts";
import { countBefore, countUpTo, indexesByDistance } from "./sorted-search.ts";

/** An interval on one axis. */
export interface Span {
  readonly low: number;
  readonly high: number;
}

export type Axis = "x" | "y";

export const lengthKeys = { x: "width", y: "height" } as const;

/** An index of box sides sorted along one axis, for finding the boxes near a coordinate without a full scan. */
export interface BoxSides {
  /** Returns the interval within `within` where a segment at `at` can move while staying `margin` away from any box. */
  freeSpanAround(at: number, within: Span, across: Span, margin: number): Span;
  /** Returns coordinates on both sides of the boxes that intersect an area, starting with those closest to `near`. */
  findAdjacent(query: SideQuery): readonly number[];
}

export interface SideQuery {
  /** The search area, as intervals along and across the axis. */
  readonly along: Span;
  readonly across: Span;
  readonly except: readonly Box[];
  /** Distance between each returned coordinate and its box. */
  readonly clearance: number;
  readonly near: number;
  /** `within` and `maxCount` limit the range and number of the results. */
  readonly within: Span;
  readonly maxCount: number;
}

/**
 * Boxes that cover the same interval on the axis, such as a column of nodes. `lows` and `highs` are their sorted bounds
 * on the other axis.
 */
interface Band extends Span {
  readonly lows: Float64Array;
  readonly highs: Float64Array;
}

export function indexBoxSides(boxes: Iterable<Box>, axis: Axis): BoxSides {
  const across: Axis = axis === "x" ? "y" : "x";
  const bands = groupIntoBands(boxes, axis, across);
  const byLow = [...bands].sort(ascending(({ low }) => low));
  const byHigh = [...bands].sort(ascending(({ high }) => high));
  const lows = Float64Array.from(byLow, ({ low }) => low);
  const highs = Float64Array.from(byHigh, ({ high }) => high);
  const longest = maxOf(bands, ({ low, high }) => high - low, 0);

  return {
    freeSpanAround(at, { low, high }, span, margin) {
      let [lower, upper] = [low, high];
      for (let index = countUpTo(highs, at) - 1; (highs[index] ?? low) > low; index--) {
        const band = byHigh[index];
        if (band === undefined || countOverlapping(band, span) === 0) continue;
        lower = Math.max(low, Math.min(at, band.high + margin));
        break;
      }
      for (let index = countBefore(lows, at); (lows[index] ?? high) < high; index++) {
        const band = byLow[index];
        if (band === undefined || countOverlapping(band, span) === 0) continue;
        upper = clamp(band.low - margin, at, high);
        break;
      }
      return { low: lower, high: upper };
    },
    findAdjacent({ along, across: span, except, clearance, near, within, maxCount }) {
      const excepted = except.map((box) => ({ ...spanOf(box, axis), across: spanOf(box, across) }));
      const hasBoxInArea = (band: Band): boolean => {
        if (band.low >= along.high || band.high <= along.low) return false;
        const excludedCount = excepted.filter(
          (box) => box.low === band.low && box.high === band.high && spansOverlap(box.across, span),
        ).length;
        return countOverlapping(band, span) > excludedCount;
      };
      const found: number[] = [];
      for (const [sides, ordered, shift] of [
        [lows, byLow, -clearance],
        [highs, byHigh, clearance],
      ] as const) {
        const lower = Math.max(within.low - shift, along.low - longest);
        const last = Math.min(within.high - shift, along.high + longest);
        const coordinates = new Set<number>();
        for (const index of indexesByDistance(sides, near - shift, lower, last)) {
          const band = ordered[index];
          const coordinate = (sides[index] ?? 0) + shift;
          if (band === undefined || coordinates.has(coordinate) || !hasBoxInArea(band)) continue;
          coordinates.add(coordinate);
          // Collect one extra result, because two can be equally close.
          if (coordinates.size > maxCount) break;
        }
        found.push(...coordinates);
      }
      return found;
    },
  };
}

function groupIntoBands(boxes: Iterable<Box>, axis: Axis, across: Axis): readonly Band[] {
  const byEnds = Map.groupBy(boxes, (box) => Object.values(spanOf(box, axis)).join(" "));
  return [...byEnds.values()].map((same) => ({
    ...spanOf(required(same[0], "a box"), axis),
    lows: Float64Array.from(same, (box) => spanOf(box, across).low).sort(),
    highs: Float64Array.from(same, (box) => spanOf(box, across).high).sort(),
  }));
}

/**
 * Counts the boxes in a row or column that overlap an interval: those that start before its end, minus those that end
 * before its start.
 */
function countOverlapping({ lows, highs }: Band, { low, high }: Span): number {
  return countBefore(lows, high) - countUpTo(highs, low);
}

function spanOf(box: Box, axis: Axis): Span {
  return { low: box[axis], high: box[axis] + (axis === "x" ? box.width : box.height) };
}

function spansOverlap(one: Span, other: Span): boolean {
  return one.low < other.high && one.high > other.low;
}
