import type { Position } from "../document.ts";
import type { Course } from "../style/style.ts";
import { type Box, centerOf, distanceBetween, offsetBetween, translate } from "./box.ts";
import type { Polyline } from "./polyline.ts";

/** Ends that move less than this relative to each other keep their course, in canvas units. */
const maxShift = 2;

/** @param points absolute, like the boxes of the line's ends */
export function toCourse(points: Polyline, source: Box, target: Box, labelOffset?: Position): Course {
  const origin = centerOf(source);
  const offsets = points.map((point) => offsetBetween(origin, point));
  const span = offsetBetween(origin, centerOf(target));
  return { points: offsets.flatMap(({ x, y }) => [x, y]), span, ...(labelOffset && { labelOffset }) };
}

/** Returns a course's absolute points, or null if one of its ends has moved without the other. */
export function pointsOfCourse({ points, span }: Course, source: Box, target: Box): Polyline | null {
  const origin = centerOf(source);
  if (distanceBetween(translate(origin, span), centerOf(target)) > maxShift) return null;
  const pointAt = (index: number): Position => ({ x: points[2 * index] ?? 0, y: points[2 * index + 1] ?? 0 });
  return Array.from({ length: points.length >> 1 }, (_, index) => translate(origin, pointAt(index)));
}

/** Returns the same line, with its arrowhead where it was, for a connection whose source and target are swapped. */
export function withSwappedEnds({ points, span, ...rest }: Course): Course {
  return {
    ...rest,
    points: points.map((value, index) => value - (index % 2 === 0 ? span.x : span.y)),
    span: offsetBetween(span, { x: 0, y: 0 }),
  };
}
