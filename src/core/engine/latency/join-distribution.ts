import { unique } from "#src/core/util/collections.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { distributionFromTail } from "./distribution-from-tail.ts";
import { type LimitSide, samplerOf } from "./tail-sampler.ts";

/** The distribution is computed up to the time at which P(latency > t) drops below this. */
const TAIL_CUTOFF = 1e-9;
/**
 * The k-th fastest branch has a narrower latency distribution than a single branch, so its `sharpness` (mean / standard
 * deviation) is multiplied by this.
 */
const SHARPNESS_FACTOR = 2;

/**
 * Builds the latency distribution of waiting for parallel branches. `combineTails` computes P(latency > t) from the
 * same probability for each branch. Repeated distributions are evaluated once.
 */
export function joinDistribution(
  distributions: readonly LatencyDistribution[],
  combineTails: (tails: Float64Array) => number,
): LatencyDistribution {
  const distinct = unique(distributions);
  const indices = distributions.map((distribution) => distinct.indexOf(distribution));
  const samplers = distinct.map(samplerOf);
  const current = new Float64Array(distinct.length);
  const tails = new Float64Array(distributions.length);
  const sample = (ms: number, side: LimitSide): number => {
    // No latency is negative, even if a branch is skipped, so P(latency ≥ 0) is 1.
    if (ms === 0 && side === "before") return 1;
    for (const [i, sampler] of samplers.entries()) current[i] = sampler.at(ms, side);
    for (const [i, index] of indices.entries()) tails[i] = current[index] ?? 1;
    return combineTails(tails);
  };
  const pieces = distinct.flatMap((distribution) => distribution.pieces);
  const breaksMs = [0, ...pieces.map(({ shiftMs }) => shiftMs)];
  const sharpness = SHARPNESS_FACTOR * Math.max(...pieces.map((piece) => piece.sharpness));
  return distributionFromTail({ breaksMs, endMs: findGridEnd(distinct, sample), sharpness, sample });
}

function findGridEnd(
  distributions: readonly LatencyDistribution[],
  sample: (ms: number, side: LimitSide) => number,
): number {
  let endMs = 0;
  for (const { meanMs, varianceMs2 } of distributions) endMs = Math.max(endMs, meanMs + 8 * Math.sqrt(varianceMs2));
  while (sample(endMs, "after") > TAIL_CUTOFF) endMs *= 1.5;
  return endMs;
}
