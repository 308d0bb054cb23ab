import type { LatencyDistribution, Transform } from "../model/latency-distribution.ts";
import { isMemoized, memoizeTransform } from "./laplace-transform.ts";

interface SmoothDistributionSpec {
  /** Mean latency, including zero latencies. */
  readonly meanMs: number;
  /** Latency variance, including zero latencies. */
  readonly varianceMs2: number;
  /** Laplace transform E[e^(−sT)] of the latency T, including zero latencies. The unit of s is 1/ms. */
  readonly transform: Transform;
  /** P(latency > t) for t ≥ 0 ms, if a closed form is known. */
  readonly tail?: (ms: number) => number;
  /** Probability of zero latency. Defaults to 0. */
  readonly atomAtZero?: number;
}

/**
 * Builds a latency distribution from its Laplace transform. It must be continuous except for a chance of exactly 0.
 * Queueing models use this for latencies and fitted delays. `transform` is called once per vector of points, so it can
 * allocate.
 */
export function smoothDistribution(spec: SmoothDistributionSpec): LatencyDistribution {
  const { meanMs, varianceMs2, transform, tail, atomAtZero = 0 } = spec;
  if (
    !(meanMs > 0 && meanMs < Number.POSITIVE_INFINITY && varianceMs2 >= 0 && varianceMs2 < Number.POSITIVE_INFINITY)
  ) {
    throw new RangeError(`smoothDistribution: invalid mean ${meanMs} ms or variance ${varianceMs2} ms²`);
  }
  if (!(atomAtZero >= 0 && atomAtZero < 1))
    throw new RangeError(`smoothDistribution: atom ${atomAtZero} is outside [0, 1)`);
  const smooth = atomAtZero === 0 ? ensureMemoized(transform) : withoutAtom(transform, atomAtZero);
  const smoothMass = 1 - atomAtZero;
  const smoothMeanMs = meanMs / smoothMass;
  const smoothVarianceMs2 = Math.max(0, (varianceMs2 + meanMs * meanMs) / smoothMass - smoothMeanMs * smoothMeanMs);
  const sharpness = smoothMeanMs / Math.sqrt(smoothVarianceMs2);
  const piece = {
    shiftMs: 0,
    atom: atomAtZero,
    smoothMass,
    smooth,
    smoothMeanMs,
    smoothVarianceMs2,
    sharpness,
    smoothEndMs: undefined,
    smoothTail: tail,
  };
  return { meanMs, varianceMs2, pieces: [piece] };
}

function withoutAtom(transform: Transform, atom: number): Transform {
  return memoizeTransform((points, output) => {
    const value = transform(points);
    for (let k = 0; k < output.re.length; k++) output.re[k] = (value.re[k] ?? 0) - atom;
    output.im.set(value.im);
  });
}

function ensureMemoized(transform: Transform): Transform {
  if (isMemoized(transform)) return transform;
  return memoizeTransform((points, output) => {
    const value = transform(points);
    output.re.set(value.re);
    output.im.set(value.im);
  });
}
