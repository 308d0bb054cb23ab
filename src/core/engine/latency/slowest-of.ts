import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { constantDistribution } from "./basic-distributions.ts";
import { composeDistribution } from "./distribution-cache.ts";
import { joinDistribution } from "./join-distribution.ts";

/** Branches count as independent if less than this fraction of their latency is queueing behind the same arrivals. */
const MIN_SHARED_QUEUEING = 1e-4;
/**
 * Exponent that controls how fast the correlation between branches fades in the tail. This value fits the p99 of 22
 * simulated fork-joins within 1% on average.
 */
const CORRELATION_DECAY = 0.3;
/**
 * Limits for the search for the branch correlation that gives the target mean latency. The tolerance is relative to the
 * required latency reduction.
 */
const MAX_ITERATIONS = 8;
const MEAN_TOLERANCE = 1e-5;
/**
 * Ignore correlation if waiting for all branches adds less than this fraction to the mean, because its effect is below
 * rounding error.
 */
const MIN_JOIN_OVERHEAD = 1e-3;
/**
 * Upper bound on the correlation κ between parallel branches, which keeps the exponent in `correlatedTail` positive.
 */
const MAX_KAPPA = 0.999;

/**
 * Latency of the slowest parallel branch. Its CDF F is the product of theirs. Returns 0 for an empty list.
 * @param probabilities independent probability that each branch runs (default 1). If none run, the latency is 0.
 * @param sharedQueueing fraction of a branch's latency spent queueing behind the same arrivals as the other branches,
 * from 0 to 1. It replaces F with F^(1 − κ(1 − F)^0.3), where κ matches the Nelson–Tantawi mean. The result is never
 * faster than the slowest branch, and the far tail stays independent.
 */
export function slowestOf(
  distributions: readonly LatencyDistribution[],
  probabilities: readonly number[] = [],
  sharedQueueing = 0,
): LatencyDistribution {
  const [first] = distributions;
  if (first === undefined) return constantDistribution(0);
  if (distributions.length === 1 && (probabilities[0] ?? 1) === 1) return first;
  return composeDistribution("x", distributions, () => maxDistribution(distributions, probabilities, sharedQueueing), [
    sharedQueueing,
    ...probabilities,
  ]);
}

function maxDistribution(
  distributions: readonly LatencyDistribution[],
  probabilities: readonly number[],
  sharedQueueing: number,
): LatencyDistribution {
  const independent = joinDistribution(distributions, (tails) => independentTail(tails, probabilities));
  if (sharedQueueing < MIN_SHARED_QUEUEING) return independent;
  const startMs = Math.max(...distributions.map(({ pieces }) => pieces[0]?.shiftMs ?? 0));
  const slowestBranch = Math.max(...distributions.map(({ meanMs }, i) => (probabilities[i] ?? 1) * meanMs)) - startMs;
  const joinMeanMs = independent.meanMs - startMs;
  if (!(slowestBranch > 0 && joinMeanMs - slowestBranch > MIN_JOIN_OVERHEAD * joinMeanMs)) return independent;
  const targetReductionMs =
    joinMeanMs * (1 - forkJoinMeanRatio(joinMeanMs / slowestBranch, Math.min(1, sharedQueueing)));
  const at = (kappa: number): LatencyDistribution =>
    joinDistribution(distributions, (tails) => correlatedTail(tails, probabilities, kappa));
  // Search for the branch correlation κ that gives the target mean. The mean is decreasing and concave in κ, so the
  // secant method converges from below.
  let previous = { kappa: 0, gainedMs: 0 };
  let kappa = 0.4;
  let distribution = at(kappa);
  for (let iteration = 1; iteration < MAX_ITERATIONS; iteration++) {
    const reductionMs = independent.meanMs - distribution.meanMs;
    if (Math.abs(reductionMs - targetReductionMs) <= MEAN_TOLERANCE * targetReductionMs) break;
    const slope = (reductionMs - previous.gainedMs) / (kappa - previous.kappa);
    if (!(slope > 0)) break;
    previous = { kappa, gainedMs: reductionMs };
    // Clamp the branch correlation κ, because the slope is mostly rounding error if one branch dominates.
    kappa = Math.max(0, Math.min(MAX_KAPPA, kappa + (targetReductionMs - reductionMs) / slope));
    if (kappa === previous.kappa) break;
    distribution = at(kappa);
  }
  return distribution;
}

/**
 * Computes the probability that any independent branch is still running, incrementally so that small values keep their
 * precision.
 */
function independentTail(tails: Float64Array, probabilities: readonly number[]): number {
  let tail = 0;
  for (let i = 0; i < tails.length; i++) tail += (probabilities[i] ?? 1) * (tails[i] ?? 0) * (1 - tail);
  return tail;
}

function correlatedTail(tails: Float64Array, probabilities: readonly number[], kappa: number): number {
  let slowestBranch = 0;
  for (let i = 0; i < tails.length; i++)
    slowestBranch = Math.max(slowestBranch, (probabilities[i] ?? 1) * (tails[i] ?? 0));
  const tail = independentTail(tails, probabilities);
  if (tail >= 1) return 1;
  const exponent = 1 - kappa * tail ** CORRELATION_DECAY;
  return Math.max(slowestBranch, -Math.expm1(exponent * Math.log1p(-tail)));
}

/**
 * Parallel calls arrive together, so their queueing delays are correlated. Returns the factor by which that reduces the
 * mean time to wait for all of them, compared with independent branches.
 *
 * For k branches with mean latency R, the independent mean is Hₖ·R, where Hₖ = 1 + 1/2 + … + 1/k. With shared arrivals,
 * it's [Hₖ/H₂ + (1 − Hₖ/H₂)·4ρ/11]·(12 − ρ)/8·R (Nelson and Tantawi, IEEE Trans. Computers 37, 1988). That's exact for
 * two single-server (M/M/1) queues (Flatto and Hahn 1984) and within 5% of simulation for up to 50.
 *
 * @param maxToSingleRatio mean of the maximum of independent branches, divided by the slowest branch's mean (1 or
 * more). It's Hₖ for k identical exponential branches. Below H₂, the result is interpolated linearly to 1.
 * @param utilization ρ of the queues, or the fraction of a branch's latency spent queueing, from 0 to 1
 */
function forkJoinMeanRatio(maxToSingleRatio: number, utilization: number): number {
  const twoBranchRatio = 1 - utilization / 12;
  if (maxToSingleRatio < 1.5) return 1 - (1 - twoBranchRatio) * Math.max(0, (maxToSingleRatio - 1) / 0.5);
  const harmonicRatio = maxToSingleRatio / 1.5;
  return ((harmonicRatio + ((1 - harmonicRatio) * 4 * utilization) / 11) * twoBranchRatio) / harmonicRatio;
}
