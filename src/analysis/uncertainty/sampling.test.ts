import { describe, expect, it } from "vitest";
import { sumBy } from "#src/core/util/collections.ts";
import { seededRandom } from "#src/core/util/random.ts";
import { sampleQuantile, stratifiedSample, triangularQuantile } from "./sampling.ts";

function latinHypercube(samples: number, dimensions: number, seed: number) {
  const columns = Array.from({ length: dimensions }, (_, index) => stratifiedSample(samples, seed + index));
  return Array.from({ length: samples }, (_, sample) => columns.map((column) => Number(column[sample])));
}

describe("seededRandom", () => {
  it("repeats its sequence for the same seed, and differs for another seed", () => {
    const draw = (seed: number) => {
      const random = seededRandom(seed);
      return Array.from({ length: 8 }, () => random.next());
    };
    expect(draw(7)).toEqual(draw(7));
    expect(draw(7)).not.toEqual(draw(8));
  });

  it("is uniform by mean, variance, and a chi-squared test over ten bins", () => {
    const random = seededRandom(1);
    const values = Array.from({ length: 100_000 }, () => random.next());
    const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
    const variance = values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / values.length;
    expect(Math.abs(mean - 0.5)).toBeLessThan(4 * Math.sqrt(1 / 12 / values.length));
    expect(Math.abs(variance - 1 / 12)).toBeLessThan(4 * Math.sqrt(1 / 180 / values.length));
    const tenths = new Array<number>(10).fill(0);
    for (const value of values) tenths[Math.floor(value * 10)] = (tenths[Math.floor(value * 10)] ?? 0) + 1;
    const chiSquare = tenths.reduce((sum, count) => sum + (count - 10_000) ** 2 / 10_000, 0);
    // This is the 99.9% quantile of the chi-squared distribution with 9 degrees of freedom.
    expect(chiSquare).toBeLessThan(27.88);
  });
});

describe("stratifiedSample", () => {
  it.each([1, 2, 37, 200])("samples each of %i strata exactly once per dimension", (samples) => {
    const points = latinHypercube(samples, 5, 42);
    for (let dimension = 0; dimension < 5; dimension++) {
      const strata = points.map((point) => Math.floor((point[dimension] ?? Number.NaN) * samples));
      expect([...strata].sort((a, b) => a - b)).toEqual(Array.from({ length: samples }, (_, index) => index));
    }
  });

  it("is deterministic per seed and has uncorrelated dimensions", () => {
    expect(latinHypercube(50, 3, 1)).toEqual(latinHypercube(50, 3, 1));
    expect(latinHypercube(50, 3, 1)).not.toEqual(latinHypercube(50, 3, 2));
    const points = latinHypercube(1000, 2, 3);
    // Each dimension is uniform on (0, 1), with mean 1/2 and variance 1/12.
    const correlation = (12 * sumBy(points, ([x = 0, y = 0]) => (x - 0.5) * (y - 0.5))) / points.length;
    expect(Math.abs(correlation)).toBeLessThan(4 / Math.sqrt(1000));
  });

  it("estimates the mean of a sum much more accurately than independent sampling", () => {
    const mean = latinHypercube(200, 4, 9)
      .map((point) => point.reduce((sum, x) => sum + x, 0))
      .reduce((sum, y) => sum + y / 200, 0);
    // Independent sampling has a standard error of sqrt(4 / 12 / 200) = 0.04.
    expect(Math.abs(mean - 2)).toBeLessThan(0.005);
  });
});

describe("triangularQuantile", () => {
  const cdf = (x: number): number => (x <= 3 ? (x - 1) ** 2 / (9 * 2) : 1 - (10 - x) ** 2 / (9 * 7));

  it("inverts the CDF", () => {
    for (const probability of [0, 0.01, 0.2, 2 / 9, 0.5, 0.95, 1]) {
      expect(cdf(triangularQuantile(1, 3, 10, probability))).toBeCloseTo(probability, 12);
    }
  });

  it("spans low to high, even if the mode is at an endpoint or the range is a single value", () => {
    expect([triangularQuantile(1, 1, 5, 0), triangularQuantile(1, 1, 5, 1)]).toEqual([1, 5]);
    expect([triangularQuantile(1, 5, 5, 0), triangularQuantile(1, 5, 5, 1)]).toEqual([1, 5]);
    expect(triangularQuantile(4, 4, 4, 0.3)).toBe(4);
  });

  it("has the mean (low + likely + high) / 3", () => {
    const steps = 100_000;
    let sum = 0;
    for (let step = 0; step < steps; step++) sum += triangularQuantile(1, 3, 10, (step + 0.5) / steps);
    expect(sum / steps).toBeCloseTo(14 / 3, 5);
  });
});

describe("sampleQuantile", () => {
  it("interpolates linearly between order statistics", () => {
    expect(sampleQuantile([4, 1, 3, 2], 0.5)).toBe(2.5);
    expect(sampleQuantile([4, 1, 3, 2], 0)).toBe(1);
    expect(sampleQuantile([4, 1, 3, 2], 1)).toBe(4);
    expect(sampleQuantile([7], 0.3)).toBe(7);
  });

  it("returns Infinity if the quantile falls on infinite values", () => {
    const sample = [1, 2, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY];
    expect(sampleQuantile(sample, 0.2)).toBeCloseTo(1.6, 12);
    expect(sampleQuantile(sample, 0.5)).toBe(Number.POSITIVE_INFINITY);
    expect(sampleQuantile(sample, 1)).toBe(Number.POSITIVE_INFINITY);
  });
});
