import { describe, expect, test } from "vitest";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { constantDistribution, exponentialDistribution } from "./basic-distributions.ts";
import { MAX_PIECES } from "./distribution-pieces.ts";
import { mixture } from "./mixture.ts";
import { quantile } from "./quantile.ts";
import { sequence } from "./sequence.ts";
import { tailProbability } from "./tail-sampler.ts";

function twoPointMixture(probability: number, ms: number, otherMs: number): LatencyDistribution {
  return mixture([
    { probability, distribution: constantDistribution(ms) },
    { probability: 1 - probability, distribution: constantDistribution(otherMs) },
  ]);
}

const DETOURS = [1.1, 2.3, 4.7, 9.1, 17.9, 33.3, 70.7] as const;
const HOPS = 7;

/** Returns the total delay and probability of all 2⁷ combinations of seven optional delays. */
function shifts(): { readonly ms: number; readonly probability: number }[] {
  return Array.from({ length: 2 ** DETOURS.length }, (_, bits) => {
    const taken = DETOURS.map((ms, i) => ({ ms, taken: (bits >> i) % 2 === 1 }));
    return {
      ms: taken.reduce((sum, detour) => sum + (detour.taken ? detour.ms : 0.5), 0),
      probability: taken.reduce((product, detour) => product * (detour.taken ? 0.1 : 0.9), 1),
    };
  });
}

function erlangTail(ms: number): number {
  if (ms <= 0) return 1;
  let sum = 0;
  for (let j = 0, term = Math.exp(-ms); j < HOPS; j++, term *= ms / j) sum += term;
  return sum;
}

describe("a distribution with more than MAX_PIECES shifts", () => {
  const distribution = sequence(DETOURS.flatMap((ms) => [twoPointMixture(0.9, 0.5, ms), exponentialDistribution(1)]));
  const exact = (ms: number): number =>
    shifts().reduce((sum, shift) => sum + shift.probability * erlangTail(ms - shift.ms), 0);

  test("merges the lightest pieces and preserves the mean and variance", () => {
    expect(distribution.pieces.length).toBe(MAX_PIECES);
    const mean = shifts().reduce((sum, { ms, probability }) => sum + probability * ms, 0);
    expect(distribution.meanMs).toBeCloseTo(mean + HOPS, 10);
    const variance = shifts().reduce((sum, { ms, probability }) => sum + probability * (ms - mean) ** 2, 0);
    expect(distribution.varianceMs2).toBeCloseTo(variance + HOPS, 8);
  });

  test("matches the percentiles of the exact mixture within 1e-4", () => {
    for (const p of [0.5, 0.9, 0.95, 0.99, 0.999]) {
      const ms = quantile(distribution, p);
      const slope = (exact(ms * 0.9999) - exact(ms * 1.0001)) / (0.0002 * ms);
      expect(Math.abs((exact(ms) - (1 - p)) / (slope * ms))).toBeLessThan(1e-4);
    }
  });
});

describe("constant delays", () => {
  test("add exactly, and equal sums merge into one shift", () => {
    const distribution = sequence([
      twoPointMixture(0.5, 0.1, 0.2),
      twoPointMixture(0.5, 0.3, 0.2),
      constantDistribution(1),
    ]);
    // One combination totals 1.3 ms, two total 1.4 ms (0.1 + 0.3 and 0.2 + 0.2), and one totals 1.5 ms.
    expect(distribution.pieces.map(({ shiftMs }) => Number(shiftMs.toFixed(9)))).toEqual([1.3, 1.4, 1.5]);
    expect(distribution.pieces.map(({ atom }) => atom)).toEqual([0.25, 0.5, 0.25]);
    expect(tailProbability(distribution, 1.45)).toBe(0.25);
  });

  test("preserve a station's closed-form tail if added before or after it", () => {
    const [piece] = sequence([constantDistribution(2), exponentialDistribution(3), constantDistribution(4)]).pieces;
    expect(piece?.shiftMs).toBe(6);
    expect(piece?.smoothTail?.(3)).toBeCloseTo(Math.exp(-1), 15);
  });
});
