import { unique } from "#src/core/util/collections.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { quantile } from "./quantile.ts";
import { tailProbability } from "./tail-sampler.ts";

const steps = 50;

/**
 * Returns the p-quantile of the maximum of n independent latencies: the t with Π Fᵢ(t) = p. Bisects between the largest
 * p-quantile and the largest p^(1/n)-quantile, which is the result for identical distributions. For example, if each of
 * 100 servers is on time for 99% of requests, all are on time for 37% (Dean and Barroso 2013).
 * @param distributions at least one
 * @param p above 0 and below 1
 */
export function slowestQuantile(distributions: readonly LatencyDistribution[], p: number): number {
  const branchLevel = p ** (1 / distributions.length);
  const distinct = unique(distributions);
  let high = Math.max(...distinct.map((distribution) => quantile(distribution, branchLevel)));
  if (distinct.length === 1) return high;
  let low = Math.max(...distinct.map((distribution) => quantile(distribution, p)));
  for (let step = 0; step < steps && high - low > 1e-9 * high; step++) {
    const middle = (high + low) / 2;
    const jointCdf = distributions.reduce(
      (product, distribution) => product * (1 - tailProbability(distribution, middle)),
      1,
    );
    if (jointCdf < p) low = middle;
    else high = middle;
  }
  return high;
}
