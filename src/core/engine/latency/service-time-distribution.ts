import type { TimeDistribution } from "../model/analysis-model.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import type { TimeShape } from "../model/time-shape.ts";
import { constantDistribution, exponentialDistribution, gammaDistribution } from "./basic-distributions.ts";
import { cachedDistribution } from "./distribution-cache.ts";
import { distributionFromTail } from "./distribution-from-tail.ts";
import { shiftPiece } from "./distribution-pieces.ts";
import { retainResults } from "./laplace-transform.ts";
import { mixture } from "./mixture.ts";
import { balancedHyperexponential } from "./service-moments.ts";
import { shapeParameters, shapeTail, valueAtScore } from "./time-shapes.ts";

/**
 * Returns a service time distribution with the given mean and variability v: constant for v = 0, gamma with shape 1/v²
 * for v < 1, exponential for v = 1, and a mix of two exponentials (hyperexponential with balanced means) for v > 1.
 *
 * @param meanMs 0 or more
 * @param variability standard deviation / mean, 0 or more
 */
export function serviceTimeDistribution(meanMs: number, variability: number): LatencyDistribution {
  if (!(variability >= 0))
    throw new RangeError(`serviceTimeDistribution: variability must be 0 or more, got ${variability}`);
  if (variability === 0 || (meanMs === 0 && variability <= 1)) return constantDistribution(meanMs);
  return cachedDistribution("~", [meanMs, variability], () => fitDistribution(meanMs, variability));
}

export function distributionOfTime({ meanMs, variability, shape }: TimeDistribution): LatencyDistribution {
  return shape === undefined || meanMs === 0
    ? serviceTimeDistribution(meanMs, variability)
    : shapedDistribution(meanMs, shape);
}

function fitDistribution(meanMs: number, variability: number): LatencyDistribution {
  if (variability < 1) return gammaDistribution(meanMs, variability * variability);
  if (variability === 1) return exponentialDistribution(meanMs);
  return hyperexponentialDistribution(meanMs, variability * variability);
}

/** A log-normal time is outside these z-scores with probability 1e-10 and 1e-12. */
const MIN_SCORE = -6.4;
const MAX_SCORE = 7;
/** Times below this fraction of the mean count as 0, so that mixtures have few distinct constant delays. */
const MIN_START = 0.25;
const ROUNDING = 1e-11;

/** Returns the distribution of a time with the given mean (above 0) and shape. */
function shapedDistribution(meanMs: number, shape: TimeShape): LatencyDistribution {
  return cachedDistribution(shape.family, [meanMs, ...shapeParameters(shape)], () => ({
    pieces: tabulate(meanMs, shape).pieces.map((piece) =>
      shiftPiece(piece, piece.shiftMs, piece.smooth && retainResults(piece.smooth)),
    ),
    meanMs,
    varianceMs2: (meanMs * shape.variability) ** 2,
  }));
}

/** Log-normal and Pareto times have no closed-form Laplace transform, so it's computed from their tail. */
function tabulate(meanMs: number, shape: TimeShape): LatencyDistribution {
  const segments = shape.family === "log-normal" ? shape.segments : [];
  const [min, max] =
    shape.family === "log-normal"
      ? [valueAtScore(segments, MIN_SCORE), valueAtScore(segments, MAX_SCORE)]
      : [shape.min, shape.max];
  const start = shape.family === "log-normal" && min < MIN_START ? 0 : min;
  const knots = segments.slice(1).map(({ fromScore }) => valueAtScore(segments, fromScore));
  // Equal percentiles make that exact time likely.
  const atoms = segments.flatMap(({ intercept, slope }) => (slope === 0 ? [Math.exp(intercept)] : []));
  const breaksMs = [start, ...knots, ...atoms].map((value) => value * meanMs);
  // One interval per doubling keeps the relative precision in a long tail.
  if (shape.family !== "uniform")
    for (let ms = 2 ** Math.ceil(Math.log2(2 * min * meanMs)); 2 * ms < max * meanMs; ms *= 2) breaksMs.push(ms);
  return distributionFromTail({
    breaksMs,
    endMs: Math.max(max * meanMs, ...breaksMs),
    isBounded: shape.family !== "log-normal",
    sharpness: (1 - start) / shape.variability,
    sample: (ms, side) => {
      const value = ms / meanMs;
      const isAtom = atoms.some((atom) => Math.abs(value / atom - 1) < ROUNDING);
      return shapeTail(shape, isAtom ? value * (side === "before" ? 1 - 2 * ROUNDING : 1 + 2 * ROUNDING) : value);
    },
  });
}

/**
 * Two-phase hyperexponential distribution with balanced means (Tijms 2003, appendix B).
 * @param meanMs 0 or more
 * @param scv squared coefficient of variation, 1 or more
 */
export function hyperexponentialDistribution(meanMs: number, scv: number): LatencyDistribution {
  if (!(scv >= 1))
    throw new RangeError(`hyperexponentialDistribution: squared coefficient of variation ${scv} is below 1`);
  const { probabilities, means } = balancedHyperexponential(scv);
  return mixture([
    { probability: probabilities[0], distribution: exponentialDistribution(meanMs * means[0]) },
    { probability: probabilities[1], distribution: exponentialDistribution(meanMs * means[1]) },
  ]);
}
