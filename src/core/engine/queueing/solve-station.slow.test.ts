import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { bySize } from "#tests/support/sample-size.ts";
import { quantiles } from "../latency/quantile.ts";
import { type StationLoad, type StationSolution, solveStation } from "./solve-station.ts";

const DISPATCHES = ["shared-queue", "random", "round-robin", "least-connections", "power-of-two", "hash"] as const;

const anyLoad: fc.Arbitrary<StationLoad> = fc.record({
  arrivalRatePerSecond: fc.oneof(fc.constant(0), fc.double({ min: 1e-6, max: 1e7, noNaN: true })),
  serviceTimeMs: fc.oneof(fc.constant(0), fc.double({ min: 1e-6, max: 1e5, noNaN: true })),
  serviceVariability: fc.oneof(fc.constantFrom(0, 1, 2), fc.double({ min: 0, max: 12, noNaN: true })),
  arrivalScv: fc.oneof(fc.constant(1), fc.double({ min: 0, max: 20, noNaN: true })),
  servers: fc.oneof(fc.integer({ min: 1, max: 8 }), fc.integer({ min: 1, max: 10_000 })),
  queues: fc.oneof(fc.integer({ min: 1, max: 8 }), fc.integer({ min: 1, max: 1000 })),
  dispatch: fc.constantFrom(...DISPATCHES),
  queueLimit: fc.oneof(fc.constant(null), fc.integer({ min: 0, max: 20 }), fc.integer({ min: 0, max: 1_000_000 })),
});

/** Returns the same station at the given utilization. Random rates almost never give a utilization near 1. */
function atUtilization(load: StationLoad, utilization: number): StationLoad {
  const serviceTimeMs = load.serviceTimeMs === 0 ? 1 : load.serviceTimeMs;
  const servers = load.servers * load.queues;
  return { ...load, serviceTimeMs, arrivalRatePerSecond: (utilization * servers * 1000) / serviceTimeMs };
}

function metricsOf(solution: StationSolution): readonly number[] {
  const { waitDistribution, sojournDistribution } = solution;
  return [
    solution.offeredUtilization,
    solution.utilization,
    solution.waitProbability,
    solution.rejectedFraction,
    solution.acceptedPerSecond,
    solution.completedPerSecond,
    solution.backlogGrowthPerSecond,
    solution.meanWaitMs ?? 0,
    solution.meanQueueLength ?? 0,
    waitDistribution?.meanMs ?? 0,
    waitDistribution?.varianceMs2 ?? 0,
    sojournDistribution?.meanMs ?? 0,
    sojournDistribution?.varianceMs2 ?? 0,
  ];
}

function expectConsistent(load: StationLoad, solution: StationSolution): void {
  for (const metric of metricsOf(solution)) expect(metric).toSatisfy((n: number) => Number.isFinite(n) && n >= 0);
  for (const fraction of [solution.utilization, solution.waitProbability, solution.rejectedFraction]) {
    expect(fraction).toBeLessThanOrEqual(1);
  }
  const { saturated, meanWaitMs, meanQueueLength, waitDistribution, sojournDistribution } = solution;
  expect(
    [meanWaitMs, meanQueueLength, waitDistribution, sojournDistribution].every(
      (value) => (value === null) === saturated,
    ),
  ).toBe(true);
  const rateTolerance = 1e-9 * Math.max(1e-300, load.arrivalRatePerSecond);
  const rejected = load.arrivalRatePerSecond * solution.rejectedFraction;
  expect(Math.abs(load.arrivalRatePerSecond - rejected - solution.acceptedPerSecond)).toBeLessThanOrEqual(
    rateTolerance,
  );
  const completedOrQueued = solution.completedPerSecond + solution.backlogGrowthPerSecond;
  expect(Math.abs(solution.acceptedPerSecond - completedOrQueued)).toBeLessThanOrEqual(rateTolerance);
  if (meanWaitMs === null || waitDistribution === null || sojournDistribution === null) return;
  const waitTolerance = 1e-7 * meanWaitMs + 1e-13 * load.serviceTimeMs;
  expect(Math.abs(waitDistribution.meanMs - meanWaitMs)).toBeLessThanOrEqual(waitTolerance);
  const sojourn = meanWaitMs + load.serviceTimeMs;
  expect(Math.abs(sojournDistribution.meanMs - sojourn)).toBeLessThanOrEqual(1e-7 * sojourn);
  expect(meanQueueLength).toBeCloseTo((solution.acceptedPerSecond * meanWaitMs) / 1000, 6);
}

describe("solveStation returns finite, consistent metrics", () => {
  test("for any valid load", async () => {
    await fc.assert(
      fc.property(anyLoad, (load) => expectConsistent(load, solveStation(load))),
      { numRuns: bySize({ small: 100, full: 400 }) },
    );
  });

  test("near saturation", async () => {
    const nearSaturation = fc.oneof(
      fc.constant(1),
      fc.double({ min: 0.5, max: 1.5, noNaN: true }),
      fc.constantFrom(1 - 1e-9, 1 + 1e-9),
    );
    await fc.assert(
      fc.property(anyLoad, nearSaturation, (load, utilization) => {
        const station = atUtilization(load, utilization);
        expectConsistent(station, solveStation(station));
      }),
      { numRuns: bySize({ small: 100, full: 400 }) },
    );
  });

  test("if the load is uneven across queues", async () => {
    const anyWeights = fc.array(fc.integer({ min: 0, max: 20 }), { minLength: 2, maxLength: 12 });
    await fc.assert(
      fc.property(
        anyLoad,
        anyWeights,
        fc.double({ min: 0.01, max: 1.2, noNaN: true }),
        (load, weights, utilization) => {
          const fractions = weights.map((weight, k) => (k === 0 ? weight + 1 : weight));
          const station = atUtilization(
            { ...load, queues: fractions.length, dispatch: "hash", shares: fractions },
            utilization,
          );
          expectConsistent(station, solveStation(station));
        },
      ),
      { numRuns: bySize({ small: 100, full: 400 }) },
    );
  });
});

const anyUtilization = fc.double({ min: 0.01, max: 1.5, noNaN: true });

test("utilization, rejection rate, and mean queueing delay never decrease with load", async () => {
  await fc.assert(
    fc.property(anyLoad, anyUtilization, anyUtilization, (base, one, other) => {
      const load = { ...base, serviceVariability: Math.min(6, base.serviceVariability) };
      const low = solveStation(atUtilization(load, Math.min(one, other)));
      const high = solveStation(atUtilization(load, Math.max(one, other)));
      const slack = 1 + 1e-6;
      expect(low.utilization).toBeLessThanOrEqual(high.utilization * slack + 1e-12);
      expect(low.rejectedFraction).toBeLessThanOrEqual(high.rejectedFraction * slack + 1e-12);
      if (high.saturated) return;
      expect(low.saturated).toBe(false);
      const service = load.serviceTimeMs === 0 ? 1 : load.serviceTimeMs;
      expect(low.meanWaitMs ?? 0).toBeLessThanOrEqual((high.meanWaitMs ?? 0) * slack + 1e-9 * service);
    }),
    { numRuns: bySize({ small: 100, full: 400 }) },
  );
});

test("adding a server or a queue never increases the queueing delay of a stable, unbounded station", async () => {
  await fc.assert(
    fc.property(anyLoad, anyUtilization, fc.boolean(), (load, utilization, byServers) => {
      // Use Poisson arrivals, because splitting evenly spaced arrivals over more queues makes them burstier.
      const before = atUtilization({ ...load, arrivalScv: 1, queueLimit: null }, utilization);
      const increase = byServers ? { servers: before.servers + 1 } : { queues: before.queues + 1 };
      const original = solveStation(before);
      const after = solveStation({ ...before, ...increase });
      if (original.saturated) return;
      expect(after.saturated).toBe(false);
      expect(after.meanWaitMs ?? 0).toBeLessThanOrEqual(
        (original.meanWaitMs ?? 0) * (1 + 1e-6) + 1e-5 * before.serviceTimeMs,
      );
    }),
    { numRuns: bySize({ small: 100, full: 400 }) },
  );
});

test("sojourn and wait percentiles are finite and ascending", async () => {
  await fc.assert(
    fc.property(anyLoad, fc.double({ min: 0.05, max: 1.3, noNaN: true }), (load, utilization) => {
      const { sojournDistribution, waitDistribution } = solveStation(atUtilization(load, utilization));
      for (const distribution of [sojournDistribution, waitDistribution]) {
        if (distribution === null) continue;
        const percentiles = quantiles(distribution, [0.5, 0.9, 0.99]);
        for (const [k, value] of percentiles.entries()) {
          expect(Number.isFinite(value)).toBe(true);
          expect(value).toBeGreaterThanOrEqual(k === 0 ? 0 : (percentiles[k - 1] ?? 0));
        }
      }
    }),
    { numRuns: bySize({ small: 100, full: 400 }) },
  );
});

describe("solveStation in limiting cases", () => {
  const load: StationLoad = {
    arrivalRatePerSecond: 1,
    serviceTimeMs: 1000,
    serviceVariability: 1,
    servers: 1,
    queues: 1,
    dispatch: "shared-queue",
    queueLimit: null,
  };

  test("has no queueing delay if the station is idle or its service time is 0", () => {
    const idle = solveStation({ ...load, arrivalRatePerSecond: 0 });
    expect(idle).toMatchObject({ utilization: 0, meanWaitMs: 0, saturated: false, rejectedFraction: 0 });
    expect(idle.sojournDistribution?.meanMs).toBe(1000);
    expect(solveStation({ ...load, serviceTimeMs: 0 })).toMatchObject({ completedPerSecond: 1, meanWaitMs: 0 });
  });

  test("reports null waits, throughput at capacity, and a growing backlog if the station is saturated", () => {
    expect(solveStation({ ...load, arrivalRatePerSecond: 3, servers: 2 })).toMatchObject({
      saturated: true,
      offeredUtilization: 1.5,
      utilization: 1,
      completedPerSecond: 2,
      backlogGrowthPerSecond: 1,
      meanWaitMs: null,
      waitDistribution: null,
      sojournDistribution: null,
    });
  });

  test.each([...DISPATCHES])("treats a very long queue as unbounded under %s dispatch", (dispatch) => {
    for (const serviceVariability of [0, 0.5, 1, 2]) {
      const base = { ...load, dispatch, servers: 2, queues: 3, arrivalRatePerSecond: 4.5, serviceVariability };
      const unbounded = solveStation(base);
      const limited = solveStation({ ...base, queueLimit: 1_000_000 });
      expect((limited.meanWaitMs ?? 0) / (unbounded.meanWaitMs ?? 1)).toBeCloseTo(1, 3);
      expect(limited.rejectedFraction).toBeLessThan(1e-12);
    }
  });

  test.each([...DISPATCHES])("ignores %s dispatch if there is only one queue", (dispatch) => {
    const station = { ...load, servers: 3, arrivalRatePerSecond: 2.4 };
    expect(solveStation({ ...station, dispatch }).meanWaitMs).toBe(solveStation(station).meanWaitMs);
  });

  test("ranks dispatch policies by queueing delay, from shared queue to random", () => {
    const waitUnder = (dispatch: StationLoad["dispatch"]): number =>
      solveStation({ ...load, queues: 10, arrivalRatePerSecond: 9, dispatch }).meanWaitMs ?? Number.NaN;
    const waits = (["shared-queue", "least-connections", "power-of-two", "round-robin", "random"] as const).map(
      waitUnder,
    );
    expect(waits).toEqual(waits.toSorted((a, b) => a - b));
    expect(waits[0]).toBeCloseTo(668.732, 2);
    expect(waits[4]).toBeCloseTo(9000, 6);
  });

  test("treats uneven hash dispatch as independent queues, and saturates the hottest one first", () => {
    const shares = [0.5, 0.25, 0.25];
    const hashed = { ...load, queues: 3, dispatch: "hash", shares } as const;
    const solution = solveStation({ ...hashed, arrivalRatePerSecond: 1.6 });
    const expected = 0.5 * (0.8 / 0.2) + 0.5 * (0.4 / 0.6);
    expect(solution.meanWaitMs).toBeCloseTo(1000 * expected, 6);
    expect(solution.exactness.kind).toBe("exact");
    const hot = solveStation({ ...hashed, arrivalRatePerSecond: 2.4 });
    expect(hot).toMatchObject({ saturated: true, meanWaitMs: null });
    expect(hot.completedPerSecond).toBeCloseTo(1 + 1.2, 9);
  });

  test("throws a RangeError for out-of-range inputs", () => {
    for (const invalid of [
      { arrivalRatePerSecond: -1 },
      { serviceTimeMs: Number.NaN },
      { servers: 0 },
      { queues: 1.5 },
      { queueLimit: -1 },
      { shares: [1, 2] },
    ]) {
      expect(() => solveStation({ ...load, ...invalid })).toThrow(RangeError);
    }
  });
});
