import { describe, expect, it } from "vitest";
import { seededRandom } from "#src/core/util/random.ts";
import { deserializeSketch, serializeSketch } from "../sketch-data.ts";
import { QuantileSketch } from "./quantile-sketch.ts";

const PROBABILITIES = [0.0001, 0.01, 0.25, 0.5, 0.9, 0.99, 0.999, 0.9999];

function sketchOf(values: Iterable<number>): QuantileSketch {
  const sketch = new QuantileSketch();
  for (const value of values) sketch.add(value);
  return sketch;
}

function summarize(sketch: QuantileSketch): number[] {
  return [sketch.count, sketch.minimum, sketch.maximum, ...PROBABILITIES.map((p) => sketch.quantile(p))];
}

describe("QuantileSketch", () => {
  const random = seededRandom(17);
  const samples: readonly (readonly [string, () => number])[] = [
    ["exponential", () => -Math.log(1 - random.next()) * 12],
    ["log-uniform over 14 decades", () => 10 ** (random.next() * 14 - 5.5)],
    ["Pareto with infinite variance", () => (1 - random.next()) ** (-1 / 1.2)],
    ["bimodal with distant peaks", () => (random.next() < 0.9 ? 1 + random.next() / 100 : 5e5)],
    ["small integers", () => 1 + random.below(20)],
  ];
  it.each(samples)("is within 0.5%% of the exact quantiles: %s", (_name, draw) => {
    const values = Float64Array.from({ length: 50_000 }, draw);
    const sketch = sketchOf(values);
    values.sort();
    for (const probability of PROBABILITIES) {
      const exact = values[Math.ceil(probability * values.length) - 1] ?? Number.NaN;
      expect(Math.abs(sketch.quantile(probability) / exact - 1)).toBeLessThan(0.005 + 1e-9);
    }
    expect(sketch.quantile(0)).toBe(values[0]);
    expect(sketch.quantile(1)).toBe(values.at(-1));
  });

  it("has a tight 0.5% error bound at any position in a bucket", () => {
    let maxError = 0;
    for (let value = 1e-6; value < 1e9; value *= 1.002_93) {
      const estimate = sketchOf([value * 0.5, value, value * 2]).quantile(0.5);
      maxError = Math.max(maxError, Math.abs(estimate / value - 1));
    }
    expect(maxError).toBeLessThan(0.005 + 1e-9);
    expect(maxError).toBeGreaterThan(0.0045);
  });

  it("handles an empty sketch and zero, tiny, huge, and invalid values", () => {
    const empty = new QuantileSketch();
    for (const statistic of [empty.mean, empty.minimum, empty.maximum, empty.quantile(0.5)]) {
      expect(statistic).toBeNaN();
    }
    const mixed = sketchOf([0, 0, 1e-9, 4, 1e12, 2e12]);
    expect(mixed.quantile(0.5)).toBe(0);
    expect(Math.abs(mixed.quantile(4 / 6) / 4 - 1)).toBeLessThan(0.005);
    expect(mixed.quantile(5 / 6)).toBe(2e12);
    expect([mixed.minimum, mixed.maximum]).toEqual([0, 2e12]);
    expect(sketchOf([1e-6, 1e-6]).quantile(0.5)).toBe(1e-6);
    for (const value of [-1e-300, Number.NaN, Number.POSITIVE_INFINITY]) {
      const sketch = new QuantileSketch();
      sketch.add(value);
      expect(() => sketch.mean).toThrow(RangeError);
    }
    expect(() => mixed.quantile(1.01)).toThrow(RangeError);
  });

  it("merges into the sketch of the union, in any order", () => {
    const chunks = Array.from({ length: 5 }, () => Float64Array.from({ length: 3000 }, () => 50 * random.next() ** 8));
    chunks[2]?.fill(0, 0, 500);
    const union = sketchOf(chunks.flatMap((chunk) => [...chunk]));
    for (const order of [chunks, chunks.toReversed()]) {
      const merged = new QuantileSketch();
      for (const chunk of order) merged.merge(sketchOf(chunk));
      merged.merge(new QuantileSketch());
      expect(summarize(merged)).toEqual(summarize(union));
      expect(merged.mean).toBe(union.mean);
    }
  });

  it("survives a serialization round trip", () => {
    const sketch = sketchOf([0, 1e-9, 3, 3.5, 700, 1e12, ...Array.from({ length: 500 }, () => 40 * random.next())]);
    const data = structuredClone(serializeSketch(sketch));
    const restored = deserializeSketch(data);
    expect(summarize(restored)).toEqual(summarize(sketch));
    expect(restored.mean).toBe(sketch.mean);
    expect([restored.minimum, restored.maximum, restored.count]).toEqual([0, 1e12, 506]);
    expect(data.counts.length).toBeLessThan(3500);
    const merged = new QuantileSketch();
    merged.merge(restored);
    expect(summarize(merged)).toEqual(summarize(sketch));
    expect(deserializeSketch(serializeSketch(new QuantileSketch())).quantile(0.5)).toBeNaN();
  });

  it("computes the exact mean of large values", () => {
    expect(sketchOf(Array.from({ length: 10_000 }, (_, index) => 1e8 + (index % 4) / 4)).mean).toBe(1e8 + 0.375);
  });
});
