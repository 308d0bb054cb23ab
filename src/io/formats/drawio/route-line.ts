import type { Position } from "#src/core/design/document.ts";
import {
  type Box,
  centerOf,
  containsPoint,
  distanceBetween,
  midpointOf,
  rightOf,
} from "#src/core/design/geometry/box.ts";
import type { Polyline } from "#src/core/design/geometry/polyline.ts";
import { toCoordinate } from "../drawing/drawing.ts";
import { gapX, gapY } from "../drawing/geometry.ts";
import { routeAround } from "./route-around.ts";
import type { CellStyle } from "./style-table.ts";
import {
  type Axis,
  across,
  highOf,
  isInLane,
  lowOf,
  middleBetween,
  originOf,
  pointToward,
  reachOf,
  type Terminal,
} from "./terminal.ts";

/** A file stores only these, and draw.io computes the rest of a line. */
interface StoredLine {
  readonly source: Terminal;
  readonly target: Terminal;
  readonly waypoints: Polyline;
  readonly style: CellStyle;
  readonly isLoop: boolean;
}

/** Returns a line's bends. */
type Router = (line: StoredLine) => Polyline;

const routers: ReadonlyMap<string | undefined, Router> = new Map([
  ["orthogonalEdgeStyle", routeOrthogonal],
  ["segmentEdgeStyle", routeSegments],
  ["elbowEdgeStyle", (line) => routeElbow(line, elbowAxisOf(line))],
  ["sideToSideEdgeStyle", (line) => routeElbow(line, "x")],
  ["topToBottomEdgeStyle", (line) => routeElbow(line, "y")],
  ["entityRelationEdgeStyle", routeEntityRelation],
  ["isometricEdgeStyle", routeIsometric],
]);

/** Returns the ends and the corners of a line as draw.io displays it. */
export function routeLine(line: StoredLine): Polyline {
  const { source, target, waypoints, style, isLoop } = line;
  const router = style.get("noEdgeStyle") === "1" ? undefined : routers.get(style.get("edgeStyle"));
  const isPlainLoop = isLoop && waypoints.length < 2 && (source.fixed ?? target.fixed) === undefined;
  const bends = isPlainLoop ? routeLoop(line) : (router?.(line) ?? waypoints);
  const isSquare = router !== undefined && router !== routeIsometric;
  const end = pointToward(target, bends.at(-1) ?? originOf(source), isSquare);
  const start = pointToward(source, bends[0] ?? end, isSquare);
  return withoutStraightCorners([start, ...bends, end]);
}

function withoutStraightCorners(points: Polyline): Polyline {
  const kept: Position[] = [];
  for (const point of points) {
    const last = kept.at(-1);
    const before = kept.at(-2);
    if (last && distanceBetween(last, point) < 0.5) continue;
    const isOnAxis = (axis: Axis): boolean =>
      [before, last].every((other) => other !== undefined && Math.abs(other[axis] - point[axis]) < 0.5);
    if (isOnAxis("x") || isOnAxis("y")) kept.pop();
    kept.push(point);
  }
  return kept;
}

function routeOrthogonal(line: StoredLine): Polyline {
  const { source, target, waypoints, style } = line;
  const size = style.get("jettySize") ?? "10";
  const stub = size === "auto" ? 20 : toCoordinate(size);
  const isShort = source.fixed && target.fixed && distanceBetween(source.fixed, target.fixed) < 2 * stub;
  return waypoints.length > 0 || isShort ? routeSegments(line) : routeAround(source, target, stub);
}

/** Level and upright segments alternate, and each waypoint gives the position of the next one. */
function routeSegments({ source, target, waypoints }: StoredLine): Polyline {
  const start = originOf(source);
  const first = waypoints[0] ?? start;
  const last = waypoints.at(-1) ?? start;
  // The coordinate that's constant along the current segment.
  let axis = waypoints.length === 0 ? "y" : firstLaneAxisOf(source, target, waypoints);
  let corner = { ...start, [axis]: first[axis] };
  const bends = isAligned(source, first, axis) ? [] : [corner];
  for (const waypoint of waypoints) {
    axis = across(axis);
    corner = { ...corner, [axis]: waypoint[axis] };
    bends.push(corner);
  }
  if (!isAligned(target, last, axis)) bends.push({ ...originOf(target), [axis]: last[axis] });
  const isOutside = ({ box, fixed }: Terminal, point: Position): boolean => !!fixed || !containsPoint(box, point);
  const from = bends.findIndex((bend) => isOutside(source, bend));
  const to = bends.findLastIndex((bend) => isOutside(target, bend));
  return from < 0 ? [] : bends.slice(from, to + 1).map((bend) => snapTo(snapTo(bend, source), target));
}

const isAligned = (terminal: Terminal, point: Position, axis: Axis): boolean =>
  isInLane(reachOf(terminal), point, axis, terminal.fixed ? 0.99 : 0);

/** Waypoints are rounded, but fixed ends aren't. */
function snapTo(point: Position, { fixed = point }: Terminal): Position {
  const snapped = (axis: Axis): number => (Math.abs(point[axis] - fixed[axis]) < 1 ? fixed : point)[axis];
  return { x: snapped("x"), y: snapped("y") };
}

/** The end that lines up with its nearest waypoint decides. If neither does, the first segment is level. */
function firstLaneAxisOf(source: Terminal, target: Terminal, waypoints: Polyline): Axis {
  const axesOf = (terminal: Terminal, point: Position | undefined): readonly Axis[] =>
    (["y", "x"] as const).filter((axis) => point && isAligned(terminal, point, axis));
  const [atSource, ambiguous] = axesOf(source, waypoints[0]);
  if (atSource !== undefined && ambiguous === undefined) return atSource;
  const atTarget = axesOf(target, waypoints.at(-1));
  if (atTarget.length === 0) return "y";
  return atTarget.includes(waypoints.length % 2 === 0 ? "y" : "x") ? "y" : "x";
}

/** A waypoint beyond both shapes, or shapes that touch, outrank the style. */
function elbowAxisOf({ source, target, waypoints: [waypoint], style }: StoredLine): Axis {
  const chosen = style.get("elbow") === "vertical" ? "y" : "x";
  const boxes = [source.box, target.box];
  if (boxes.some(({ width, height }) => width + height === 0)) return chosen;
  if (waypoint === undefined) {
    if (gapX(source.box, target.box) === 0) return "y";
    return gapY(source.box, target.box) === 0 ? "x" : chosen;
  }
  const isBeyond = (axis: Axis): boolean =>
    boxes.every((box) => waypoint[axis] < lowOf(box, axis)) || boxes.every((box) => waypoint[axis] > highOf(box, axis));
  return (["x", "y"] as const).find(isBeyond) ?? chosen;
}

/** Leaves and arrives along `axis`, with one segment across it. */
function routeElbow({ source, target, waypoints: [waypoint] }: StoredLine, axis: Axis): Polyline {
  const from = reachOf(source);
  const to = reachOf(target);
  const other = across(axis);
  const lane = waypoint?.[axis] ?? middleBetween(from, to, axis);
  const bendOf = (box: Box): Position => ({
    ...(waypoint && isInLane(box, waypoint, other) ? waypoint : centerOf(box)),
    [axis]: lane,
  });
  const isOutside = (point: Position): boolean => !containsPoint(from, point) && !containsPoint(to, point);
  const bends = [from, to].map(bendOf).filter(isOutside);
  return bends.length > 0 ? bends : [{ ...bendOf(from), [other]: waypoint?.[other] ?? middleBetween(from, to, other) }];
}

/** Leaves and arrives sideways, with a slanted segment between. It ignores waypoints. */
function routeEntityRelation({ source, target, style }: StoredLine): Polyline {
  const stub = toCoordinate(style.get("segment") ?? 30);
  const stubOf = (box: Box, isLeft: boolean): Position => ({
    x: isLeft ? box.x - stub : rightOf(box) + stub,
    y: centerOf(box).y,
  });
  const leavesLeft = facesLeft(source, target, false);
  const arrivesLeft = facesLeft(target, source, true);
  const from = stubOf(reachOf(source), leavesLeft);
  const to = stubOf(reachOf(target), arrivesLeft);
  if (leavesLeft === arrivesLeft) {
    const x = leavesLeft ? Math.min(from.x, to.x) : Math.max(from.x, to.x);
    return [from, to].map(({ y }) => ({ x, y }));
  }
  const { y } = midpointOf(from, to);
  const doublesBack = from.x < to.x === leavesLeft;
  return doublesBack ? [from, { x: from.x, y }, { x: to.x, y }, to] : [from, to];
}

function facesLeft({ box, fixed }: Terminal, other: Terminal, isTarget: boolean): boolean {
  const isLoose = box.width === 0;
  if (fixed !== undefined && !isLoose && fixed.x !== centerOf(box).x) return fixed.x < centerOf(box).x;
  return isLoose && isTarget ? reachOf(other).x <= box.x : rightOf(reachOf(other)) < box.x;
}

/** Every segment has a slope of 30 degrees. */
function routeIsometric({ source, target, waypoints, style }: StoredLine): Polyline {
  const start = originOf(source);
  const end = originOf(target);
  const middle = waypoints[0] ?? midpointOf(start, end);
  const slope = Math.tan(Math.PI / 6) * (style.get("elbow") === "vertical" ? 1 : -1);
  const cornerNear = (point: Position): Position => {
    const run = (middle.x - point.x + (middle.y - point.y) / slope) / 2;
    return { x: point.x + run, y: point.y + run * slope };
  };
  return [cornerNear(start), cornerNear(end)];
}

/** A loop is to the right of its shape, unless its waypoint is elsewhere. */
function routeLoop({ source: { box }, waypoints: [waypoint] }: StoredLine): Polyline {
  const center = centerOf(box);
  const minSpread = 10;
  const through = waypoint && !containsPoint(box, waypoint) ? waypoint : { ...center, x: rightOf(box) + 2 * minSpread };
  const axis = isInLane(box, through, "x") ? "x" : "y";
  const spread = Math.max(minSpread, Math.abs(through[axis] - center[axis]));
  return [-spread, spread].map((offset) => ({ ...through, [axis]: center[axis] + offset }));
}
