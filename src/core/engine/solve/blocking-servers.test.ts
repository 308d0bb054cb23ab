import { describe, expect, it } from "vitest";
import { delay, hold, ModelBuilder, sequence, work } from "#tests/support/engine/build-model.ts";
import { findMaxLoadWithinSlos } from "#tests/support/engine/max-load.ts";
import type { AnalysisModel } from "../model/analysis-model.ts";
import { erlangB } from "../queueing/erlang-formulas.ts";
import { computeSaturationLoads, findMaxLoad } from "./limits/saturation-loads.ts";
import { prepareModel } from "./prepare-model.ts";
import type { PreparedModel } from "./prepared-model.ts";
import { solveModel } from "./solve-model.ts";

function prepareOrThrow(model: AnalysisModel): PreparedModel {
  const result = prepareModel(model);
  if (!result.ok) throw new Error(`Unbounded call loop: ${result.problem.nodeIds.join(" ")}`);
  return result.value;
}

/**
 * Builds a worker pool that computes for `ownMs` and then blocks on a single-server database with exponential service
 * times.
 */
function workersOverDatabase(ratePerSecond: number, workers: number, ownMs: number, databaseMs: number): AnalysisModel {
  const builder = new ModelBuilder();
  const database = builder.server("store", { serviceMs: databaseMs });
  const pool = builder.station("api", { serviceMs: ownMs, servers: workers });
  builder.journey(ratePerSecond, builder.routine("api", hold(pool, delay(ownMs, 1), builder.call(database))));
  return builder.build();
}

/**
 * Returns the pool's expected throughput per ms (machine-repair model). The Erlang B formula at load `ownMs /
 * databaseMs` gives the probability that the database is idle.
 */
function throughputOfPool(workers: number, ownMs: number, databaseMs: number): number {
  return (1 - erlangB(workers, ownMs / databaseMs)) / databaseMs;
}

describe("servers that block during calls", () => {
  it("match a plain M/M/c station if they make no calls", () => {
    const builder = new ModelBuilder();
    const blocking = builder.station("held", { serviceMs: 10, servers: 4 });
    const plain = builder.station("plain", { serviceMs: 10, servers: 4 });
    builder.journey(300, builder.routine("held", hold(blocking, delay(10, 1))));
    builder.journey(300, builder.routine("plain", work(plain, 10), 1));
    const [first, second] = solveModel(prepareOrThrow(builder.build()), 1).journeys;
    expect(first?.distribution?.meanMs).toBeCloseTo(second?.distribution?.meanMs ?? 0, 9);
    expect(first?.breakdown[0]?.serviceMs).toBeCloseTo(10, 9);
  });

  it("are occupied for their own service time plus the callee's sojourn time", () => {
    const solution = solveModel(prepareOrThrow(workersOverDatabase(50, 4, 20, 10)), 1);
    const [database, pool] = solution.stations;
    const holdingMs = 20 + (database?.sojournDistribution?.meanMs ?? Number.NaN);
    // At most three requests are ahead at the database, so its latency is below the 20 ms of an unlimited queue.
    expect(holdingMs).toBeGreaterThan(36);
    expect(holdingMs).toBeLessThan(38);
    expect(pool?.meanServiceMs).toBeCloseTo(holdingMs, 9);
    expect(pool?.utilization).toBeCloseTo((0.05 * holdingMs) / 4, 9);
    expect(solution.journeys[0]?.distribution?.meanMs).toBeCloseTo(holdingMs + (pool?.meanWaitMs ?? Number.NaN), 9);
  });

  it("only split the M/M/1 queue between pool and database if they have no service time", () => {
    const { stations, journeys } = solveModel(prepareOrThrow(workersOverDatabase(80, 4, 0, 10)), 1);
    const [database, pool] = stations;
    // At utilization ρ, the probability of more than k requests in the system is ρ^(k + 1).
    expect(database?.meanQueueLength).toBeCloseTo(0.8 ** 2 + 0.8 ** 3 + 0.8 ** 4, 5);
    expect(pool?.meanQueueLength).toBeCloseTo(0.8 ** 5 / 0.2, 5);
    expect(journeys[0]?.distribution?.meanMs).toBeCloseTo(50, 4);
  });

  it("act as one M/G/1 queue, with no queueing at the database, if there is only one worker", () => {
    const [database, pool] = solveModel(prepareOrThrow(workersOverDatabase(20, 1, 20, 10)), 1).stations;
    expect(database?.meanWaitMs).toBe(0);
    expect(pool?.meanWaitMs).toBeCloseTo((0.02 * (900 + 400 + 100)) / (2 * (1 - 0.6)), 6);
  });

  it("leave the database an exact open queue if the pool is almost never exhausted", () => {
    for (const workers of [100, 1000]) {
      const [database] = solveModel(prepareOrThrow(workersOverDatabase(50, workers, 20, 10)), 1).stations;
      expect(database?.meanWaitMs).toBeCloseTo(10, 12);
      expect(database?.accuracy.kind).toBe("exact");
    }
  });

  it("weight different hold times by their request rates", () => {
    const builder = new ModelBuilder();
    const pool = builder.station("api", { serviceMs: 2 });
    builder.journey(150, builder.routine("api", hold(pool, delay(2, 1))));
    builder.journey(20, builder.routine("api", hold(pool, delay(10, 1)), 1));
    expect(findMaxLoad(prepareOrThrow(builder.build()))).toBeCloseTo(2, 9);
  });

  it("saturate and build a backlog behind a slow database that stays below 100% utilization", () => {
    const { stations, journeys, warnings } = solveModel(prepareOrThrow(workersOverDatabase(150, 8, 20, 10)), 1);
    const [database, pool] = stations;
    const expected = 1000 * throughputOfPool(8, 20, 10);
    expect(pool?.saturated).toBe(true);
    expect(pool?.utilization).toBe(1);
    expect(pool?.completedPerSecond).toBeCloseTo(expected, 4);
    expect(pool?.backlogGrowthPerSecond).toBeCloseTo(150 - expected, 4);
    expect(database?.saturated).toBe(false);
    expect(database?.arrivalsPerSecond).toBeCloseTo(expected, 4);
    expect(journeys[0]?.distribution).toBeNull();
    expect(journeys[0]?.completedPerSecond).toBeCloseTo(expected, 4);
    expect(pool?.offeredUtilization).toBeGreaterThan(1);
    expect(warnings).toEqual([]);
  });

  it("saturate together if two pools share a database", () => {
    const builder = new ModelBuilder();
    const database = builder.station("store", { serviceMs: 10 });
    const entries = [4, 12].map((workers, journey) => {
      const visit = builder.routine("store", work(database, 10), journey);
      const pool = builder.station(`api-${journey}`, { serviceMs: 5, servers: workers });
      return builder.routine(`api-${journey}`, hold(pool, delay(5, 1), builder.call(visit)), journey);
    });
    for (const entry of entries) builder.journey(100, entry);
    const { stations, warnings } = solveModel(prepareOrThrow(builder.build()), 1);
    expect(warnings).toEqual([]);
    const [databaseResult, small, large] = stations;
    expect(small?.saturated && large?.saturated).toBe(true);
    const x = (small?.completedPerSecond ?? 0) + (large?.completedPerSecond ?? 0);
    expect(databaseResult?.arrivalsPerSecond).toBeCloseTo(x, 6);
    // Requests block a worker equally long in both pools, so throughput is proportional to the worker count.
    expect((large?.completedPerSecond ?? 0) / (small?.completedPerSecond ?? 1)).toBeCloseTo(3, 4);
    // With all 16 workers busy, the database is never idle.
    expect(x).toBeCloseTo(100, 4);
    expect((x / 1000) * (15 + (databaseResult?.meanWaitMs ?? 0))).toBeCloseTo(16, 1);
  });

  it("converge to a fixed point if two pools block on each other", () => {
    const builder = new ModelBuilder();
    const [a, b] = [builder.station("a", { servers: 8 }), builder.station("b", { servers: 8 })];
    const innerB = builder.routine("b", hold(b, delay(10, 1)), 0);
    const outerA = builder.routine("a", hold(a, delay(10, 1), builder.call(innerB)), 0);
    const innerA = builder.routine("a", hold(a, delay(10, 1)), 1);
    const outerB = builder.routine("b", hold(b, delay(10, 1), builder.call(innerA)), 1);
    builder.journey(150, outerA);
    builder.journey(150, outerB);
    const preparedModel = prepareOrThrow(builder.build());
    const { stations, warnings } = solveModel(preparedModel, 1);
    expect(warnings).toEqual([]);
    const [first, second] = stations;
    expect(first?.meanWaitMs).toBeCloseTo(second?.meanWaitMs ?? Number.NaN, 9);
    // Half of the visits hold a server for 10 ms. The rest hold it for 20 ms plus the other station's queueing delay.
    expect(first?.meanServiceMs).toBeCloseTo(15 + (second?.meanWaitMs ?? Number.NaN) / 2, 8);
    expect(first?.meanWaitMs).toBeGreaterThan(0);
    // At twice the load, the pools wait on each other. The solver warns about deadlock and still conserves flow.
    const overload = solveModel(preparedModel, 2);
    expect(overload.warnings.join(" ")).toContain("can deadlock");
    for (const station of overload.stations) {
      const out = station.completedPerSecond + station.rejectedPerSecond + station.backlogGrowthPerSecond;
      expect(out).toBeCloseTo(station.arrivalsPerSecond, 6);
    }
  });

  it("reject requests beyond the pool's max queue length", () => {
    const builder = new ModelBuilder();
    const database = builder.server("store", { serviceMs: 10 });
    const pool = builder.station("api", { serviceMs: 5, servers: 4, queueLimit: 2 });
    builder.journey(150, builder.routine("api", hold(pool, delay(5, 1), builder.call(database))));
    const { stations, journeys, warnings } = solveModel(prepareOrThrow(builder.build()), 1);
    expect(warnings).toEqual([]);
    const api = stations[1];
    expect(api?.saturated).toBe(false);
    expect(stations[0]?.arrivalsPerSecond).toBeCloseTo(api?.completedPerSecond ?? Number.NaN, 6);
    expect((api?.completedPerSecond ?? 0) + (api?.rejectedPerSecond ?? 0)).toBeCloseTo(150, 6);
    expect(journeys[0]?.errorRate).toBeCloseTo((api?.rejectedPerSecond ?? 0) / 150, 6);
    expect(journeys[0]?.distribution).not.toBeNull();
  });
});

describe("saturation loads", () => {
  it("match the closed-network throughput of a blocking pool within 1e-9", () => {
    const [first, second] = computeSaturationLoads(prepareOrThrow(workersOverDatabase(1, 8, 20, 10)));
    const expected = 1000 * throughputOfPool(8, 20, 10);
    expect(first?.node).toBe(1);
    expect(Math.abs((first?.load ?? 0) / expected - 1)).toBeLessThan(1e-9);
    expect(second).toMatchObject({ node: 0, load: 100, edge: null });
  });

  it("follow the busiest queue if the load is uneven", () => {
    const builder = new ModelBuilder();
    const ring = builder.station("ring", { serviceMs: 10, queues: 2, dispatch: "hash", shares: [0.6, 0.4] });
    builder.journey(1, builder.routine("ring", work(ring, 10)));
    expect(findMaxLoad(prepareOrThrow(builder.build()))).toBeCloseTo(100 / 0.6, 9);
  });

  it("omit components that never saturate", () => {
    const builder = new ModelBuilder();
    builder.journey(1, builder.routine("client", delay(5)));
    expect(computeSaturationLoads(prepareOrThrow(builder.build()))).toEqual([]);
    expect(findMaxLoad(prepareOrThrow(builder.build()))).toBeNull();
  });

  it("within SLOs end at the load where the M/M/1 p99 latency reaches the SLO", () => {
    const withSlo = (ms: number) => {
      const builder = new ModelBuilder();
      const api = builder.server("api", { serviceMs: 10 });
      builder.journey(10, builder.routine("client", sequence(builder.call(api))), [{ percentile: 99, ms }]);
      return prepareOrThrow(builder.build());
    };
    // With service time S and utilization ρ, p99 latency is −ln(0.01) · S/(1 − ρ), which reaches 200 ms at ρ = 1 −
    // 0.2302585.
    const expected = (1 - (Math.log(100) * 10) / 200) / 0.1;
    expect(Math.abs((findMaxLoadWithinSlos(withSlo(200)) ?? 0) / expected - 1)).toBeLessThan(1.5e-4);
    expect(findMaxLoadWithinSlos(withSlo(40))).toBe(0);
    expect(findMaxLoadWithinSlos(prepareOrThrow(workersOverDatabase(1, 8, 20, 10)))).toBeNull();
  });
});
