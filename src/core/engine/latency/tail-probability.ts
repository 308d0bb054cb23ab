import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { samplerOf } from "./tail-sampler.ts";

/**
 * Returns the probability that the latency exceeds `ms`. Exact if it has a closed form, and otherwise accurate to about
 * 1e-9 except near sharp corners of the CDF.
 */
export function tailProbability(distribution: LatencyDistribution, ms: number): number {
  return samplerOf(distribution).at(ms, "after");
}
