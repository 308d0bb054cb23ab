import type { Position } from "#src/core/design/document.ts";
import { type Box, boxAround, centerOf, distanceBetween, midpointOf, pointBox } from "#src/core/design/geometry/box.ts";
import { outlinePoint } from "#src/core/design/geometry/direct-line.ts";
import { exitAxisOf, outward } from "#src/core/design/geometry/edge-ports.ts";
import { lineRoute } from "#src/core/design/geometry/edge-routing.ts";
import { directionOf, type Polyline } from "#src/core/design/geometry/polyline.ts";
import { removeCollinearPoints } from "#src/core/design/geometry/route-search.ts";
import type { Shape as Outline, Side } from "#src/core/design/style/style.ts";
import { visibleBoxOf } from "./draw-shape.ts";
import type { Line, LineEnd, Shape } from "./drawing.ts";
import { gapX, gapY } from "./geometry.ts";

interface Terminal {
  /** The shape that the end can leave anywhere, or else the end's fixed point. */
  readonly box: Box;
  readonly outline?: Outline | undefined;
  readonly side: Side | undefined;
}

/** Returns the points of a line as its tool displays it. A file stores only the ends and the author's waypoints. */
export function traceCourse(line: Line, shapes: ReadonlyMap<string | undefined, Shape>): Polyline {
  const { waypoints, isAutoRouted, appearance = {} } = line;
  const source = terminalOf(line.start, appearance.sourceSide, shapes);
  const target = terminalOf(line.end, appearance.targetSide, shapes);
  if (source === undefined || target === undefined) return [];
  const direct = [centerOf(source.box), ...waypoints, centerOf(target.box)];
  const isLoop = line.start.key !== undefined && line.start.key === line.end.key && waypoints.length === 0;
  if (isLoop && source.box.width > 0) return loopBeside(source.box);
  const route = isAutoRouted ? routeAtRightAngles(source, waypoints, target) : direct;
  const corners = clipStart(clipStart(route.toReversed(), target).toReversed(), source);
  if (appearance.line !== "curved" || corners.length < 3) return corners;
  return isAutoRouted ? curveInside(corners) : curveThrough(corners);
}

function terminalOf(
  { key, point }: LineEnd,
  side: Side | undefined,
  shapes: ReadonlyMap<string | undefined, Shape>,
): Terminal | undefined {
  if (point === undefined) return undefined;
  const shape = shapes.get(key);
  if (shape === undefined) return { box: pointBox(point), side: undefined };
  const bounds = visibleBoxOf(shape);
  const isFloating = distanceBetween(point, centerOf(shape.box)) < 0.5;
  const isAtRow = !isFloating && shape.parts?.some(({ box }) => distanceBetween(point, centerOf(box)) < 0.5);
  if (isAtRow) return { box: boxAround(point, { ...bounds, height: stub }), side: undefined };
  if (!isFloating) return { box: pointBox(point), side };
  return { box: bounds, outline: shape.appearance?.shape, side: undefined };
}

/** Moves a line's start from inside its shape to the outline. */
function clipStart(points: Polyline, terminal: Terminal): Polyline {
  const { box, outline } = terminal;
  const [first, second] = points;
  if (first === undefined || second === undefined || box.width === 0 || box.height === 0) return points;
  const onOutline = outlinePoint(box, first, directionOf(first, second), outline);
  const isCovered = distanceBetween(first, onOutline) >= distanceBetween(first, second);
  if (!isCovered) return points.with(0, onOutline);
  return points.length > 2 ? clipStart(points.slice(1), terminal) : points;
}

/** The length of the straight piece that draw.io leaves at each end of a line, in pixels. */
const stub = 20;

function loopBeside(box: Box): Polyline {
  const { y } = centerOf(box);
  const right = box.x + box.width;
  const out = right + stub;
  return [
    { x: right, y: y - stub / 2 },
    { x: out, y: y - stub / 2 },
    { x: out, y: y + stub / 2 },
    { x: right, y: y + stub / 2 },
  ];
}

function routeAtRightAngles(source: Terminal, waypoints: Polyline, target: Terminal): Polyline {
  const [first] = waypoints;
  const last = waypoints.at(-1);
  if (first === undefined || last === undefined) return routeWithoutWaypoints(source, target);
  const start = facing(source.box, first);
  const end = facing(target.box, last);
  const points = [start];
  // Without other evidence, a line leaves sideways, and then turns at each waypoint.
  let axis = source.side === undefined ? "x" : exitAxisOf(source.side);
  for (const to of [...waypoints, end]) {
    const from = points.at(-1) ?? start;
    const isUpright = Math.abs(to.x - from.x) < 1;
    const isLevel = Math.abs(to.y - from.y) < 1;
    if (isUpright && isLevel) continue;
    if (to === end && target.side !== undefined) axis = exitAxisOf(target.side) === "x" ? "y" : "x";
    if (isUpright || isLevel) axis = isUpright ? "x" : "y";
    else points.push(axis === "x" ? { x: to.x, y: from.y } : { x: from.x, y: to.y });
    points.push(isUpright ? { x: from.x, y: to.y } : isLevel ? { x: to.x, y: from.y } : to);
  }
  return removeCollinearPoints(points);
}

/** Returns the point inside a box from which a level or upright line reaches a waypoint, or else the center. */
function facing(box: Box, waypoint: Position): Position {
  const center = centerOf(box);
  const isInColumn = gapX(box, pointBox(waypoint)) <= 0;
  const isInRow = gapY(box, pointBox(waypoint)) <= 0;
  return { x: isInColumn ? waypoint.x : center.x, y: isInRow ? waypoint.y : center.y };
}

/** Between shapes that share no row or column, a line leaves sideways and arrives from above or below. */
function routeWithoutWaypoints(source: Terminal, target: Terminal): Polyline {
  const spaceX = gapX(source.box, target.box);
  const spaceY = gapY(source.box, target.box);
  const isDiagonal = Math.min(spaceX, spaceY) > 2 * stub;
  const isSideways = spaceX > Math.min(spaceY, 2 * stub) && (spaceY <= 2 * stub || isDiagonal);
  const sourceSide = source.side ?? sideToward(source, target, isSideways);
  const targetSide = target.side ?? sideToward(target, source, isSideways && !isDiagonal);
  const start = portOf(source.box, sourceSide);
  const end = portOf(target.box, targetSide);
  const axis = exitAxisOf(sourceSide);
  const otherAxis = axis === "x" ? "y" : "x";
  const isAhead = (from: Position, to: Position, side: Side): boolean =>
    (to.x - from.x) * outward[side].x + (to.y - from.y) * outward[side].y > 0;
  if (!isAhead(start, end, sourceSide) || !isAhead(end, start, targetSide))
    return lineRoute(pointBox(start), pointBox(end), { sourceSide, targetSide }).points;
  const from = centerOf(source.box);
  const to = centerOf(target.box);
  if (exitAxisOf(targetSide) !== axis) return [from, { ...from, [axis]: to[axis] }, to];
  if (Math.abs(from[otherAxis] - to[otherAxis]) < 2) return [from, { ...to, [otherAxis]: from[otherAxis] }];
  const middle = midpointOf(start, end)[axis];
  return [from, { ...from, [axis]: middle }, { ...to, [axis]: middle }, to];
}

function sideToward(own: Terminal, other: Terminal, isSideways: boolean): Side {
  const from = centerOf(own.box);
  const to = centerOf(other.box);
  if (isSideways) return to.x < from.x ? "left" : "right";
  return to.y < from.y ? "top" : "bottom";
}

function portOf(box: Box, side: Side): Position {
  const { x, y } = centerOf(box);
  return { x: x + (outward[side].x * box.width) / 2, y: y + (outward[side].y * box.height) / 2 };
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
function curveThrough(points: Polyline): Polyline {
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
