import { bisect } from "#src/core/util/numbers.ts";
import type { LogNormalSegment, TimeShape } from "../model/time-shape.ts";
import { MAX_LEVEL, normalLevel, normalTail } from "./standard-normal.ts";

/**
 * Largest σ for extrapolating beyond the given percentiles. It puts p99.9 at up to 3.1 times p99. Without a limit, one
 * steep gap would let unmeasured times dominate the mean.
 */
const MAX_EXTRAPOLATED_SLOPE = 1.5;
/** Limits for fitting a truncated Pareto distribution: ln(max / min), and ln(exponent). */
const MAX_LOG_RANGE = 30;
const MAX_LOG_EXPONENT = 14;

/** A narrower shape is a constant time to within the precision of the results. */
const MIN_SHAPE_VARIABILITY = 1e-3;

export function logNormalShape(variability: number): TimeShape {
  const slope = Math.sqrt(Math.log1p(variability * variability));
  const segments = [{ fromScore: -MAX_LEVEL, intercept: (-slope * slope) / 2, slope }];
  return { family: "log-normal", segments, variability };
}

/** The widest uniform shape is from 0 to 2, so `variability` is limited to 1/√3. */
export function uniformShape(variability: number): TimeShape {
  const halfWidth = Math.min(1, Math.sqrt(3) * variability);
  return { family: "uniform", min: 1 - halfWidth, max: 1 + halfWidth, variability: halfWidth / Math.sqrt(3) };
}

/**
 * Fits a truncated Pareto shape. If `max` doesn't allow that much variability, returns the most variable one.
 * @param max upper bound divided by the mean, above 1
 */
export function paretoShape(variability: number, max: number): TimeShape {
  const meanAt = (logRange: number, exponent: number) => max * paretoMoment(logRange, exponent, 1);
  const exponentAt = (logRange: number) =>
    Math.exp(findCrossing(-MAX_LOG_EXPONENT, MAX_LOG_EXPONENT, (log) => meanAt(logRange, Math.exp(log)) > 1));
  const variabilityAt = (logRange: number, exponent: number) =>
    Math.sqrt(Math.max(0, paretoMoment(logRange, exponent, 2) / paretoMoment(logRange, exponent, 1) ** 2 - 1));
  const logRange = findCrossing(
    Math.log(max),
    Math.log(max) + MAX_LOG_RANGE,
    (range) => meanAt(range, Math.exp(-MAX_LOG_EXPONENT)) > 1 && variabilityAt(range, exponentAt(range)) < variability,
  );
  const exponent = exponentAt(logRange);
  const min = max * Math.exp(-logRange);
  return { family: "pareto", min, max, exponent, variability: variabilityAt(logRange, exponent) };
}

/** E[(T / max)^order] for a Pareto time T that's truncated at max = min · e^logRange. */
function paretoMoment(logRange: number, exponent: number, order: number): number {
  const growth = (x: number) => (x === 0 ? 1 : Math.expm1(x) / x);
  return (Math.exp(-order * logRange) * growth((order - exponent) * logRange)) / growth(-exponent * logRange);
}

/** Returns the largest value in the range for which `isBelow` is true. */
function findCrossing(from: number, to: number, isBelow: (value: number) => boolean): number {
  return bisect(from, to, 50, isBelow).low;
}

/**
 * Fits a shape through measured percentiles. Each gap is the log-normal distribution through its two ends, which is a
 * straight line on a log-probability plot. Each tail continues with the flatter of the nearest gap and the overall line.
 * @param points two or more, sorted by `probability` (between 0 and 1), with positive times that never decrease
 */
export function fitPercentiles(points: readonly { readonly probability: number; readonly ms: number }[]): {
  readonly meanMs: number;
  readonly shape: TimeShape;
} {
  const knots = points.map(({ probability, ms }) => ({ score: -normalLevel(probability), log: Math.log(ms) }));
  type Knot = (typeof knots)[number];
  const [first, second, beforeLast, last] = [knots[0], knots[1], knots.at(-2), knots.at(-1)];
  if (first === undefined || second === undefined || beforeLast === undefined || last === undefined)
    throw new RangeError("fitPercentiles: needs at least two percentiles");
  const slopeOf = (a: Knot, b: Knot) => (b.log - a.log) / (b.score - a.score);
  const through = ({ score, log }: Knot, slope: number) => ({
    fromScore: score,
    intercept: log - slope * score,
    slope,
  });
  const maxSlope = Math.min(MAX_EXTRAPOLATED_SLOPE, slopeOf(first, last));
  const unscaled = [
    { ...through(first, Math.min(maxSlope, slopeOf(first, second))), fromScore: -MAX_LEVEL },
    ...knots.slice(0, -1).map((knot, index) => through(knot, slopeOf(knot, knots[index + 1] ?? last))),
    through(last, Math.min(maxSlope, slopeOf(beforeLast, last))),
  ];
  const meanMs = segmentsMoment(unscaled, 1);
  const segments = unscaled.map((segment) => ({ ...segment, intercept: segment.intercept - Math.log(meanMs) }));
  const variability = last.log === first.log ? 0 : Math.sqrt(Math.max(0, segmentsMoment(segments, 2) - 1));
  return { meanMs, shape: { family: "log-normal", segments, variability } };
}

/** Sums the partial moments e^(ka + k²b²/2) · P(from − kb < Z < to − kb) of each segment exp(a + bZ). */
function segmentsMoment(segments: readonly LogNormalSegment[], order: number): number {
  return segments.reduce((sum, { fromScore, intercept, slope }, index) => {
    const toScore = segments[index + 1]?.fromScore ?? MAX_LEVEL;
    const shift = order * slope;
    // In a steep segment, the first factor overflows and the second underflows, so use the asymptotic Mills ratio.
    const below = (score: number): number => {
      const gap = shift - score;
      return gap < MAX_LEVEL - 7
        ? Math.exp(order * intercept + (shift * shift) / 2 + Math.log(normalTail(gap)))
        : (Math.exp(order * intercept + shift * score - (score * score) / 2) * (1 - 1 / gap ** 2 + 3 / gap ** 4)) /
            (gap * Math.sqrt(2 * Math.PI));
    };
    return sum + below(toScore) - below(fromScore);
  }, 0);
}

export function valueAtScore(segments: readonly LogNormalSegment[], score: number): number {
  const { intercept = 0, slope = 0 } = segments.findLast(({ fromScore }) => fromScore <= score) ?? {};
  return Math.exp(intercept + slope * score);
}

/** Returns P(X > value) for a shape X. */
export function shapeTail(shape: TimeShape, value: number): number {
  if (shape.family !== "log-normal") {
    const { min, max } = shape;
    if (value <= min || value >= max) return value >= max ? 0 : 1;
    if (shape.family === "uniform") return (max - value) / (max - min);
    const below = (x: number) => Math.expm1(-shape.exponent * Math.log(x / min));
    return 1 - below(value) / below(max);
  }
  const log = Math.log(value);
  const segment = shape.segments.findLast(({ fromScore, intercept, slope }) => intercept + slope * fromScore <= log);
  if (segment === undefined) return 1;
  const toScore = shape.segments[shape.segments.indexOf(segment) + 1]?.fromScore ?? MAX_LEVEL;
  return normalTail(segment.slope === 0 ? toScore : Math.min(toScore, (log - segment.intercept) / segment.slope));
}

/** Lists the numbers that identify a shape within its family. */
export function shapeParameters(shape: TimeShape): readonly number[] {
  if (shape.family === "log-normal")
    return shape.segments.flatMap(({ fromScore, intercept, slope }) => [fromScore, intercept, slope]);
  return shape.family === "uniform" ? [shape.min, shape.max] : [shape.min, shape.max, shape.exponent];
}

/**
 * Returns the variability and shape of a sum or part of a time. No shape is closed under addition, so unless the
 * variability stays within 10%, the result is the log-normal with that variability (Fenton 1960).
 */
export function reshape(
  shape: TimeShape | undefined,
  variability: number,
): { readonly variability: number; readonly shape?: TimeShape } {
  if (shape === undefined) return { variability };
  if (variability < MIN_SHAPE_VARIABILITY) return { variability: 0 };
  const isClose = Math.abs(variability / shape.variability - 1) < 0.1;
  return isClose ? { variability: shape.variability, shape } : { variability, shape: logNormalShape(variability) };
}
