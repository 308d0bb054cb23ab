import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { type IntervalReport, intervalReport } from "#src/analysis/uncertainty/interval-report.ts";
import { triangularQuantile } from "#src/analysis/uncertainty/sampling.ts";
import { solvedStateOf } from "#src/api/solved-state.ts";
import { setRange } from "#src/core/design/commands/setting-commands.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { randomDesign } from "../models/random-designs.ts";
import { bySize } from "../support/sample-size.ts";

interface NodeOverrides {
  readonly settings?: object;
  readonly ranges?: object;
}

/** Computes the intervals of client → first → second, with exponential service times and no network latency. */
function intervalsOf(
  { rate = {}, first = {}, second }: { rate?: object; first?: NodeOverrides; second?: NodeOverrides },
  samples?: number,
): IntervalReport {
  const defaults = { concurrency: 1, capacityPerSecond: 100, latencyMs: 10, variability: 1 };
  const service = (id: string, { settings, ...rest }: NodeOverrides) => ({
    id,
    kind: "service",
    settings: { ...defaults, ...settings },
    ...rest,
  });
  const file = JSON.stringify({
    format: "plimsoll",
    version: 1,
    journeys: [{ id: "j", source: "client", ratePerSecond: 80, ...rate }],
    nodes: [{ id: "client", kind: "client" }, service("first", first), ...(second ? [service("second", second)] : [])],
    edges: [
      { id: "e1", source: "client", target: "first", settings: { networkMs: 0 } },
      ...(second ? [{ id: "e2", source: "first", target: "second", settings: { networkMs: 0 } }] : []),
    ],
  });
  const read = readDesignFile(file, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  const outcome = intervalReport(solvedStateOf(read.value, {}), samples);
  if (outcome === null) throw new Error("No intervals");
  return outcome;
}

function findMetric(result: IntervalReport, name: string) {
  const match = result.figures.find(({ figure: metric }) => metric.figure === name);
  if (match === undefined) throw new Error(`No metric ${name}`);
  return { ...match, interval: match };
}

/** Returns the metric's % change per 1% change in each setting (elasticity), keyed by "id setting". */
function elasticities(result: IntervalReport, name: string): Readonly<Record<string, number | null>> {
  return Object.fromEntries(
    findMetric(result, name).influences.map(({ assumption, elasticity }) => {
      const { id, setting } = result.assumptions[assumption] ?? { id: "", setting: "" };
      return [`${id} ${setting}`, elasticity];
    }),
  );
}

describe("elasticities of an M/M/1 queue in a design file", () => {
  it("match theory for the mean and percentiles: ρ/(1−ρ) for the rate and −1/(1−ρ) for the capacity", () => {
    for (const rho of [0.5, 0.8, 0.9]) {
      const result = intervalsOf(
        {
          rate: { ratePerSecond: 100 * rho, ranges: { ratePerSecond: [40, 95] } },
          first: { ranges: { capacityPerSecond: [99, 101] } },
        },
        2,
      );
      for (const name of ["mean", "p99"]) {
        const values = elasticities(result, name);
        expect(Math.abs((values["j ratePerSecond"] ?? 0) / (rho / (1 - rho)) - 1)).toBeLessThan(1e-6);
        expect(Math.abs((values["first capacityPerSecond"] ?? 0) / (-1 / (1 - rho)) - 1)).toBeLessThan(1e-6);
      }
      const load = elasticities(result, "maxLoad");
      expect(load["j ratePerSecond"]).toBeCloseTo(-1, 7);
      expect(load["first capacityPerSecond"]).toBeCloseTo(1, 7);
    }
  });

  it("hold a configured latency constant if the capacity varies", () => {
    // The configured 20 ms is 10 ms of service plus 10 ms of delay. More capacity keeps that total, so only queueing
    // shrinks.
    const result = intervalsOf(
      { rate: { ratePerSecond: 50 }, first: { settings: { latencyMs: 20 }, ranges: { capacityPerSecond: [99, 101] } } },
      2,
    );
    const wait = (capacity: number) => 1000 / (capacity - 50) - 1000 / capacity;
    const slope = (Math.log(20 + wait(100.01)) - Math.log(20 + wait(99.99))) / (Math.log(100.01) - Math.log(99.99));
    expect(elasticities(result, "mean")["first capacityPerSecond"]).toBeCloseTo(slope, 5);
  });
});

describe("intervals from ranges", () => {
  it("for max throughput are proportional to the capacity's interval", () => {
    const result = intervalsOf({ first: { ranges: { capacityPerSecond: [60, 160] } } });
    const { interval, likely, influences } = findMetric(result, "maxLoad");
    expect(likely).toBeCloseTo(100 / 80, 12);
    for (const [value, probability] of [
      [interval?.low, 0.05],
      [interval?.high, 0.95],
    ] as const) {
      // Sampling takes one value from each of 200 equally likely slices, so a quantile is off by at most two slices
      // (0.01).
      const between = [-0.01, 0.01].map((offset) => triangularQuantile(60, 100, 160, probability + offset) / 80);
      expect(value).toBeGreaterThan(between[0] ?? Number.NaN);
      expect(value).toBeLessThan(between[1] ?? Number.NaN);
    }
    expect(influences).toHaveLength(1);
    expect(influences[0]?.rankCorrelation).toBeCloseTo(1, 12);
    expect(influences[0]?.atLow).toBeCloseTo(0.75, 12);
    expect(influences[0]?.atHigh).toBeCloseTo(2, 12);
  });

  it("report the probability that latency is unbounded", () => {
    const result = intervalsOf({ first: { ranges: { capacityPerSecond: [60, 160] } } });
    const { interval, influences } = findMetric(result, "p99");
    // Overload needs a capacity of at most 80. On the triangular range 60 to 160, that has probability 20² / (100 ·
    // 40).
    expect(interval?.unboundedShare).toBeCloseTo(0.1, 2);
    expect(interval?.high).toBeNull();
    expect(interval?.low).toBeGreaterThan(0);
    expect(influences[0]?.atLow).toBeNull();
    expect(influences[0]?.rankCorrelation).toBeCloseTo(-1, 2);
  });

  it("list the possible bottlenecks with their probabilities", () => {
    const ranges = { capacityPerSecond: [80, 120] };
    const even = intervalsOf({ first: { ranges }, second: { ranges } }, 300);
    expect(even.breaksFirst.map(({ share }) => share).reduce((sum, share) => sum + share, 0)).toBeCloseTo(1, 12);
    for (const { share } of even.breaksFirst) expect(Math.abs(share - 0.5)).toBeLessThan(0.08);
    const uneven = intervalsOf({
      first: { ranges },
      second: { settings: { capacityPerSecond: 400, latencyMs: 2.5 } },
    });
    expect(uneven.breaksFirst).toEqual([{ node: "first", share: 1 }]);
  });

  it("rank inputs by swing, and omit inputs that have no effect", () => {
    const result = intervalsOf({
      rate: { ratePerSecond: 50, ranges: { ratePerSecond: [45, 55] } },
      first: { ranges: { capacityPerSecond: [70, 130], mtbfHours: [1000, 9000] } },
      second: { settings: { capacityPerSecond: 1000, latencyMs: 1 }, ranges: { capacityPerSecond: [900, 1100] } },
    });
    const order = findMetric(result, "mean").influences.map(({ assumption }) => result.assumptions[assumption]?.id);
    expect(order).toEqual(["first", "j", "second"]);
    expect(
      findMetric(result, "availability").influences.map(({ assumption }) => result.assumptions[assumption]?.setting),
    ).toEqual(["mtbfHours"]);
    const [widest] = findMetric(result, "mean").influences;
    expect(widest?.rankCorrelation).toBeLessThan(-0.9);
  });

  it("are the same on every run, and use integer samples for integer settings", () => {
    const overrides = { first: { settings: { instances: 2 }, ranges: { instances: [1, 5], variability: [0.5, 2] } } };
    const result = intervalsOf(overrides);
    expect(intervalsOf(overrides)).toEqual(result);
    expect(result.unusableSamples).toBe(0);
    const { interval } = findMetric(result, "maxLoad");
    // Each instance has a capacity of 100 req/s, and the load is 80 req/s.
    expect([1.25, 2.5, 3.75, 5, 6.25]).toContain(Number(interval?.low?.toPrecision(12)));
  });

  it("narrow when the ranges do", () => {
    const width = (capacity: readonly number[]): number => {
      const { interval } = findMetric(
        intervalsOf({ rate: { ratePerSecond: 40 }, first: { ranges: { capacityPerSecond: capacity } } }, 20),
        "p99",
      );
      return (interval?.high ?? 0) - (interval?.low ?? 0);
    };
    expect(width([95, 105])).toBeLessThan(width([80, 120]));
    expect(width([100, 100])).toBe(0);
  });
});

describe("a random design with ranges", () => {
  it("has numeric or unbounded metrics, ordered intervals, and no invalid samples", async () => {
    await fc.assert(
      fc.property(randomDesign, ({ file, constructs }) => {
        // Skip designs with blocking I/O. They're slow to solve and add no coverage here.
        if (constructs.includes("style:holding")) return;
        const read = readDesignFile(file, kindDirectory);
        if (!read.ok) return;
        let design = read.value;
        let ranges = 0;
        for (const { id, kind, settings } of design.nodes.values()) {
          const capacity = kindDirectory.numberOf(kind, settings ?? {}, "capacityPerSecond");
          if (typeof capacity !== "number") continue;
          const range = [capacity / 2, capacity * 3] as const;
          const outcome = setRange(design, { of: "nodes", id, key: "capacityPerSecond", range, kinds: kindDirectory });
          if (!outcome.ok) continue;
          design = outcome.value;
          ranges += 1;
        }
        if (!prepareAnalysis(design, catalog).ok) return;
        const { samples = 0, unusableSamples = 0, figures = [] } = intervalReport(solvedStateOf(design, {}), 6) ?? {};
        // A design without ranges has no samples.
        expect([samples, unusableSamples]).toEqual([ranges === 0 ? 0 : 6, 0]);
        for (const { likely, ...interval } of figures) {
          for (const value of [likely, interval?.low, interval?.high]) {
            expect(value == null || value >= 0).toBe(true);
          }
          expect(interval?.low ?? Number.NEGATIVE_INFINITY).toBeLessThanOrEqual(
            interval?.high ?? Number.POSITIVE_INFINITY,
          );
        }
      }),
      { seed: 20261122, numRuns: bySize({ small: 5, full: 15 }) },
    );
  }, 120_000);
});
