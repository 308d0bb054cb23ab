import { expect, test } from "vitest";
import { quantiles } from "#src/core/engine/latency/quantile.ts";
import { erlangC } from "#src/core/engine/queueing/erlang-formulas.ts";
import { solveStation } from "#src/core/engine/queueing/solve-station.ts";
import { meanWaitOf, relativeError, solveUnitStation } from "./station-helpers.ts";

/** Each test checks the correct value for a case that system design simulators often get wrong. */

test.each([
  [0.7, 153.5],
  [0.8, 230.3],
  [0.9, 460.5],
  [0.95, 921],
])("M/M/1 has the p99 of an exponential sojourn time for 10 ms of service at ρ = %d", (rho, rounded) => {
  const { sojournDistribution } = solveUnitStation({ serviceTimeMs: 10, arrivalRatePerSecond: 100 * rho });
  if (sojournDistribution === null) throw new Error("Expected a sojourn time distribution");
  const [p99 = Number.NaN] = quantiles(sojournDistribution, [0.99]);
  expect(relativeError(p99, (-Math.log(0.01) * 10) / (1 - rho))).toBeLessThan(1e-9);
  expect(Math.abs(p99 - rounded)).toBeLessThan(0.1);
});

test("queueing delay depends on the service time variance (Pollaczek–Khinchine)", () => {
  for (const cv of [0, 0.3, 0.7, 1, 2, 5]) {
    const solution = solveUnitStation({ arrivalRatePerSecond: 0.9, serviceVariability: cv });
    expect(relativeError(meanWaitOf(solution), (0.9 * (1 + cv * cv)) / 0.2)).toBeLessThan(1e-12);
  }
  const steady = solveUnitStation({ serviceTimeMs: 10, arrivalRatePerSecond: 90, serviceVariability: 0.3 });
  expect((steady.meanWaitMs ?? 0) + 10).toBeCloseTo(59.05, 6);
});

test("doubling the instances doubles capacity and cuts queueing delay as M/M/c predicts", () => {
  const load = { arrivalRatePerSecond: 4.5, serviceTimeMs: 200, serviceVariability: 1, queueLimit: null } as const;
  const one = solveStation({ ...load, servers: 1, queues: 1, dispatch: "shared-queue" });
  const two = solveStation({ ...load, servers: 1, queues: 2, dispatch: "shared-queue" });
  expect(one.utilization).toBeCloseTo(0.9, 12);
  expect(two.utilization).toBeCloseTo(0.45, 12);
  expect(one.meanWaitMs).toBeCloseTo(1800, 8);
  expect(two.meanWaitMs).toBeCloseTo((200 * 0.45 ** 2) / (1 - 0.45 ** 2), 8);
  const overload = { ...load, arrivalRatePerSecond: 100, servers: 1, dispatch: "random" } as const;
  expect(solveStation({ ...overload, queues: 3 }).completedPerSecond).toBeCloseTo(15, 9);
  expect(solveStation({ ...overload, queues: 6 }).completedPerSecond).toBeCloseTo(30, 9);
});

test("mean latency is exact, not an average of percentiles", () => {
  const { sojournDistribution, meanWaitMs } = solveUnitStation({ serviceTimeMs: 5, arrivalRatePerSecond: 100 });
  expect(sojournDistribution?.meanMs).toBeCloseTo(10, 9);
  expect(meanWaitMs).toBeCloseTo(5, 9);
});

test("Erlang C is exact and numerically stable up to 10,000 servers", () => {
  for (const servers of [1, 2, 10, 199, 200, 201, 1000, 10_000]) {
    for (const rho of [0.5, 0.9, 0.99, 0.999]) {
      const offered = servers * rho;
      // Computes the expected probability of queueing (Erlang C) by the textbook Erlang B recursion.
      let blocking = 1;
      for (let k = 1; k <= servers; k += 1) blocking = (offered * blocking) / (k + offered * blocking);
      const expected = blocking / (1 - rho + rho * blocking);
      const actual = erlangC(servers, offered);
      expect(Math.abs(actual - expected)).toBeLessThanOrEqual(1e-9 * expected);
    }
  }
  expect(erlangC(10, 6)).toBeCloseTo(0.1012992, 7);
  expect(erlangC(3, 2)).toBeCloseTo(4 / 9, 14);
});
