import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { randomStream } from "#tests/support/engine/random-stream.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { zipfPopularity } from "../../caching/zipf.ts";
import { KeyPopularity } from "./key-popularity.ts";

const stream = () => randomStream({ seed: 31, replication: 0, owner: "cache", purpose: "keys" });

/** Returns the probability of sampling a key up to `rank`, found by bisecting the 2⁵³ possible uniform inputs. */
function cumulativeProbability(popularity: KeyPopularity, rank: number): number {
  let low = 0;
  let high = 1;
  for (let step = 0; step < 53; step++) {
    const middle = (low + high) / 2;
    if (popularity.keyAt(middle) <= rank) low = middle;
    else high = middle;
  }
  return low;
}

describe("KeyPopularity", () => {
  it.each([
    [1, 1],
    [2, 0.5],
    [50, 0.8],
    [1000, 1],
    [2000, 1.7],
    [40, 0],
  ])("follows Zipf's law for %i keys with skew %f", (keys, skew) => {
    const popularity = new KeyPopularity(keys, skew);
    const weights = Array.from({ length: keys }, (_, rank) => (rank + 1) ** -skew);
    const total = weights.reduceRight((sum, weight) => sum + weight, 0);
    let cumulative = 0;
    for (let rank = 0; rank < keys; rank++) {
      cumulative += (weights[rank] ?? 0) / total;
      if (rank < 100 || rank % 97 === 0)
        expect(Math.abs(cumulativeProbability(popularity, rank) - cumulative)).toBeLessThan(1e-13);
    }
  });

  it("samples keys in proportion to their probabilities", () => {
    const popularity = new KeyPopularity(50, 0.8);
    const draws = stream();
    const counts = new Array<number>(50).fill(0);
    for (let draw = 0; draw < 200_000; draw++) {
      const key = popularity.keyAt(draws.uniform());
      counts[key] = (counts[key] ?? 0) + 1;
    }
    let statistic = 0;
    for (const [rank, { probability }] of zipfPopularity(50, 0.8).entries()) {
      statistic += ((counts[rank] ?? 0) - 200_000 * probability) ** 2 / (200_000 * probability);
    }
    // With 49 degrees of freedom, the chi-squared statistic lies between 23.98 and 85.35 with probability 99.8%.
    expect(statistic).toBeLessThan(85.4);
    expect(statistic).toBeGreaterThan(23.9);
  });

  it.each([
    [3_000_000, 0.8],
    [3_000_000, 1],
    [4_000_000, 1.2],
  ])("matches the exact sums beyond its lookup table for %i keys with skew %f", (keys, skew) => {
    const popularity = new KeyPopularity(keys, skew);
    const ranks = [1, 999_999, 1_000_000, 1_000_001, 1_000_002, 2_000_000, keys - 1];
    const partialSums: number[] = [];
    let sum = 0;
    // Sum in blocks to limit rounding error.
    for (let first = 1; first <= keys;) {
      const next = ranks.find((rank) => rank >= first) ?? keys;
      const last = Math.min(next, first + 9999);
      let block = 0;
      for (let rank = last; rank >= first; rank--) block += rank ** -skew;
      sum += block;
      if (last === next) partialSums.push(sum);
      first = last + 1;
    }
    for (const [index, rank] of ranks.entries()) {
      expect(
        Math.abs(cumulativeProbability(popularity, rank - 1) / ((partialSums[index] ?? 0) / sum) - 1),
      ).toBeLessThan(1e-10);
    }
    expect(popularity.keyAt(1 - 2 ** -53)).toBe(keys - 1);
  });

  it.each([
    [1e9, 0.99],
    [1e12, 1],
    [1e15, 0.6],
    [1e15, 1e-3],
    [1e12, 1 + 1e-13],
  ])("matches zipfPopularity for %f keys with skew %f", (keys, skew) => {
    const popularity = new KeyPopularity(keys, skew);
    const classes = zipfPopularity(keys, skew);
    let cumulative = 0;
    let last = 0;
    for (const [index, group] of classes.entries()) {
      cumulative += group.keys * group.probability;
      last += group.keys;
      // zipfPopularity switches from sums to integrals at rank 2,000, which limits accuracy to 10⁻⁷.
      if (index % 400 === 0)
        expect(Math.abs(cumulativeProbability(popularity, last - 1) - cumulative)).toBeLessThan(1e-7);
    }
  });

  it("maps larger uniform values to less popular keys, always within range", async () => {
    await fc.assert(
      fc.property(
        fc.oneof(fc.integer({ min: 1, max: 3000 }), fc.integer({ min: 1_000_001, max: 2_000_000 })),
        fc.double({ min: 0, max: 3, noNaN: true }),
        fc.array(fc.double({ min: 2 ** -53, max: 1 - 2 ** -53, noNaN: true }), { maxLength: 200 }),
        (keys, skew, uniforms) => {
          const popularity = new KeyPopularity(keys, skew);
          let previous = 0;
          for (const uniform of [...uniforms].sort((a, b) => a - b)) {
            const key = popularity.keyAt(uniform);
            expect(key).toBeGreaterThanOrEqual(previous);
            previous = key;
          }
          expect(previous).toBeLessThan(keys);
        },
      ),
      { seed: 8, numRuns: bySize({ small: 4, full: 10 }) },
    );
  });

  it("throws a RangeError for an invalid key count or skew", () => {
    for (const [keys, skew] of [
      [0, 1],
      [1.5, 1],
      [2e15, 1],
      [10, -1],
      [10, 11],
      [10, Number.NaN],
    ] as const) {
      expect(() => new KeyPopularity(keys, skew)).toThrow(RangeError);
    }
  });
});
