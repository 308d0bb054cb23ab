import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { cachedDistribution, lazyDistribution } from "./distribution-cache.ts";
import { atomPiece } from "./distribution-pieces.ts";
import { upperIncompleteGammaRatio } from "./incomplete-gamma.ts";
import { memoizeTransform } from "./laplace-transform.ts";
import { smoothDistribution } from "./smooth-distribution.ts";

/** A constant latency of `ms` (0 or more). It stays exact when combined with other distributions. */
export function constantDistribution(ms: number): LatencyDistribution {
  if (!(ms >= 0 && ms < Number.POSITIVE_INFINITY))
    throw new RangeError(`constantDistribution: ${ms} ms is not a finite time`);
  return ms === 0 ? zeroLatency : cachedDistribution("=", [ms], () => pointMass(ms));
}

const zeroLatency = lazyDistribution(() => pointMass(0));

function pointMass(ms: number): LatencyDistribution {
  return { meanMs: ms, varianceMs2: 0, pieces: [atomPiece(ms, 1)] };
}

/** Exponential distribution with mean m = `meanMs` (0 or more): φ(s) = 1/(1 + m·s). */
export function exponentialDistribution(meanMs: number): LatencyDistribution {
  if (meanMs === 0) return constantDistribution(0);
  const transform = memoizeTransform((points, values) => {
    for (let k = 0; k < values.re.length; k++) {
      const x = 1 + meanMs * (points.re[k] ?? 0);
      const y = meanMs * (points.im[k] ?? 0);
      const normSquared = x * x + y * y;
      values.re[k] = x / normSquared;
      values.im[k] = -y / normSquared;
    }
  });
  return smoothDistribution({ meanMs, varianceMs2: meanMs * meanMs, transform, tail: (ms) => Math.exp(-ms / meanMs) });
}

/**
 * Gamma distribution with shape 1/scv: φ(s) = (1 + sθ)^(−1/scv), where θ = mean · scv.
 * @param meanMs 0 or more
 * @param scv squared coefficient of variation, above 0
 */
export function gammaDistribution(meanMs: number, scv: number): LatencyDistribution {
  if (!(scv > 0)) throw new RangeError(`gammaDistribution: squared coefficient of variation ${scv} is not above 0`);
  if (meanMs === 0) return constantDistribution(0);
  const shape = 1 / scv;
  const scaleMs = meanMs * scv;
  const transform = memoizeTransform((points, values) => {
    for (let k = 0; k < values.re.length; k++) {
      const x = 1 + scaleMs * (points.re[k] ?? 0);
      const y = scaleMs * (points.im[k] ?? 0);
      const magnitude = (x * x + y * y) ** (-shape / 2);
      const angle = -shape * Math.atan2(y, x);
      values.re[k] = magnitude * Math.cos(angle);
      values.im[k] = magnitude * Math.sin(angle);
    }
  });
  const tail = (ms: number): number => upperIncompleteGammaRatio(shape, ms / scaleMs);
  return smoothDistribution({ meanMs, varianceMs2: meanMs * meanMs * scv, transform, tail });
}
