import type { Position } from "#src/core/design/document.ts";
import {
  type Box,
  boxBetween,
  centerOf,
  expandBox,
  overlaps,
  routeLength,
  segmentsAlong,
} from "#src/core/design/geometry/box.ts";
import { exitAxisOf, outward } from "#src/core/design/geometry/edge-ports.ts";
import { moveAlong, type Polyline } from "#src/core/design/geometry/polyline.ts";
import type { Side } from "#src/core/design/style/style.ts";
import { minBy } from "#src/core/util/collections.ts";
import { gapX, gapY } from "../drawing/geometry.ts";
import { type Axis, across, highOf, lowOf, middleBetween, originOf, type Terminal } from "./terminal.ts";

interface Port {
  readonly box: Box;
  readonly side: Side;
  /** On the side of the box. */
  readonly point: Position;
}

const gaps = { x: gapX, y: gapY } as const;
const maxBends = 4;

/**
 * Returns the bends of an orthogonal line without waypoints. Like draw.io, it avoids only its own two shapes.
 * @param stub the length of the straight piece at each end
 */
export function routeAround(source: Terminal, target: Terminal, stub: number): Polyline {
  const isBeside = gapX(source.box, target.box) > 0;
  const isStacked = gapY(source.box, target.box) > 0;
  // Between shapes that share no row or column, a line leaves sideways and arrives from above or below.
  const start = portOf(source, target.box, isBeside ? "x" : "y");
  const end = portOf(target, source.box, isBeside && !isStacked ? "x" : "y");
  const axis = exitAxisOf(start.side);
  const isFacing = axis === exitAxisOf(end.side) && leadOf(start, end.point) > 0 && leadOf(end, start.point) > 0;
  const distance = leadOf(start, end.point);
  if (isFacing && (distance >= 2 * stub || gaps[across(axis)](start.box, end.box) <= 0)) {
    const turn = moveAlong(
      start.point,
      outward[start.side],
      distance > stub ? Math.max(stub, distance / 2) : distance / 2,
    );
    return [turn, { ...end.point, [axis]: turn[axis] }];
  }
  const isFree = source.fixed === undefined && target.fixed === undefined;
  const corner = { ...start.point, [axis]: end.point[axis] };
  if (isFree && isBeside && isStacked && axis !== exitAxisOf(end.side) && leadOf(start, corner) > 0) return [corner];
  return findDetour(start, end, stub) ?? [corner];
}

function portOf(terminal: Terminal, other: Box, axis: Axis): Port {
  const { box, fixed, sides } = terminal;
  const preferred = [sideToward(box, other, axis), sideToward(box, other, across(axis))] as const;
  const allowed = preferred.find((side) => sides?.includes(side)) ?? sides?.[0] ?? preferred[0];
  const side = (fixed && box.width + box.height > 0 ? sideUnder(fixed, box) : undefined) ?? allowed;
  const exit = exitAxisOf(side);
  const border = outward[side][exit] < 0 ? lowOf(box, exit) : highOf(box, exit);
  return { box, side, point: { ...originOf(terminal), [exit]: border } };
}

function sideToward(box: Box, other: Box, axis: Axis): Side {
  const isBefore = centerOf(other)[axis] <= centerOf(box)[axis];
  if (axis === "x") return isBefore ? "left" : "right";
  return isBefore ? "top" : "bottom";
}

/** A corner counts as the top or the bottom. */
function sideUnder(point: Position, box: Box): Side | undefined {
  return (["top", "bottom", "left", "right"] as const).find((side) => {
    const axis = exitAxisOf(side);
    const border = outward[side][axis] < 0 ? lowOf(box, axis) : highOf(box, axis);
    return Math.abs(point[axis] - border) <= 1;
  });
}

/** Returns how far a point is in front of a port. */
function leadOf({ point, side }: Port, { x, y }: Position): number {
  return (x - point.x) * outward[side].x + (y - point.y) * outward[side].y;
}

/** Returns the shortest route among those with the fewest bends. It runs midway between the shapes, or around them. */
function findDetour(start: Port, end: Port, stub: number): Polyline | undefined {
  const boxes = [start.box, end.box];
  const lanesOf = (axis: Axis): readonly number[] => [
    ...(gaps[axis](start.box, end.box) > 0 ? [middleBetween(start.box, end.box, axis)] : []),
    ...boxes.flatMap((box) => [lowOf(box, axis) - stub, highOf(box, axis) + stub]),
  ];
  const isClear = (bends: Polyline): boolean =>
    leadOf(start, bends[0] ?? start.point) >= stub - 0.01 &&
    leadOf(end, bends.at(-1) ?? end.point) >= stub - 0.01 &&
    segmentsAlong(bends).every((segment) => boxes.every((box) => !overlaps(boxBetween(...segment), expandBox(box, 1))));
  const lengthOf = (bends: Polyline): number => Math.round(routeLength([start.point, ...bends, end.point]));

  let axis = exitAxisOf(start.side);
  let partials: readonly Polyline[] = [[]];
  for (let count = 1; count <= maxBends; count += 1) {
    const along = axis;
    const extend = (bends: Polyline, lane: number): Polyline => [
      ...bends,
      { ...(bends.at(-1) ?? start.point), [along]: lane },
    ];
    const routes = along === exitAxisOf(end.side) ? [] : partials.map((bends) => extend(bends, end.point[along]));
    const best = minBy(routes.filter(isClear), lengthOf);
    if (best !== undefined) return best;
    partials = partials.flatMap((bends) => lanesOf(along).map((lane) => extend(bends, lane)));
    axis = across(axis);
  }
  return undefined;
}
