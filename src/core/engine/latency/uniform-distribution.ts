import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { constantDistribution } from "./basic-distributions.ts";
import { cachedDistribution } from "./distribution-cache.ts";
import { memoizeTransform } from "./laplace-transform.ts";
import { smoothDistribution } from "./smooth-distribution.ts";

/** Uniform distribution on [0, b] with b = `maxMs` ≥ 0, used for jittered backoff: φ(s) = (1 − e^(−sb))/(sb). */
export function uniformDistribution(maxMs: number): LatencyDistribution {
  if (maxMs === 0) return constantDistribution(0);
  return cachedDistribution("u", [maxMs], () => buildUniformDistribution(maxMs));
}

function buildUniformDistribution(maxMs: number): LatencyDistribution {
  const transform = memoizeTransform((points, values) => {
    for (let k = 0; k < values.re.length; k++) {
      const x = maxMs * (points.re[k] ?? 0);
      const y = maxMs * (points.im[k] ?? 0);
      const normSquared = x * x + y * y;
      if (normSquared < 1e-12) {
        values.re[k] = 1 - x / 2;
        values.im[k] = -y / 2;
        continue;
      }
      const decay = Math.exp(-x);
      const half = Math.sin(y / 2);
      // Computes 1 − e^(−x)cos y without cancellation near 0.
      const u = -Math.expm1(-x) + 2 * decay * half * half;
      const v = decay * Math.sin(y);
      values.re[k] = (u * x + v * y) / normSquared;
      values.im[k] = (v * x - u * y) / normSquared;
    }
  });
  const tail = (ms: number): number => Math.max(0, 1 - ms / maxMs);
  return smoothDistribution({ meanMs: maxMs / 2, varianceMs2: (maxMs * maxMs) / 12, transform, tail });
}
