import { clamp } from "#src/core/util/numbers.ts";
import type { Position } from "../document.ts";
import type { Axis } from "./box-sides.ts";
import type { Obstacles } from "./obstacles.ts";
import type { Lane } from "./pinned-route.ts";

/** Distance between parallel edge segments. */
export const laneWidth = 8;
/** Segments whose ends are closer than this count as overlapping and get separate lanes. */
export const overlapTolerance = 6;
/** Minimum gap between a segment and a box. */
const margin = 6;
/** Minimum distance between a turn and the box side that the edge attaches to. */
const stub = 10;

/** An edge segment between two turns. It has a constant coordinate on one axis and can shift along that axis. */
export interface MovableSegment {
  readonly edge: string;
  /** Index of the segment's first point in the route. */
  readonly point: number;
  readonly at: number;
  readonly low: number;
  readonly high: number;
  readonly min: number;
  readonly max: number;
  /** True if the user fixed the segment in place. Overlapping segments move around it. */
  readonly isPinned: boolean;
  /**
   * The adjacent segment at each end: its position along this segment, its direction (−1 toward smaller coordinates),
   * and its far end.
   */
  readonly arms: readonly { readonly position: number; readonly direction: 1 | -1; readonly far: number }[];
}

/**
 * Returns the segments that can shift along an axis, each with its allowed range of at most `maxShift` in either
 * direction.
 */
export function findMovableSegments(
  routes: ReadonlyMap<string, readonly Position[]>,
  axis: Axis,
  pinned: ReadonlyMap<string, readonly Lane[]>,
  { sides }: Obstacles,
  maxShift: number,
): readonly MovableSegment[] {
  const along: Axis = axis === "x" ? "y" : "x";
  const segments: MovableSegment[] = [];
  for (const [edge, points] of routes) {
    for (let point = 1; point + 2 < points.length; point++) {
      const [before, from, to, after] = points.slice(point - 1, point + 3);
      if (before === undefined || from === undefined || to === undefined || after === undefined) continue;
      if (from[axis] !== to[axis] || from[along] === to[along]) continue;
      const at = from[axis];
      const low = Math.min(from[along], to[along]);
      const high = Math.max(from[along], to[along]);
      let min = at - maxShift;
      let max = at + maxShift;
      for (const [far, isEnd] of [
        [before, point === 1],
        [after, point + 3 === points.length],
      ] as const) {
        const minLength = isEnd ? stub : 2;
        if (far[axis] < at) min = Math.max(min, Math.min(at, far[axis] + minLength));
        else max = clamp(far[axis] - minLength, at, max);
      }
      const free = sides[axis].freeSpanAround(
        at,
        { low: min, high: max },
        { low: low - margin, high: high + margin },
        margin,
      );
      const armOf = (position: number, far: number): MovableSegment["arms"][number] => ({
        position,
        direction: far < at ? -1 : 1,
        far,
      });
      const arms = [armOf(from[along], before[axis]), armOf(to[along], after[axis])];
      const isPinned = pinned.get(edge)?.some((lane) => lane.axis === axis && lane.at === at) === true;
      segments.push({ edge, point, at, low, high, min: free.low, max: free.high, isPinned, arms });
    }
  }
  return segments;
}
