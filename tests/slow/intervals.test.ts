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

/** Computes the intervals of client → first, with exponential service times and no network latency. */
function intervalsOf(
  { rate = {}, first = {} }: { rate?: object; first?: NodeOverrides },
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
    nodes: [{ id: "client", kind: "client" }, service("first", first)],
    edges: [{ id: "e1", source: "client", target: "first", settings: { networkMs: 0 } }],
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

describe("intervals from ranges", () => {
  it("for max throughput are proportional to the capacity's interval", () => {
    const result = intervalsOf({ first: { ranges: { capacityPerSecond: [60, 160] } } });
    const { interval, likely } = findMetric(result, "maxLoad");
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
  });

  it("have no upper end for latency if over 5% of the samples are overloaded", () => {
    const result = intervalsOf({ first: { ranges: { capacityPerSecond: [60, 160] } } });
    const { interval } = findMetric(result, "p99");
    // Overload needs a capacity of at most 80. On the triangular range 60 to 160, that has probability 20² / (100 ·
    // 40).
    expect(interval?.high).toBeNull();
    expect(interval?.low).toBeGreaterThan(0);
  });

  it("are the same on every run, and use integer samples for integer settings", () => {
    const overrides = { first: { settings: { instances: 2 }, ranges: { instances: [1, 5], variability: [0.5, 2] } } };
    const result = intervalsOf(overrides);
    expect(intervalsOf(overrides)).toEqual(result);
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
  it("has numeric or unbounded metrics and ordered intervals", async () => {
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
        const { figures = [] } = intervalReport(solvedStateOf(design, {}), 6) ?? {};
        expect(figures.length > 0).toBe(ranges > 0);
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
