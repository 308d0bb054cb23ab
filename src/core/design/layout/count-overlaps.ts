import { sumBy } from "#src/core/util/collections.ts";
import type { Position } from "../document.ts";
import { type Box, boxBetween, overlaps, segmentsAlong } from "../geometry/box.ts";

export function countOverlaps(box: Box, others: readonly Box[]): number {
  return sumBy(others, (other) => Number(overlaps(box, other)));
}

/** Returns the segments of an elbow route as boxes without thickness. */
export function segmentBoxes(points: readonly Position[]): readonly Box[] {
  return segmentsAlong(points).map((segment) => boxBetween(...segment));
}
