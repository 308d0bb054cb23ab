import type { Position } from "../document.ts";
import { type Box, boxBetween, overlaps, segmentsAlong } from "../geometry/box.ts";

export function countOverlaps(box: Box, others: readonly Box[]): number {
  return others.reduce((count, other) => count + Number(overlaps(box, other)), 0);
}

/** Returns the segments of an elbow route as boxes without thickness. */
export function segmentBoxes(points: readonly Position[]): readonly Box[] {
  return segmentsAlong(points).map((segment) => boxBetween(...segment));
}
