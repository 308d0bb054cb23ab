import { sum, unique } from "#src/core/util/collections.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { tailProbability } from "./tail-sampler.ts";

export interface ParallelBranch {
  /** The probability that the branch runs. */
  readonly probability: number;
  readonly distribution: LatencyDistribution;
}

const stepRatio = 2 ** (1 / 3);

/**
 * Returns each branch's fraction of the mean wait for all of them. A request's wait belongs to the branch that finishes
 * last, so branch i gets E[Tᵢ · 1{Tᵢ = max T}] / E[max T]. Branches are independent, and each has a positive mean.
 */
export function criticalPathFractions(branches: readonly ParallelBranch[]): readonly number[] {
  const waits = branches.map(() => 0);
  let [startMs, before] = [0, branches.map(({ probability }) => 1 - probability)];
  for (const endMs of gridOf(branches.map(({ distribution }) => distribution))) {
    const after = branches.map(
      ({ probability, distribution }) => 1 - probability * tailProbability(distribution, endMs),
    );
    // If the last branch finishes in this interval, each is the last in proportion to its reversed hazard rate.
    const rates = after.map((done, index) => Math.max(0, (2 * done) / (done + (before[index] ?? 0)) - 1) || 0);
    const msPerRate = ((product(after) - product(before)) * (startMs + endMs)) / 2 / (sum(rates) || 1);
    for (const [index, rate] of rates.entries()) waits[index] = (waits[index] ?? 0) + Math.max(0, rate * msPerRate);
    [startMs, before] = [endMs, after];
    if (product(after) > 1 - 1e-7) break;
  }
  const total = sum(waits);
  return waits.map((ms) => (total > 0 ? ms / total : 1 / waits.length));
}

/** Returns geometric steps, plus points around each mean, which tell nearly constant latencies apart. */
function gridOf(distributions: readonly LatencyDistribution[]): readonly number[] {
  const means = unique(distributions.map(({ meanMs }) => meanMs));
  const endMs = Math.max(...distributions.map(({ meanMs, varianceMs2 }) => meanMs + (10 * varianceMs2) / meanMs));
  const points = means.flatMap((ms) => [0.999 * ms, 1.001 * ms]);
  for (let ms = Math.min(...means) / 4; ms < 2 * endMs; ms *= stepRatio) points.push(ms);
  return points.sort((first, second) => first - second);
}

function product(values: readonly number[]): number {
  return values.reduce((total, value) => total * value, 1);
}
