import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { exponentialDistribution } from "./exponential-distribution.ts";
import { mixture } from "./mixture.ts";
import { balancedHyperexponential } from "./service-moments.ts";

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
