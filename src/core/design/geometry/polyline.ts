import { minBy, sumBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { Position } from "../document.ts";
import { distanceBetween, offsetBetween, segmentsAlong, zeroPoint } from "./box.ts";

export type Polyline = readonly Position[];

export function lengthOf(points: Polyline): number {
  return sumBy(segmentsAlong(points), (segment) => distanceBetween(...segment));
}

/** Returns the first `length` units of a polyline. */
export function startOf(points: Polyline, length: number): Polyline {
  let rest = length;
  for (const [index, [from, to]] of segmentsAlong(points).entries()) {
    const step = distanceBetween(from, to);
    if (step >= rest) return [...points.slice(0, index + 1), moveAlong(from, directionOf(from, to), rest)];
    rest -= step;
  }
  return points;
}

/** A point on a line, and the unit vector of travel there. */
export interface Tangent {
  readonly point: Position;
  readonly direction: Position;
}

/** `fraction` goes from 0 at the start to 1 at the end. */
export function tangentAt(points: Polyline, fraction: number): Tangent {
  const [before = zeroPoint, point = before] = startOf(points, Math.max(0.01, fraction * lengthOf(points))).slice(-2);
  return { point, direction: directionOf(before, point) };
}

export function pointAt(points: Polyline, fraction: number): Position {
  return tangentAt(points, fraction).point;
}

/** Returns the fraction at which a polyline is closest to a point. */
export function fractionNear(points: Polyline, target: Position): number {
  let total = 0;
  const projections = segmentsAlong(points).map(([from, to]) => {
    const [direction, offset, length] = [directionOf(from, to), offsetBetween(from, target), distanceBetween(from, to)];
    const along = clamp(offset.x * direction.x + offset.y * direction.y, 0, length);
    total += length;
    return { at: total - length + along, gap: distanceBetween(target, moveAlong(from, direction, along)) };
  });
  return (minBy(projections, ({ gap }) => gap)?.at ?? 0) / (total || 1);
}

/** Returns a unit vector, or zero if the points are equal. */
export function directionOf(from: Position, to: Position): Position {
  const length = distanceBetween(from, to) || 1;
  return { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
}

export function moveAlong({ x, y }: Position, direction: Position, distance: number): Position {
  return { x: x + direction.x * distance, y: y + direction.y * distance };
}
