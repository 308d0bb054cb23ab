import { describe, expect, it } from "vitest";
import { QuantileSketch } from "../kernel/quantile-sketch.ts";
import type { ReplicationRecord, SketchData } from "../replication-record.ts";
import { serializeSketch } from "../sketch-data.ts";
import { PooledRecords } from "./pooled-records.ts";
import { assertConserved } from "./run-result.ts";

function sketchOf(values: Iterable<number>): SketchData {
  const sketch = new QuantileSketch();
  for (const value of values) sketch.add(value);
  return serializeSketch(sketch);
}

/** Builds a 10 s replication in which one journey completed a request for each latency in `times`. */
function replication(times: readonly number[], failed = 0): ReplicationRecord {
  const station = {
    arrivals: times.length,
    started: times.length,
    departures: times.length,
    serversIntegralMs: 20_000,
  };
  return {
    replication: 0,
    warmUpMs: 0,
    measuredMs: 10_000,
    events: 1,
    journeys: [
      {
        offered: times.length + failed,
        completed: times.length,
        failed,
        failedByCause: [failed, 0],
        inFlightAtStart: 0,
        inFlightAtEnd: 0,
        latencyMs: sketchOf(times),
      },
    ],
    nodes: [],
    stations: [{ ...station, waitingIntegralMs: 500, busyIntegralMs: 5000, waitedMs: 500, occupiedMs: 5000 }],
    edges: [],
    limiters: [],
    breakers: [],
    series: {
      intervalMs: 1000,
      intervals: 0,
      journeys: [],
      stations: [],
      nodes: [],
      edgeAttempts: [],
      edgeRetries: [],
      hitRatios: [],
    },
    traces: [],
    eventLog: [],
  };
}

const ramp = (count: number, step: number): readonly number[] =>
  Array.from({ length: count }, (_, index) => (index + 1) * step);

describe("PooledRecords", () => {
  const pooled = new PooledRecords([
    replication(ramp(100, 1), 25),
    replication(ramp(140, 1), 10),
    replication(ramp(120, 1), 5),
  ]);
  const journeyOf = pooled.journey(0);

  it("gives rates a Student's t interval across replications", () => {
    // The rates 10, 14, and 12 req/s have mean 12 and standard deviation 2. For two degrees of freedom, t = 4.3027
    // (Fisher and Yates 1938).
    const { value, halfWidth95 } = pooled.perSecond((record) => journeyOf(record).completed);
    expect(value).toBeCloseTo(12, 12);
    expect(halfWidth95).toBeCloseTo((4.302_652_73 * 2) / Math.sqrt(3), 7);
  });

  it("computes a ratio as the ratio of the sums", () => {
    const ratio = pooled.ratio(
      (record) => journeyOf(record).failed,
      (record) => journeyOf(record).offered,
    );
    expect(ratio?.value).toBeCloseTo(40 / 400, 12);
    const squares = (25 - 12.5) ** 2 + (10 - 15) ** 2 + (5 - 12.5) ** 2;
    expect(ratio?.halfWidth95).toBeCloseTo((4.302_652_73 * Math.sqrt(squares / 6)) / (400 / 3), 7);
    expect(
      pooled.ratio(
        () => 0,
        () => 0,
      ),
    ).toBeNull();
  });

  it("weights the mean latency of each replication by its requests", () => {
    const mean = pooled.mean((record) => journeyOf(record).latencyMs);
    expect(mean.value).toBeCloseTo((100 * 50.5 + 140 * 70.5 + 120 * 60.5) / 360, 9);
    expect(pooled.observations((record) => journeyOf(record).latencyMs)).toBe(360);
  });

  it("omits a percentile with too few observations and reports how many it needs", () => {
    const [p50, p99] = pooled.percentiles((record) => journeyOf(record).latencyMs, [0.5, 0.99]);
    // No run has 100 observations beyond its median, but together they have 180.
    expect(Math.abs((p50?.value ?? 0) - 60)).toBeLessThan(0.3);
    expect(p99).toEqual({
      value: null,
      halfWidth95: null,
      reason: "The runs are too short for this percentile, which needs 100 slower samples and has 3.",
    });
    const long = new PooledRecords([replication(ramp(2000, 1)), replication(ramp(2200, 1))]);
    const [median] = long.percentiles((record) => long.journey(0)(record).latencyMs, [0.5]);
    expect(median?.value).toBeGreaterThan(1040);
    expect(median?.value).toBeLessThan(1060);
    expect(median?.halfWidth95).toBeGreaterThan(100);
  });

  it("never reports a percentile interval narrower than the sketch's error", () => {
    const identical = new PooledRecords([replication(ramp(2000, 1)), replication(ramp(2000, 1))]);
    const [median] = identical.percentiles((record) => identical.journey(0)(record).latencyMs, [0.5]);
    expect(median?.halfWidth95).toBeCloseTo(0.005 * (median?.value ?? 0), 9);
    expect(Math.abs((median?.value ?? 0) - 1000)).toBeLessThan(5);
  });

  it("gives no interval for one replication, and no value if no replication has observations", () => {
    const single = new PooledRecords([replication(ramp(2000, 1))]);
    const times = (record: ReplicationRecord): SketchData => single.journey(0)(record).latencyMs;
    expect(single.mean(times)).toEqual({
      value: 1000.5,
      halfWidth95: null,
      reason: "A confidence interval requires at least 2 runs, but there is only 1.",
    });
    expect(single.percentiles(times, [0.5])[0]).toMatchObject({
      halfWidth95: null,
      reason: expect.stringMatching(/2 runs/),
    });
    expect(single.perSecond((record) => single.journey(0)(record).offered)).toEqual({ value: 200, halfWidth95: null });
    for (const records of [[replication([])], [replication([]), replication([])]]) {
      const empty = new PooledRecords(records);
      const measured = empty.mean((record) => empty.journey(0)(record).latencyMs);
      expect(measured).toEqual({
        value: null,
        halfWidth95: null,
        reason: "No run had any observations.",
      });
    }
    expect(() => new PooledRecords([])).toThrow();
    expect(() => single.node(3)(replication([]))).toThrow(/node 3 doesn't exist/);
  });
});

describe("assertConserved", () => {
  const valid = replication([1, 2]);
  const [journey] = valid.journeys;
  const [station] = valid.stations;

  it("accepts a valid record", () => {
    expect(() => assertConserved(valid)).not.toThrow();
    // A difference as small as rounding error passes the conservation check.
    expect(() =>
      assertConserved({ ...valid, stations: station === undefined ? [] : [{ ...station, waitedMs: 500 + 1e-8 }] }),
    ).not.toThrow();
  });

  it.each([
    ["a lost request", { ...valid, journeys: [{ ...journey, offered: 3 }] }, /0 were in flight and 3 arrived/],
    ["a failure without a cause", { ...valid, journeys: [{ ...journey, failed: 1, completed: 1 }] }, /1 failed, but 0/],
    [
      "a missing latency",
      { ...valid, journeys: [{ ...journey, latencyMs: sketchOf([1]) }] },
      /1 latencies were recorded/,
    ],
    [
      "a queue length that doesn't match the recorded waits",
      { ...valid, stations: [{ ...station, waitingIntegralMs: 501 }] },
      /total time is 5501 ms/,
    ],
    [
      "busy time that doesn't match the recorded service",
      { ...valid, stations: [{ ...station, occupiedMs: 4000 }] },
      /total time is/,
    ],
    [
      "NaN in the Little's law check",
      { ...valid, stations: [{ ...station, occupiedMs: Number.NaN }] },
      /total time is/,
    ],
  ])("rejects %s", (_, broken, message) => {
    expect(() => assertConserved(broken as ReplicationRecord)).toThrow(message);
  });
});
