import type { Position } from "#src/core/design/document.ts";
import type { Lane } from "#src/core/design/geometry/pinned-route.ts";

export interface MiddleSegment extends Lane {
  /** 1-based position of the segment, counted from the source. */
  readonly ordinal: number;
  readonly isPinned: boolean;
}

/** Returns all segments except the first and last, which follow their nodes. */
export function middleSegments(points: readonly Position[], pinned: readonly Lane[]): readonly MiddleSegment[] {
  return points.slice(1, -2).map((from, index) => {
    const to = points[index + 2] ?? from;
    const axis = from.x === to.x ? "x" : "y";
    return {
      axis,
      at: from[axis],
      ordinal: index + 1,
      isPinned: pinned.some((lane) => lane.axis === axis && lane.at === from[axis]),
    };
  });
}
