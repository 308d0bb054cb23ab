import { betaFraction } from "#src/core/engine/latency/beta-fraction.ts";
import { logGamma, upperIncompleteGammaRatio } from "#src/core/engine/latency/incomplete-gamma.ts";
import { bisect } from "#src/core/util/numbers.ts";

/** Random load imbalance among the n targets of a consistent hash ring. Loads are multiples of the mean load. */
interface HashRingImbalance {
  /** Coefficient of variation of one target's load: √((n − 1)/(nv + 1)) for n targets with v virtual nodes each. */
  readonly variation: number;
  /** Expected load of the busiest target. */
  readonly expectedLargest: number;
  /** The range that contains a target's load with 99% probability (p0.5 to p99.5). */
  readonly range99: readonly [low: number, high: number];
}

/**
 * Computes the imbalance of n equal targets with v virtual nodes each. A target's fraction of the ring is exactly
 * Beta(v, (n − 1)v) (Karger et al. 1997). The fractions are gamma variables of shape v divided by their sum, which is
 * independent of them. The expected maximum therefore follows from the maximum of n gamma variables.
 * @param targets n, an integer of 1 or more
 * @param pointsPerTarget v, an integer of 1 or more
 */
export function hashRingImbalance(targets: number, pointsPerTarget: number): HashRingImbalance {
  if (targets === 1) return { variation: 0, expectedLargest: 1, range99: [1, 1] };
  const v = pointsPerTarget;
  const others = (targets - 1) * v;
  return {
    variation: Math.sqrt((targets - 1) / (targets * v + 1)),
    expectedLargest: largestGamma(targets, v) / v,
    range99: [targets * betaQuantile(v, others, 0.005), targets * betaQuantile(v, others, 0.995)],
  };
}

const STEPS = 2000;

/** Expected maximum of `count` gamma-distributed values with CDF F: ∫ 1 − F(x)^count dx, by Simpson's rule. */
function largestGamma(count: number, shape: number): number {
  const spread = Math.sqrt(shape);
  const low = Math.max(0, shape - 9 * spread);
  const high = shape + (9 + Math.sqrt(2 * Math.log(count))) * spread + 2 * Math.log(count) + 40;
  const step = (high - low) / STEPS;
  let sum = 0;
  for (let k = 0; k <= STEPS; k += 1) {
    const tail = upperIncompleteGammaRatio(shape, low + k * step);
    const weight = k === 0 || k === STEPS ? 1 : k % 2 === 1 ? 4 : 2;
    sum += weight * -Math.expm1(count * Math.log1p(-Math.min(1, tail)));
  }
  return low + (sum * step) / 3;
}

function betaQuantile(a: number, b: number, probability: number): number {
  return bisect(0, 1, 60, (middle) => betaCdf(a, b, middle) < probability).middle;
}

function betaCdf(a: number, b: number, x: number): number {
  if (x <= 0) return 0;
  if (x >= 1) return 1;
  if (x > (a + 1) / (a + b + 2)) return 1 - betaCdf(b, a, 1 - x);
  const front = Math.exp(logGamma(a + b) - logGamma(a) - logGamma(b) + a * Math.log(x) + b * Math.log1p(-x)) / a;
  return front * betaFraction(x, a, b, 1e-15);
}
