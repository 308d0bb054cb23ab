import { describe, expect, it } from "vitest";
import { delay, hold, ModelBuilder, repeated, sequence, work } from "#tests/support/engine/build-model.ts";
import type { AnalysisModel } from "../model/analysis-model.ts";
import type { Solution } from "../model/solution.ts";
import { prepareModel } from "./prepare-model.ts";
import { solveModel } from "./solve-model.ts";

function solveOrThrow(model: AnalysisModel): Solution {
  const prepared = prepareModel(model);
  if (!prepared.ok) throw new Error("unbounded");
  return solveModel(prepared.value, 1);
}

describe("overloaded models on which fixed-point iteration oscillates", () => {
  it("complete a long series of calls in proportion to the saturated station's throughput", () => {
    const builder = new ModelBuilder();
    const cache = builder.station("cache", { serviceMs: 1, servers: 10 });
    const lookup = builder.call(builder.routine("cache", work(cache, 1)));
    const caller = builder.station("caller", { serviceMs: 1, servers: 100 });
    builder.journey(600, builder.routine("caller", sequence(work(caller, 1), repeated(30, lookup))));
    const solution = solveOrThrow(builder.build());
    // The cache serves 10,000 req/s in FIFO order. Each call succeeds with the probability x that solves 600·(x + x² +
    // … + x³⁰) = 10,000.
    let [low, high] = [0.5, 1];
    const servedWith = (x: number): number => (600 * x * (1 - x ** 30)) / (1 - x);
    for (let step = 0; step < 60; step++) {
      const middle = (low + high) / 2;
      if (servedWith(middle) < 10_000) low = middle;
      else high = middle;
    }
    expect(solution.warnings).toEqual([]);
    expect(solution.stations[0]?.completedPerSecond).toBeCloseTo(10_000, 3);
    expect(solution.journeys[0]?.completedPerSecond).toBeCloseTo(600 * low ** 30, 3);
    expect(solution.journeys[0]?.distribution).toBeNull();
  });

  it("give blocking callers the throughput that keeps all their workers busy", () => {
    const builder = new ModelBuilder();
    const disk = builder.station("disk", { serviceMs: 10 });
    const access = builder.call(builder.routine("disk", work(disk, 10)));
    const [first, second] = [5, 8].map((servers, index) => {
      const station = builder.station(`caller ${index}`, { serviceMs: 1, servers });
      builder.journey(200, builder.routine(`caller ${index}`, hold(station, delay(1), access)));
      return station;
    });
    const solution = solveOrThrow(builder.build());
    const stationAt = (station: number | undefined) => solution.stations[station ?? -1];
    expect(solution.warnings).toEqual([]);
    // Every disk request comes through one of the two pools and blocks a worker equally long, so throughput splits by
    // worker count, 5:8.
    const [firstRate, secondRate] = [
      stationAt(first)?.completedPerSecond ?? 0,
      stationAt(second)?.completedPerSecond ?? 0,
    ];
    expect(firstRate + secondRate).toBeCloseTo(stationAt(disk)?.arrivalsPerSecond ?? 0, 4);
    expect(firstRate / secondRate).toBeCloseTo(5 / 8, 5);
    expect(stationAt(disk)?.saturated).toBe(false);
    expect(stationAt(disk)?.utilization).toBeGreaterThan(0.9);
  });
});
