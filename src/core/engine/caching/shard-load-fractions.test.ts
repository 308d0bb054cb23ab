import { describe, expect, it } from "vitest";
import { seededRandom } from "#src/core/util/random.ts";
import { shardLoadFractions } from "./shard-load-fractions.ts";
import { zipfPopularity } from "./zipf.ts";

const sumOf = (fractions: readonly number[]): number => fractions.reduce((sum, fraction) => sum + fraction, 0);

/** Estimates the busiest shard's mean load fraction by assigning keys to shards at random. */
function simulateMaxFraction(shards: number, keyCount: number, skew: number, trials: number): number {
  const { below } = seededRandom(11);
  const weights = Array.from({ length: keyCount }, (_, rank) => (rank + 1) ** -skew);
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  let sum = 0;
  for (let round = 0; round < trials; round++) {
    const fractions = new Float64Array(shards);
    for (const weight of weights) {
      const shard = below(shards);
      fractions[shard] = (fractions[shard] ?? 0) + weight / total;
    }
    sum += Math.max(...fractions);
  }
  return sum / trials;
}

describe("shardLoadFractions", () => {
  it("gives the hottest key's shard p₁ + (1 − p₁)/n and splits the rest evenly", () => {
    const [hottest = 0] = zipfPopularity(10_000, 1).map(({ probability }) => probability);
    const fractions = shardLoadFractions(8, { keyCount: 10_000, skew: 1 }, null);
    expect(fractions[0]).toBeCloseTo(hottest + (1 - hottest) / 8, 12);
    expect(sumOf(fractions)).toBeCloseTo(1, 12);
    expect(new Set(fractions.slice(1).map((fraction) => fraction.toFixed(12))).size).toBe(1);
  });

  it("matches the balls-into-bins maximum m/n + √(2·(m/n)·ln n) to first order in 1/n for uniform keys", () => {
    const [keys, shards] = [100_000, 20];
    const [maxFraction = 0] = shardLoadFractions(shards, { keyCount: keys, skew: 0 }, null);
    const maxBinSize = keys / shards + Math.sqrt(2 * (keys / shards) * Math.log(shards) * (1 - 1 / shards));
    expect(Math.abs((maxFraction * keys) / maxBinSize - 1)).toBeLessThan(1e-6);
  });

  it("adds the hottest key's load to its owner's fraction of the hash ring", () => {
    const ringFractions = [0.2, 0.5, 0.3];
    const [hottest = 0] = zipfPopularity(1000, 1.2).map(({ probability }) => probability);
    const fractions = shardLoadFractions(3, { keyCount: 1000, skew: 1.2 }, ringFractions);
    expect(fractions[0]).toBeCloseTo(hottest + (1 - hottest) * 0.5, 12);
    expect((fractions[1] ?? 0) / (fractions[2] ?? 1)).toBeCloseTo(0.3 / 0.2, 12);
    expect(sumOf(fractions)).toBeCloseTo(1, 12);
  });

  const cases = [3, 8, 16, 64].flatMap((shards) => [0, 0.5, 0.8, 1, 1.2].map((skew) => [shards, skew] as const));

  it.each(cases)("matches the simulated peak within 7%% for %d shards and 1,000 keys with skew %d", (shards, skew) => {
    const [maxFraction = 0] = shardLoadFractions(shards, { keyCount: 1000, skew }, null);
    expect(Math.abs(maxFraction / simulateMaxFraction(shards, 1000, skew, 500) - 1)).toBeLessThan(0.07);
  });

  it("puts all load on one shard if there is only one shard or one key", () => {
    expect(shardLoadFractions(1, { keyCount: 100, skew: 1 }, null)).toEqual([1]);
    expect(shardLoadFractions(4, { keyCount: 1, skew: 1 }, null)).toEqual([1, 0, 0, 0]);
  });
});
