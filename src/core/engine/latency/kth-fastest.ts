import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { composeDistribution } from "./distribution-cache.ts";
import { joinDistribution } from "./join-distribution.ts";
import { slowestOf } from "./slowest-of.ts";

/**
 * Latency of a quorum: the k-th response among independent branches that start together. Uses dynamic programming over
 * the branches, O(n·k) per time point, so their distributions can differ.
 * @param k required responses, an integer from 1 to the number of branches
 * @param probabilities independent probability that each branch runs (default 1). If fewer than k run, the result is
 * the slowest of them, or 0 if none run.
 */
export function kthFastest(
  k: number,
  distributions: readonly LatencyDistribution[],
  probabilities: readonly number[] = [],
): LatencyDistribution {
  if (!(Number.isInteger(k) && k >= 1 && k <= distributions.length))
    throw new RangeError(`kthFastest: invalid quorum ${k} of ${distributions.length}`);
  if (k === distributions.length) return slowestOf(distributions, probabilities);
  const join = (): LatencyDistribution => joinDistribution(distributions, quorumTail(k, probabilities));
  return composeDistribution("k", distributions, join, [k, ...probabilities]);
}

/** Returns a function for the probability that a quorum is pending, given that of each independent branch. */
function quorumTail(k: number, probabilities: readonly number[]): (tails: Float64Array) => number {
  const noneRunning = new Float64Array(k);
  const someRunning = new Float64Array(k);
  return (tails) => {
    // Track the probability of each response count a < k, split by whether any branch is still running. The quorum is
    // pending while fewer than k have responded and a branch is running.
    noneRunning.fill(0);
    someRunning.fill(0);
    noneRunning[0] = 1;
    for (let i = 0; i < tails.length; i++) {
      const probability = probabilities[i] ?? 1;
      const running = probability * (tails[i] ?? 0);
      const responded = probability - running;
      const absent = 1 - probability;
      for (let a = Math.min(i + 1, k - 1); a >= 0; a--) {
        const none = noneRunning[a] ?? 0;
        const some = someRunning[a] ?? 0;
        const noneFewer = a > 0 ? (noneRunning[a - 1] ?? 0) : 0;
        const someFewer = a > 0 ? (someRunning[a - 1] ?? 0) : 0;
        someRunning[a] = some * (absent + running) + none * running + someFewer * responded;
        noneRunning[a] = none * absent + noneFewer * responded;
      }
    }
    let tail = 0;
    for (let a = 0; a < k; a++) tail += someRunning[a] ?? 0;
    return Math.min(1, tail);
  };
}
