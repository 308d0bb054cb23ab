import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { constantDistribution } from "./constant-distribution.ts";
import { composeDistribution } from "./distribution-cache.ts";
import { joinDistribution } from "./join-distribution.ts";
import { forkJoinMeanRatio } from "./nelson-tantawi.ts";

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
