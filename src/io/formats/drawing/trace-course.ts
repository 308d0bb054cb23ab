import type { Position } from "#src/core/design/document.ts";
import { midpointOf } from "#src/core/design/geometry/box.ts";
import type { Polyline } from "#src/core/design/geometry/polyline.ts";
import type { Line } from "./drawing.ts";

/** Returns the points of a line as its tool displays it. */
export function traceCourse({ corners, appearance, cutsCorners }: Line): Polyline {
  if (appearance?.line !== "curved" || corners.length < 3) return corners;
  return cutsCorners ? curveInside(corners) : curveThrough(corners);
}

/** Where each piece of a curve is sampled. */
const samples = Array.from({ length: 12 }, (_, index) => (index + 1) / 12);

/** Returns the quadratic curves that cut each corner of a line. */
function curveInside(corners: Polyline): Polyline {
  const pieces = corners.slice(1, -1).flatMap((corner, index) => {
    const before = corners[index] ?? corner;
    const after = corners[index + 2] ?? corner;
    const from = index === 0 ? before : midpointOf(before, corner);
    const to = index === corners.length - 3 ? after : midpointOf(corner, after);
    return samples.map((t) => blend([from, corner, to], [(1 - t) ** 2, 2 * t * (1 - t), t ** 2]));
  });
  return [...corners.slice(0, 1), ...pieces];
}

/** Returns the Catmull-Rom spline through some points. */
export function curveThrough(points: Polyline): Polyline {
  const pieces = points.slice(1).flatMap((to, index) => {
    const from = points[index] ?? to;
    const controls = [points[index - 1] ?? from, from, to, points[index + 2] ?? to];
    return samples.map((t) =>
      blend(controls, [
        -0.5 * t ** 3 + t ** 2 - 0.5 * t,
        1.5 * t ** 3 - 2.5 * t ** 2 + 1,
        -1.5 * t ** 3 + 2 * t ** 2 + 0.5 * t,
        0.5 * t ** 3 - 0.5 * t ** 2,
      ]),
    );
  });
  return [...points.slice(0, 1), ...pieces];
}

function blend(points: Polyline, weights: readonly number[]): Position {
  const along = (axis: "x" | "y"): number =>
    points.reduce((total, point, index) => total + point[axis] * (weights[index] ?? 0), 0);
  return { x: along("x"), y: along("y") };
}
