import { describe, expect, test } from "vitest";
import { meanWaitMMc } from "./erlang-formulas.ts";
import { solveStation } from "./solve-station.ts";
import { optimalConcurrency, relativeCapacity, sustainedServers } from "./universal-scalability.ts";

/**
 * Coefficients fitted to the SPEC SDM91 benchmark (Gunther 2007, chapter 5). Table rows are [generators, scripts/hour].
 */
const sdm91 = { contention: 0.0277285, coherency: 0.0001044 };

test.each([
  [1, 64.9],
  [18, 995.9],
  [36, 1652.4],
  [72, 1853.2],
  [108, 1828.9],
  [144, 1775.0],
  [216, 1702.2],
])("relativeCapacity fits the SPEC SDM91 throughput at %d generators", (load, measured) => {
  const throughput = 89.9952 * relativeCapacity(sdm91, load);
  // The fitted scalability curve misses each measurement by about 10%, and the first by more.
  expect(Math.abs(throughput / measured - 1)).toBeLessThan(load === 1 ? 0.4 : 0.13);
});

test("optimalConcurrency is 96.5 for SPEC SDM91", () => {
  expect(optimalConcurrency(sdm91)).toBeCloseTo(96.5, 1);
  expect(optimalConcurrency({ contention: 0.1, coherency: 0 })).toBe(Number.POSITIVE_INFINITY);
  const best = relativeCapacity(sdm91, 96.5);
  expect(relativeCapacity(sdm91, 90)).toBeLessThan(best);
  expect(relativeCapacity(sdm91, 103)).toBeLessThan(best);
});

test("relativeCapacity reduces to Amdahl's law, with limit 1/α, if there is no coherency cost", () => {
  expect(relativeCapacity({ contention: 0.1, coherency: 0 }, 1e9)).toBeCloseTo(10, 6);
  expect(relativeCapacity({ contention: 1, coherency: 0 }, 64)).toBe(1);
});

const baseStation = {
  serviceTimeMs: 1000,
  serviceVariability: 1,
  servers: 8,
  queues: 1,
  dispatch: "shared-queue",
  queueLimit: null,
} as const;
const scalability = { contention: 0.08, coherency: 0.01 };

describe("a station under the Universal Scalability Law", () => {
  test("matches the birth–death chain", () => {
    const capacity = relativeCapacity(scalability, 8);
    const arrivals = 0.9 * capacity;
    const weights = [1];
    for (let n = 1; n < 4000; n += 1)
      weights.push(((weights[n - 1] ?? 0) * arrivals) / relativeCapacity(scalability, Math.min(n, 8)));
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    const mean = (valueAt: (n: number) => number): number =>
      weights.reduce((sum, weight, n) => sum + weight * valueAt(n), 0) / total;
    const solution = solveStation({ ...baseStation, arrivalRatePerSecond: arrivals, scalability });
    expect(solution.meanQueueLength).toBeCloseTo(
      mean((n) => Math.max(0, n - 8)),
      9,
    );
    expect(solution.utilization).toBeCloseTo(mean((n) => Math.min(n, 8)) / 8, 9);
    expect(solution.waitProbability).toBeCloseTo(
      mean((n) => (n >= 8 ? 1 : 0)),
      9,
    );
    expect(solution.serviceStretch).toBeCloseTo(mean((n) => Math.min(n, 8)) / arrivals, 9);
    expect((solution.sojournDistribution?.meanMs ?? 0) / 1000).toBeCloseTo(mean((n) => n) / arrivals, 6);
  });

  test("reduces to M/M/c if both coefficients are 0", () => {
    const none = { contention: 0, coherency: 0 };
    const solution = solveStation({ ...baseStation, arrivalRatePerSecond: 7, scalability: none });
    expect((solution.meanWaitMs ?? 0) / 1000).toBeCloseTo(meanWaitMMc(8, 7), 9);
    expect(solution.serviceStretch).toBeCloseTo(1, 9);
  });

  test("saturates above its capacity, with throughput equal to the capacity", () => {
    const capacity = sustainedServers({ servers: 8, queues: 1, scalability });
    const solution = solveStation({ ...baseStation, arrivalRatePerSecond: capacity * 1.1, scalability });
    expect(solution).toMatchObject({ saturated: true, utilization: 1 });
    expect(solution.completedPerSecond).toBeCloseTo(capacity, 12);
    expect(solution.offeredUtilization).toBeCloseTo(1.1, 12);
    const limited = solveStation({ ...baseStation, arrivalRatePerSecond: 50, queueLimit: 100, scalability });
    expect(limited.completedPerSecond).toBeCloseTo(capacity, 6);
    expect(limited.saturated).toBe(false);
  });

  test("doesn't overflow with 1,000 or more servers", () => {
    for (const servers of [1000, 100_000]) {
      for (const load of [1e-9, 0.5, 0.999]) {
        const lowContention = { contention: 1e-5, coherency: 1e-12 };
        const arrivals = load * relativeCapacity(lowContention, servers);
        const solution = solveStation({
          ...baseStation,
          servers,
          arrivalRatePerSecond: arrivals,
          scalability: lowContention,
        });
        expect(solution.utilization).toSatisfy((u: number) => u > 0 && u <= 1);
        expect(solution.meanWaitMs).toSatisfy((ms: number) => ms >= 0);
      }
    }
  });
});
