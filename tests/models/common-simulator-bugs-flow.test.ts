import { describe, expect, it } from "vitest";
import { quantiles } from "#src/core/engine/latency/quantile.ts";
import type { AnalysisModel } from "#src/core/engine/model/analysis-model.ts";
import { findMaxLoad } from "#src/core/engine/solve/limits/saturation-loads.ts";
import { prepareModel } from "#src/core/engine/solve/prepare-model.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import { delay, ModelBuilder, parallel, sequence, work } from "#tests/support/engine/build-model.ts";

function prepare(model: AnalysisModel): PreparedModel {
  const result = prepareModel(model);
  if (!result.ok) throw new Error(`Unbounded call loop: ${result.problem.nodeIds.join(" ")}`);
  return result.value;
}

const probabilities = [0.5, 0.9, 0.95, 0.99, 0.999];

function cacheAside(ratePerSecond: number, hitRatio: number, storePerSecond: number): AnalysisModel {
  const builder = new ModelBuilder();
  const store = builder.server("store", { serviceMs: 1000 / storePerSecond });
  const cache = builder.station("cache", { serviceMs: 0.001 });
  const hit = builder.routine("cache", work(cache, 0.001), 0, "hit");
  const miss = builder.routine("cache", work(cache, 0.001), 0, "miss");
  const api = builder.routine("api", {
    op: "lookup",
    hitRatio,
    callOnHit: builder.callIndex(hit),
    callOnMiss: builder.callIndex(miss),
    hit: sequence(),
    miss: builder.call(store),
  });
  builder.journey(ratePerSecond, builder.routine("client", builder.call(api)));
  return builder.build();
}

describe("common simulator bugs: flow model", () => {
  it("loads all three dependencies if a service calls each one on every request", () => {
    const builder = new ModelBuilder();
    const targets = ["cache", "store", "payments"].map((node) => builder.server(node, { serviceMs: 1 }));
    const api = builder.routine("api", sequence(...targets.map((target) => builder.call(target))));
    builder.journey(200, api);
    const solution = solveModel(prepare(builder.build()), 1);
    expect(solution.stations.map(({ arrivalsPerSecond }) => arrivalsPerSecond)).toEqual([200, 200, 200]);
    expect(solution.journeys[0]?.distribution?.meanMs).toBeCloseTo(3 / 0.8, 9);
  });

  it("never completes more than the offered load, and conserves flow at every node", () => {
    for (const load of [0.5, 0.99, 1.01, 2, 10]) {
      const solution = solveModel(prepare(cacheAside(8500, 0.2, 5000)), load);
      const [journey] = solution.journeys;
      expect(journey?.completedPerSecond).toBeLessThanOrEqual((journey?.offeredPerSecond ?? 0) * (1 + 1e-12));
      for (const station of solution.stations) {
        const out = station.completedPerSecond + station.rejectedPerSecond + station.backlogGrowthPerSecond;
        expect(Math.abs(out - station.arrivalsPerSecond)).toBeLessThan(1e-6);
      }
    }
  });

  it("reports increasing percentiles, and no steady state for a saturated node", () => {
    const ready = prepare(cacheAside(1000, 0.5, 600));
    const latency = solveModel(ready, 1).journeys[0]?.distribution;
    if (latency === null || latency === undefined) throw new Error("Expected a latency distribution");
    const values = quantiles(latency, probabilities);
    for (let index = 1; index < values.length; index++) {
      expect(values[index]).toBeGreaterThan(values[index - 1] ?? Number.NaN);
    }
    const overloaded = solveModel(ready, 1.3);
    expect(overloaded.stations[0]?.saturated).toBe(true);
    expect(overloaded.stations[0]?.meanWaitMs).toBeNull();
    expect(overloaded.journeys[0]?.distribution).toBeNull();
    expect(overloaded.journeys[0]?.paths.map(({ distribution: path }) => path === null)).toEqual([false, true]);
  });

  it("allows 50,000 req/s with a 10,000 req/s database and an 80% hit ratio", () => {
    const ready = prepare(cacheAside(1000, 0.8, 10_000));
    expect((findMaxLoad(ready) ?? 0) * 1000).toBeCloseTo(50_000, 6);
  });

  it("sends misses to the database, but no hits", () => {
    const solution = solveModel(prepare(cacheAside(1000, 0.8, 10_000)), 1);
    expect(solution.stations[0]?.arrivalsPerSecond).toBeCloseTo(200, 9);
    expect(solution.stations[1]?.arrivalsPerSecond).toBeCloseTo(1000, 9);
  });

  it("derives percentiles from the latency distribution at each load", () => {
    const builder = new ModelBuilder();
    const api = builder.server("api", { serviceMs: 10 });
    builder.journey(100, builder.routine("client", builder.call(api, { networkMs: 3 })));
    const ready = prepare(builder.build());
    for (const load of [0.2, 0.5, 0.9]) {
      const latency = solveModel(ready, load).journeys[0]?.distribution;
      if (latency === null || latency === undefined) throw new Error("Expected a latency distribution");
      quantiles(latency, probabilities).forEach((value, index) => {
        const expected = 3 - (Math.log(1 - (probabilities[index] ?? 0)) * 10) / (1 - load);
        expect(Math.abs(value / expected - 1)).toBeLessThan(1e-6);
      });
    }
  });

  it("counts only visited, synchronous calls toward latency, and only the slowest parallel branch", () => {
    const builder = new ModelBuilder();
    const unvisited = builder.station("unvisited", { serviceMs: 1000 });
    builder.routine("unvisited", work(unvisited, 1000));
    const left = builder.routine("left", delay(20));
    const right = builder.routine("right", delay(30));
    const message = builder.routine("message", delay(500));
    const api = builder.routine(
      "api",
      sequence(builder.send(message), parallel(null, builder.call(left), builder.call(right))),
    );
    builder.journey(10, builder.routine("client", builder.call(api, { networkMs: 1 })));
    const solution = solveModel(prepare(builder.build()), 1);
    expect(solution.journeys[0]?.distribution?.meanMs).toBeCloseTo(31, 6);
    const latency = solution.journeys[0]?.distribution;
    if (latency === null || latency === undefined) throw new Error("Expected a latency distribution");
    for (const value of quantiles(latency, probabilities)) expect(value).toBeCloseTo(31, 6);
    expect(solution.stations[0]?.arrivalsPerSecond).toBe(0);
    const visited = solution.journeys[0]?.breakdown.map(({ node }) => node) ?? [];
    expect(visited.length).toBe(4);
  });
});
