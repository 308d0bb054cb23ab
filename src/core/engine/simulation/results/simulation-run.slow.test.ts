import { describe, expect, it } from "vitest";
import type { AnalysisModel, TimeDistribution } from "../../model/analysis-model.ts";
import type { SimulationPlan } from "../plan.ts";
import { InteractiveRun } from "./interactive-run.ts";
import { PooledRecords } from "./pooled-records.ts";
import { SimulationRun } from "./simulation-run.ts";

/** Builds a plan with random (Poisson) arrivals at one server pool. */
function stationPlan(
  ratePerSecond: number,
  servers: number,
  demand: TimeDistribution,
  overrides: Partial<SimulationPlan> = {},
): SimulationPlan {
  const model: AnalysisModel = {
    nodeIds: ["station"],
    edgeIds: [],
    journeyIds: ["visits"],
    stations: [
      {
        node: 0,
        edge: null,
        servers,
        queues: 1,
        dispatch: "shared-queue",
        queueFractions: null,
        queueLimit: null,
        nominalServiceMs: demand.meanMs,
        discipline: "first-come",
        patienceMs: null,
        scalability: null,
      },
    ],
    limiters: [],
    routines: [{ node: 0, edge: null, journey: 0, outcome: null, program: { op: "work", station: 0, demand } }],
    calls: [],
    journeys: [{ ratePerSecond, closed: null, routine: 0, latencyTargets: [] }],
  };
  return {
    model,
    behavior: {
      nodes: [
        {
          instances: 1,
          queueDiscipline: "first-come",
          shedAfterMs: null,
          detectionMs: 0,
          cache: null,
          autoscaling: null,
          failover: null,
          delivery: null,
        },
      ],
      edges: [],
      journeys: [{ arrivals: { type: "poisson" }, operation: "read" }],
    },
    load: 1,
    seed: 7,
    durationMs: 100_000,
    warmUpMs: "found",
    timeline: [],
    intervalMs: 1000,
    tracedRequests: 0,
    ...overrides,
  };
}

function resultOf(plan: SimulationPlan, replications: number, slice = 20_000) {
  const run = new SimulationRun(plan, replications);
  while (!run.advance(slice));
  return run.result;
}

const exponential: TimeDistribution = { meanMs: 10, variability: 1 };
const constant: TimeDistribution = { meanMs: 10, variability: 0 };

describe("SimulationRun", () => {
  // The expected queueing delays are from Erlang 1917 (exponential service times) and Pollaczek 1930 (constant ones).
  it.each([
    ["M/M/1 at 70%", 70, 1, exponential, 10 * (0.7 / 0.3)],
    ["M/D/1 at 70%", 70, 1, constant, (10 * (0.7 / 0.3)) / 2],
    ["M/M/2 at 70%", 140, 2, exponential, (10 * 0.7 ** 2) / (1 - 0.7 ** 2)],
  ])("estimates the mean wait of %s", (_, rate, servers, demand, waitMs) => {
    const pooled = new PooledRecords(resultOf(stationPlan(rate, servers, demand), 8).records);
    const { value, halfWidth95 } = pooled.mean((record) => pooled.node(0)(record).waitMs);
    // Allow twice the confidence interval, which a correct result exceeds once in thousands of runs. The seed is fixed.
    expect(Math.abs((value ?? 0) - waitMs)).toBeLessThan(2 * (halfWidth95 ?? 0));
    expect(halfWidth95).toBeLessThan(0.2 * waitMs);
    const busy = pooled.ratio(
      (record) => pooled.station(0)(record).busyIntegralMs,
      (record) => pooled.station(0)(record).serversIntegralMs,
    );
    expect(busy?.value).toBeCloseTo(0.7, 1);
    expect(Math.abs((busy?.value ?? 0) - 0.7)).toBeLessThan(2 * (busy?.halfWidth95 ?? 0));
  });

  it("estimates the percentiles of M/M/1", () => {
    // Latency is exponentially distributed with mean 1/(service rate − arrival rate) = 20 ms (Kleinrock 1975, 3.2).
    const pooled = new PooledRecords(resultOf(stationPlan(50, 1, exponential, { durationMs: 300_000 }), 8).records);
    const levels = [0.5, 0.9, 0.99];
    const percentiles = pooled.percentiles((record) => pooled.journey(0)(record).latencyMs, levels);
    for (const [index, level] of levels.entries()) {
      const { value, halfWidth95 } = percentiles[index] ?? { value: null, halfWidth95: null };
      const exact = -20 * Math.log(1 - level);
      expect(Math.abs((value ?? 0) - exact)).toBeLessThan(2 * (halfWidth95 ?? 0) + 0.005 * exact);
    }
  });

  it("has confidence intervals with the nominal coverage", () => {
    const waitMs = 10 * (0.7 / 0.3);
    let covered = 0;
    for (let seed = 1; seed <= 40; seed++) {
      const plan = stationPlan(70, 1, exponential, { seed, durationMs: 10_000 });
      const pooled = new PooledRecords(resultOf(plan, 8).records);
      const { value, halfWidth95 } = pooled.mean((record) => pooled.node(0)(record).waitMs);
      if (Math.abs((value ?? 0) - waitMs) <= (halfWidth95 ?? 0)) covered++;
    }
    // The chance that fewer than 34 of 40 intervals at 95% confidence cover the true value is about 1%.
    expect(covered).toBeGreaterThanOrEqual(34);
  });

  it("gives the same records for any slice size", () => {
    const plan = stationPlan(90, 1, exponential, { durationMs: 20_000 });
    const reference = resultOf(plan, 3);
    expect(resultOf(plan, 3, 137)).toEqual(reference);
  });

  it("gives different results for each seed and replication", () => {
    const plan = stationPlan(50, 1, exponential, { durationMs: 5000, warmUpMs: 100 });
    const { records } = resultOf(plan, 2);
    const other = resultOf({ ...plan, seed: 8 }, 2).records;
    const offered = [...records, ...other].map(({ journeys }) => journeys[0]?.latencyMs.sum);
    expect(new Set(offered).size).toBe(4);
  });

  it("reports progress that rises to 1, and estimates the total event count", () => {
    const run = new SimulationRun(stationPlan(80, 1, exponential, { durationMs: 10_000 }), 4);
    let last = 0;
    let expected = 0;
    while (!run.advance(500)) {
      const { done, expectedEvents } = run.progress;
      expect(done).toBeGreaterThanOrEqual(last);
      last = done;
      if (expected === 0) expected = expectedEvents;
    }
    expect(run.progress.done).toBe(1);
    // The tolerance is wide because the first estimate assumes that the warm-up ends at the first steady-state check.
    expect(Math.abs(expected / run.progress.events - 1)).toBeLessThan(1);
    expect(run.progress.timeMs).toBeGreaterThan(10_000);
    expect(() => new SimulationRun(stationPlan(1, 1, exponential), 1).result).toThrow(/hasn't finished/);
  });

  it("measures an overloaded station and reports that it never settled", () => {
    const { records, warmUp } = resultOf(stationPlan(150, 1, exponential, { durationMs: 20_000 }), 2);
    expect(warmUp).toEqual({ how: "not-settled", warmUpMs: 20_000 });
    const pooled = new PooledRecords(records);
    const journeyOf = pooled.journey(0);
    // Throughput is 100 req/s, and the backlog grows by 50 req/s.
    expect(pooled.perSecond((record) => journeyOf(record).completed).value).toBeCloseTo(100, -1);
    expect(
      pooled.perSecond((record) => journeyOf(record).inFlightAtEnd - journeyOf(record).inFlightAtStart).value,
    ).toBeCloseTo(50, -1);
  });
});

describe("InteractiveRun", () => {
  const plan = stationPlan(50, 1, exponential, { durationMs: 10_000 });

  it("advances in small steps and matches the first replication", () => {
    const run = new InteractiveRun({ ...plan, warmUpMs: 0 });
    for (let timeMs = 16; !run.isAtEnd; timeMs += 16) while (!run.advance(timeMs, 50));
    expect(run.timeMs).toBe(10_000);
    expect(run.result.records).toEqual(resultOf({ ...plan, warmUpMs: 0 }, 1).records);
  });

  it("measures from the configured warm-up, and can stop at any time", () => {
    const run = new InteractiveRun({ ...plan, warmUpMs: 2000 });
    while (!run.advance(1000, 1000));
    while (!run.advance(5000, 1000));
    const { warmUp, records } = run.result;
    expect(warmUp).toEqual({ how: "stated", warmUpMs: 2000 });
    expect(records[0]).toMatchObject({ warmUpMs: 2000, measuredMs: 3000 });
  });

  it("accepts an injected outage", () => {
    const run = new InteractiveRun(plan);
    while (!run.advance(3000, 1000));
    run.disturb({ type: "down", node: 0, instances: null, startMs: 0, endMs: 5000 });
    while (!run.advance(4000, 1000));
    const record = run.record();
    const failed = record.journeys[0]?.failed ?? 0;
    expect(failed).toBeGreaterThan(30);
    expect(record.eventLog.map(({ type }) => type)).toContain("down");
    while (!run.advance(10_000, 1000));
    const [after] = run.result.records;
    expect(after?.eventLog.map(({ type }) => type)).toContain("up");
    // The outage lasts 2 s at 50 req/s.
    expect(after?.journeys[0]?.failed).toBeGreaterThan(70);
    expect(after?.journeys[0]?.failed).toBeLessThan(130);
  });
});
