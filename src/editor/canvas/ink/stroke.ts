import type { Annotation, Position } from "#src/core/design/document.ts";
import { clamp } from "#src/core/util/numbers.ts";

/** Maximum number of points in a stroke. */
const maxPoints = 400;
const maxInputPoints = 3000;

/**
 * Simplifies a stroke with the Ramer-Douglas-Peucker algorithm, keeping both ends. Increases `tolerance` until at most
 * 400 points remain.
 */
export function simplifyStroke(points: readonly Position[], tolerance: number): readonly Position[] {
  // Subsample first, because the algorithm is quadratic on scribbles and a fast stylus produces thousands of points.
  const step = Math.ceil(points.length / maxInputPoints);
  const sampled = points.filter((_, index) => index % step === 0 || index === points.length - 1);
  let simplified = withinTolerance(sampled, tolerance);
  for (let wider = tolerance * 2; simplified.length > maxPoints; wider *= 2)
    simplified = withinTolerance(sampled, wider);
  return simplified;
}

function withinTolerance(points: readonly Position[], tolerance: number): readonly Position[] {
  const isKept = new Uint8Array(points.length).fill(1, 0, 1).fill(1, -1);
  const spans: (readonly [number, number])[] = [[0, points.length - 1]];
  for (let span = spans.pop(); span !== undefined; span = spans.pop()) {
    const [from, to] = span;
    const farthest = farthestBetween(points, from, to);
    if (farthest === null || farthest.distance <= tolerance) continue;
    isKept[farthest.index] = 1;
    spans.push([from, farthest.index], [farthest.index, to]);
  }
  return points.filter((_, index) => isKept[index] === 1);
}

function farthestBetween(
  points: readonly Position[],
  from: number,
  to: number,
): { readonly index: number; readonly distance: number } | null {
  const [first, last] = [points[from], points[to]];
  if (first === undefined || last === undefined) return null;
  let found: { readonly index: number; readonly distance: number } | null = null;
  for (let index = from + 1; index < to; index += 1) {
    const point = points[index];
    const distance = point === undefined ? 0 : distanceToSegment(point, first, last);
    if (found === null || distance > found.distance) found = { index, distance };
  }
  return found;
}

function distanceToSegment(point: Position, from: Position, to: Position): number {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = dx * dx + dy * dy;
  const along = length === 0 ? 0 : ((point.x - from.x) * dx + (point.y - from.y) * dy) / length;
  const clamped = clamp(along, 0, 1);
  // Avoid `Math.hypot`, which is several times slower.
  return Math.sqrt((point.x - from.x - clamped * dx) ** 2 + (point.y - from.y - clamped * dy) ** 2);
}

/** Converts a stroke to its stored form: the top-left corner and points relative to it, rounded to 0.1 unit. */
export function toStoredStroke(points: readonly Position[]): Required<Pick<Annotation, "position" | "points">> {
  const [first = { x: 0, y: 0 }] = points;
  const topLeft = points.reduce(({ x, y }, point) => ({ x: Math.min(x, point.x), y: Math.min(y, point.y) }), first);
  const position = { x: Math.floor(topLeft.x), y: Math.floor(topLeft.y) };
  const roundToTenth = (value: number) => Math.round(value * 10) / 10;
  // A tap draws a dot, which needs a second point to form a line.
  const strokePoints = points.length === 1 ? [first, { x: first.x + 0.1, y: first.y }] : points;
  return {
    position,
    points: strokePoints.flatMap(({ x, y }) => [roundToTenth(x - position.x), roundToTenth(y - position.y)]),
  };
}

export function pathOf(points: readonly Position[]): string {
  return points.map(({ x, y }, index) => `${index === 0 ? "M" : "L"}${x} ${y}`).join("");
}
