import type { Annotation, Position } from "#src/core/design/document.ts";
import { zeroPoint } from "#src/core/design/geometry/box.ts";
import { maxBy } from "#src/core/util/collections.ts";
import { clamp, ratioOrZero } from "#src/core/util/numbers.ts";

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
    const [first = zeroPoint, last = zeroPoint] = [points[from], points[to]];
    const distanceAt = (index: number) => distanceToSegment(points[index] ?? first, first, last);
    const farthest = maxBy(
      Array.from({ length: to - from - 1 }, (_, offset) => from + 1 + offset),
      distanceAt,
    );
    if (farthest === undefined || distanceAt(farthest) <= tolerance) continue;
    isKept[farthest] = 1;
    spans.push([from, farthest], [farthest, to]);
  }
  return points.filter((_, index) => isKept[index] === 1);
}

function distanceToSegment(point: Position, from: Position, to: Position): number {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = dx * dx + dy * dy;
  const along = ratioOrZero((point.x - from.x) * dx + (point.y - from.y) * dy, length);
  const clamped = clamp(along, 0, 1);
  // Avoid `Math.hypot`, which is several times slower.
  return Math.sqrt((point.x - from.x - clamped * dx) ** 2 + (point.y - from.y - clamped * dy) ** 2);
}

/** Converts a stroke to its stored form: the top-left corner and points relative to it, rounded to 0.1 unit. */
export function toStoredStroke(points: readonly Position[]): Required<Pick<Annotation, "position" | "points">> {
  const [first = zeroPoint] = points;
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
