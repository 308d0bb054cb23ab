import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { constantDistribution } from "./basic-distributions.ts";
import { composeDistribution } from "./distribution-cache.ts";
import { joinDistribution } from "./join-distribution.ts";

/**
 * Latency of the slowest of independent branches. Its CDF is the product of theirs. Returns 0 for an empty list.
 * @param probabilities independent probability that each branch runs (default 1). If none run, the latency is 0.
 */
export function slowestOf(
  distributions: readonly LatencyDistribution[],
  probabilities: readonly number[] = [],
): LatencyDistribution {
  const [first] = distributions;
  if (first === undefined) return constantDistribution(0);
  if (distributions.length === 1 && (probabilities[0] ?? 1) === 1) return first;
  const join = (): LatencyDistribution => joinDistribution(distributions, (tails) => pendingTail(tails, probabilities));
  return composeDistribution("x", distributions, join, probabilities);
}

/**
 * Computes the probability that any independent branch is still running, incrementally so that small values keep their
 * precision.
 */
function pendingTail(tails: Float64Array, probabilities: readonly number[]): number {
  let tail = 0;
  for (let i = 0; i < tails.length; i++) tail += (probabilities[i] ?? 1) * (tails[i] ?? 0) * (1 - tail);
  return tail;
}
