import { describe, expect, it } from "vitest";
import { randomStream } from "#tests/support/engine/random-stream.ts";
import { samplerOf } from "#tests/support/engine/simulation-mechanisms.ts";
import { upperIncompleteGammaRatio } from "../../latency/incomplete-gamma.ts";

const SAMPLES = 100_000;

function sample(meanMs: number, variability: number, replication = 0): Float64Array {
  const stream = randomStream({ seed: 2026, replication, owner: "station", purpose: "service time" });
  const sampler = samplerOf({ meanMs, variability });
  return Float64Array.from({ length: SAMPLES }, () => sampler.draw(stream));
}

/**
 * Returns the expected fraction of samples up to x, for mean 1. The distribution is gamma if `variability` < 1,
 * exponential at 1, and a balanced mix of two exponentials above.
 */
function cumulative(x: number, variability: number): number {
  if (variability <= 1) return 1 - upperIncompleteGammaRatio(variability ** -2, x * variability ** -2);
  const scv = variability ** 2;
  const fastProbability = (1 + Math.sqrt((scv - 1) / (scv + 1))) / 2;
  return (
    1 -
    fastProbability * Math.exp(-2 * fastProbability * x) -
    (1 - fastProbability) * Math.exp(-2 * (1 - fastProbability) * x)
  );
}

describe("time sampler", () => {
  it.each([0.05, 0.25, 1 / Math.sqrt(3), 0.9, 1, 1.5, 4])(
    "samples the expected distribution for variability %f",
    (variability) => {
      const values = sample(20, variability).sort();
      let distance = 0;
      for (const [index, value] of values.entries()) {
        const below = cumulative(value / 20, variability);
        distance = Math.max(distance, (index + 1) / SAMPLES - below, below - index / SAMPLES);
      }
      // The largest gap between the sampled and expected CDFs (Kolmogorov–Smirnov) exceeds 1.95/√n with probability
      // 0.1%.
      expect(distance * Math.sqrt(SAMPLES)).toBeLessThan(1.95);
      expect(distance * Math.sqrt(SAMPLES)).toBeGreaterThan(0.2);
    },
  );

  it.each([0.05, 0.5, 1, 2, 4])("reproduces the requested mean and a variability of %f", (variability) => {
    const values = sample(8, variability, 1);
    const mean = values.reduce((sum, value) => sum + value, 0) / SAMPLES;
    expect(Math.abs(mean - 8)).toBeLessThan((4 * 8 * variability) / Math.sqrt(SAMPLES));
    const squares = values.map((value) => (value - mean) ** 2);
    const variance = squares.reduce((sum, value) => sum + value, 0) / SAMPLES;
    const fourth = squares.reduce((sum, value) => sum + value ** 2, 0) / SAMPLES;
    const standardError = Math.sqrt((fourth - variance ** 2) / SAMPLES);
    expect(Math.abs(variance - (8 * variability) ** 2)).toBeLessThan(4 * standardError);
  });

  it("consumes no random numbers for a constant time", () => {
    const key = { seed: 1, replication: 0, owner: "a", purpose: "b" };
    const [stream, untouched] = [randomStream(key), randomStream(key)];
    expect(samplerOf({ meanMs: 3.5, variability: 0 }).draw(stream)).toBe(3.5);
    expect(samplerOf({ meanMs: 0, variability: 2 }).draw(stream)).toBe(0);
    expect(stream.uniform()).toBe(untouched.uniform());
  });

  // An independent implementation in another language matches these values up to the last digit.
  it("produces the same reference values on every machine", () => {
    const first = [0.5, 1, 2].map((variability) => sample(1, variability)[0]);
    expect(first).toEqual([1.0678241915314177, 2.361458670330763, 2.4633399284747948]);
  });

  it("throws a RangeError for an invalid mean or variability", () => {
    for (const [meanMs, variability] of [
      [-1, 1],
      [1, -1],
      [Number.NaN, 1],
      [1, Number.POSITIVE_INFINITY],
    ] as const) {
      expect(() => samplerOf({ meanMs, variability })).toThrow(RangeError);
    }
  });
});
