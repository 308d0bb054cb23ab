import { memoize } from "#src/core/util/memoize.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { quantiles } from "./quantile.ts";

const INTERVALS = 48;
/** The table ends where the tail probability is e⁻¹², or 6 in a million. */
const MAX_EXPONENT = 12;

/** Exponents x of the tail probabilities e⁻ˣ. They're closer near 0, where quantiles change fastest. */
const exponentAt = (index: number): number => MAX_EXPONENT * ((index + 1) / (INTERVALS + 1)) ** 2;
const levels: readonly number[] = Array.from({ length: INTERVALS + 1 }, (_, index) => 1 - Math.exp(-exponentAt(index)));

/**
 * Returns a fast, approximate quantile function, which turns a uniform number in [0, 1) into a random latency. It
 * interpolates by the logarithm of the tail probability, so it's exact for an exponential tail.
 */
export const inverseDistribution = memoize((distribution: LatencyDistribution): ((level: number) => number) => {
  const { meanMs, varianceMs2 } = distribution;
  if (varianceMs2 === 0) return () => meanMs;
  const timesMs = quantiles(distribution, levels);
  return (level) => {
    const exponent = Math.max(exponentAt(0), -Math.log(1 - level));
    const position = Math.floor((INTERVALS + 1) * Math.sqrt(exponent / MAX_EXPONENT)) - 1;
    const index = Math.max(0, Math.min(INTERVALS - 1, position));
    const fraction = (exponent - exponentAt(index)) / (exponentAt(index + 1) - exponentAt(index));
    const fromMs = timesMs[index] ?? 0;
    return fromMs + fraction * ((timesMs[index + 1] ?? fromMs) - fromMs);
  };
});
