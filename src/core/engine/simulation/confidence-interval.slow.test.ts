import { describe, expect, it } from "vitest";
import { randomStream } from "#tests/support/engine/random-stream.ts";
import { type Estimate, meanInterval, quantileInterval } from "./confidence-interval.ts";
import { QuantileSketch } from "./kernel/quantile-sketch.ts";

const covers = (estimate: Estimate, trueValue: number): boolean =>
  estimate.kind === "interval" && Math.abs(estimate.value - trueValue) <= estimate.halfWidth;

function exponentialSample(count: number, seed: number, replication: number): QuantileSketch {
  const stream = randomStream({ seed, replication, owner: "sample", purpose: "exponential" });
  const sketch = new QuantileSketch();
  for (let draw = 0; draw < count; draw++) sketch.add(stream.exponential());
  return sketch;
}

const replicationsOf = (count: number, seed: number): QuantileSketch[] =>
  Array.from({ length: 10 }, (_, replication) => exponentialSample(count, seed, replication));

describe("meanInterval", () => {
  it("uses Student's t distribution", () => {
    const estimate = meanInterval([9, 10, 11, 10]);
    // The sample variance is 2/3, and Student's t for 3 degrees of freedom is 3.18244630528371.
    expect(estimate).toMatchObject({ kind: "interval", value: 10, replications: 4 });
    if (estimate.kind === "interval") expect(estimate.halfWidth).toBeCloseTo(3.18244630528371 * Math.sqrt(1 / 6), 12);
  });

  it("covers the true mean at the nominal 95% rate", () => {
    let covered = 0;
    for (let seed = 0; seed < 1000; seed++) {
      const stream = randomStream({ seed, replication: 0, owner: "mean", purpose: "normal" });
      if (covers(meanInterval(Array.from({ length: 5 }, () => stream.normal())), 0)) covered++;
    }
    // About 950 of 1,000 intervals should contain the mean. Allow four standard deviations.
    expect(Math.abs(covered - 950)).toBeLessThan(28);
  });

  it("reports why there is too little data", () => {
    expect(meanInterval([3])).toEqual({ kind: "too-short", reason: "replications", has: 1, needs: 2 });
    expect(meanInterval([3, Number.NaN])).toEqual({ kind: "too-short", reason: "observations", has: 0, needs: 1 });
  });
});

describe("quantileInterval", () => {
  it("is centered on the pooled quantile", () => {
    const samples = replicationsOf(2000, 1);
    const pooled = new QuantileSketch();
    for (const sample of samples) pooled.merge(sample);
    expect(quantileInterval(samples, 0.9)).toMatchObject({ value: pooled.quantile(0.9), replications: 10 });
  });

  it.each([
    [0.5, 400],
    [0.99, 1000],
  ])("covers the true %f quantile with %i observations per replication", (probability, count) => {
    let covered = 0;
    const trueValue = -Math.log(1 - probability);
    for (let seed = 0; seed < 60; seed++) {
      if (covers(quantileInterval(replicationsOf(count, seed), probability), trueValue)) covered++;
    }
    expect(covered).toBeGreaterThanOrEqual(52);
  });

  it("covers the p99 of a queue whose slow requests come in clusters", () => {
    // Lindley's recursion for M/M/1 at 70% load, from its steady state. Latency is exponential with mean 1/(1 − ρ).
    const queueSample = (seed: number, replication: number): QuantileSketch => {
      const stream = randomStream({ seed, replication, owner: "sample", purpose: "queue" });
      const sketch = new QuantileSketch();
      let latency = stream.exponential() / 0.3;
      for (let request = 0; request < 1500; request++) {
        latency = Math.max(0, latency - stream.exponential() / 0.7) + stream.exponential();
        sketch.add(latency);
      }
      return sketch;
    };
    let covered = 0;
    for (let seed = 0; seed < 150; seed++) {
      const samples = Array.from({ length: 8 }, (_, replication) => queueSample(seed, replication));
      if (covers(quantileInterval(samples, 0.99), Math.log(100) / 0.3)) covered++;
    }
    // 142.5 of 150 intervals should contain the value. Allow three standard deviations.
    expect(covered).toBeGreaterThanOrEqual(135);
  });

  it("gives no interval if either tail has too few observations or data is missing", () => {
    const samples = replicationsOf(500, 2);
    expect(quantileInterval(samples, 0.9).kind).toBe("interval");
    expect(quantileInterval(samples, 0.99)).toEqual({
      kind: "too-short",
      reason: "tail-observations",
      has: 50,
      needs: 100,
    });
    expect(quantileInterval(samples, 0.01).kind).toBe("too-short");
    expect(quantileInterval(samples.slice(0, 1), 0.5)).toMatchObject({ reason: "replications" });
    expect(quantileInterval([...samples, new QuantileSketch()], 0.5)).toEqual(quantileInterval(samples, 0.5));
    expect(quantileInterval([new QuantileSketch()], 0.5)).toMatchObject({ reason: "observations" });
    expect(() => quantileInterval(samples, 1)).toThrow(RangeError);
  });
});
