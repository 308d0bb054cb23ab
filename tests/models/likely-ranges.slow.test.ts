import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { enterSetting } from "#src/analysis/assumptions/enter-setting.ts";
import { sizedFor } from "#src/analysis/compile/sizing-load.ts";
import { maxThroughputOf } from "#src/analysis/metrics/headline-metrics.ts";
import { describeLoadInRange } from "#src/analysis/metrics/text/likely-text.ts";
import { likelyRanges } from "#src/analysis/uncertainty/likely-ranges.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type { LikelyRange } from "#src/core/results/likely-ranges.ts";
import type { SolverReport } from "#src/core/results/solver-report.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { realisticDesigns } from "../support/realistic/realistic-designs.ts";
import { sketchFrom } from "../support/sketches.ts";
import { solve } from "../support/solved-state.ts";

const rangesOf = (...args: Parameters<typeof solve>) => likelyRanges(solve(...args));

/** Builds a chain of M/M/1 queues that serve 100 req/s, with every input set. */
function chain(journey: object, ...services: readonly Record<string, object>[]): Design {
  const exact = {
    concurrency: 1,
    capacityPerSecond: 100,
    latencyMs: 10,
    variability: 1,
    mtbfHours: 1000,
    mttrMinutes: 60,
  };
  const nodes = services.map((node, index) => ({
    id: `n${index + 1}`,
    kind: "service",
    monthlyCost: 70,
    ...node,
    settings: { ...exact, ...node.settings },
  }));
  const file = {
    format: "plimsoll",
    version: 1,
    journeys: [{ id: "j", source: "n0", ratePerSecond: 20, ...journey }],
    nodes: [{ id: "n0", kind: "client" }, ...nodes],
    edges: nodes.map(({ id }, index) => ({
      id: `e${index}`,
      source: `n${index}`,
      target: id,
      settings: { networkMs: 0 },
    })),
  };
  const read = readDesignFile(JSON.stringify(file), kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

/** With one input, a percentile is off by at most one of 1,000 strata, which is under 0.5% of these values. */
function expectRange(range: LikelyRange | null, expected: readonly number[], tolerance = 0.005) {
  for (const [end, value] of expected.entries())
    expect(Math.abs(Number(range?.[end]) / value - 1), `${range} against ${expected}`).toBeLessThan(tolerance);
}

const ranged = { ranges: { capacityPerSecond: [60, 140] } };
const capacityAt = (p: number) => (p < 0.5 ? 60 + 40 * Math.sqrt(2 * p) : 140 - 40 * Math.sqrt(2 - 2 * p));
const p99Of = (sparePerSecond: number) => (1000 * Math.log(100)) / sparePerSecond;

test("a design with every input set has exact results", () => {
  const { maxPerSecond, p99Ms, availability, monthlyCost, inputs } = rangesOf(chain({}, {}));
  expectRange(maxPerSecond, [100, 100], 1e-4);
  expectRange(p99Ms, [p99Of(80), p99Of(80)], 1e-4);
  expectRange(availability, [1000 / 1001, 1000 / 1001], 1e-9);
  expect([monthlyCost, inputs]).toEqual([[70, 70], []]);
});

describe("one uncertain input", () => {
  test("a capacity gives the percentiles of μ and of ln(100) / (μ − λ)", () => {
    const { maxPerSecond, p99Ms, overloadChance } = rangesOf(chain({}, ranged));
    expectRange(maxPerSecond, [0.1, 0.9].map(capacityAt));
    expectRange(
      p99Ms,
      [0.9, 0.1].map((p) => p99Of(capacityAt(p) - 20)),
    );
    expect(overloadChance).toBe(0);
  });

  test.each([
    [80, 0.125],
    [120, 0.875],
  ])("at %i req/s, the chance of overload is %d, and p99 covers the other samples", (rate, chance) => {
    const { p99Ms, overloadChance } = rangesOf(chain({ ratePerSecond: rate }, ranged));
    expect(overloadChance).toBeCloseTo(chance, 2);
    // Near saturation, p99 is inversely proportional to the rank, and half a stratum is 4% of rank 12.5.
    expectRange(
      p99Ms,
      [0.9, 0.1].map((p) => p99Of(capacityAt(chance + p * (1 - chance)) - rate)),
      0.04,
    );
  });

  test("a latency SLO limits throughput to μ − ln(100) / SLO", () => {
    const { maxPerSecond } = rangesOf(chain({ latencyTargets: [{ percentile: 99, ms: 200 }] }, ranged));
    expectRange(
      maxPerSecond,
      [0.1, 0.9].map((p) => capacityAt(p) - p99Of(200)),
    );
  });

  test("a rate changes latency, but not max throughput", () => {
    const { maxPerSecond, p99Ms } = rangesOf(chain({ ratePerSecond: 50, ranges: { ratePerSecond: [30, 70] } }, {}));
    expectRange(maxPerSecond, [100, 100]);
    expectRange(
      p99Ms,
      [0.1, 0.9].map((p) => p99Of(100 - capacityAt(p) / 2)),
    );
  });

  test("a time between failures gives the percentiles of MTTR / (MTBF + MTTR)", () => {
    const [low = 0, high = 0] = rangesOf(chain({}, { ranges: { mtbfHours: [600, 1400] } })).availability ?? [];
    expectRange(
      [1 - low, 1 - high],
      [0.1, 0.9].map((p) => 1 / (10 * capacityAt(p) + 1)),
    );
  });

  test("the range widens to include a central value at its bound", () => {
    const { maxPerSecond } = rangesOf(chain({}, { ranges: { capacityPerSecond: [100, 200] } }));
    expectRange(maxPerSecond, [100, 200 - 100 * Math.sqrt(0.1)]);
  });
});

// A decile of 1,000 samples has a standard error of 0.054 standard deviations. Each tolerance is three of those.
describe("two uncertain inputs", () => {
  test("the lower of two capacities has the distribution 1 − (1 − F)²", () => {
    const expected = [0.1, 0.9].map((p) => capacityAt(1 - Math.sqrt(1 - p)));
    expectRange(rangesOf(chain({}, ranged, ranged)).maxPerSecond, expected, 0.03);
  });

  test("μ − λ is a sum of four uniform variables", () => {
    const design = chain(
      { ratePerSecond: 40, ranges: { ratePerSecond: [20, 60] } },
      { ranges: { capacityPerSecond: [80, 120] } },
    );
    // The 10th percentile of the Irwin–Hall distribution solves x⁴ − 4(x − 1)⁴ = 2.4.
    const offset = 20 * (2 - 1.2466);
    expectRange(rangesOf(design).p99Ms, [60 + offset, 60 - offset].map(p99Of), 0.04);
  });
});

describe("defaults", () => {
  const throughputOf = (text: string) => rangesOf(sketchFrom(text)).maxPerSecond;

  test("application code is less certain than Redis", () => {
    expectRange(throughputOf("users 1k/s -> api x1 (4 vCPU)"), [500, 5000]);
    expectRange(throughputOf("users 10k/s -> redis x1 (2 vCPU)"), [56_000, 176_000]);
  });

  test("components that share a default vary together", () => {
    const { maxPerSecond, inputs } = rangesOf(sketchFrom("users 1k/s -> api x1 (4 vCPU) -> orders api x1 (4 vCPU)"));
    expectRange(maxPerSecond, [500, 5000]);
    expect(inputs[0]).toMatchObject({ id: "api", setting: "capacityPerSecond", sharedWith: ["orders-api"] });
  });

  test("the range without scaling keeps auto-sized counts, also in a scenario", () => {
    const design = sketchFrom("users 14k/s -> api");
    expectRange(rangesOf(design).maxPerSecond, [5000, 50_000]);
    expectRange(rangesOf(design, 0.1, [{ type: "slow", target: "api", amount: 2 }]).maxPerSecond, [2500, 25_000]);
  });

  test("a hit ratio varies the load behind its cache", () => {
    // Odds of 4 become 1.6 and 10.
    const text = "users reads 100/s -> api x50 -> redis, postgres x1 (100 rps each)";
    expectRange(throughputOf(text), [260, 1100]);
  });

  test("a faster CPU doesn't lift a disk limit", () => {
    const state = solve(sketchFrom("producers writes 100/s -> kafka x3: 1 MB messages"));
    const { maxPerSecond } = likelyRanges(state);
    const disk = state.report.nodes
      .flatMap(({ resources = [] }) => resources)
      .find(({ resource }) => resource === "disk");
    expect(maxPerSecond?.[1]).toBeLessThan((1.001 * 100) / Number(disk?.utilization));
  });

  test("the solver's own error widens an approximate latency", () => {
    const state = solve(chain({ ratePerSecond: 70 }, { settings: { variability: 2 } }, {}));
    const { exactness, latencyMs } = state.report.journeys[0] ?? {};
    const factor = (1 + 0.0125 * Number(exactness?.typicalErrorPercent)) ** 1.2816;
    expect(factor).toBeGreaterThan(1.02);
    expectRange(
      likelyRanges(state).p99Ms,
      [1 / factor, factor].map((each) => each * Number(latencyMs?.p99)),
    );
  });

  test("a calibrated value has the error of its fit", () => {
    const measurements = [-0.2, 0.2].map((error) => ({ ratePerSecond: 100 * Math.exp(error), overloaded: true }));
    const calibrated = { capacityPerSecond: 100, latencyMs: 10, concurrency: 1 };
    const { maxPerSecond, inputs } = rangesOf(chain({}, { calibrated, measurements }));
    expectRange(
      maxPerSecond,
      [-1.2816, 1.2816].map((score) => 100 * Math.exp(0.2 * score)),
    );
    expect(inputs[0]?.basis).toBe("calibrated");
    const other = { settings: { capacityPerSecond: 1000, latencyMs: 20 }, ranges: { latencyMs: [15, 25] } };
    const ranked = rangesOf(chain({}, { calibrated, measurements }, other)).inputs.map(({ basis }) => basis);
    expect([...new Set(ranked)]).toEqual(["range", "calibrated"]);
  });
});

const reports = new WeakMap<Design, SolverReport>();

/** Enters a value as the editor does. */
function withSetting(design: Design, id: string, key: string, value: number): Design {
  const { nodes } = reports.getOrInsertComputed(design, () => solve(design).report);
  const edited = enterSetting(design, { id, key, value, work: itemById(nodes, id)?.work });
  if (!edited.ok) throw new Error(edited.problem.message);
  return edited.value;
}

function fileAt(path: string): Design {
  const read = readDesignFile(readFileSync(path, "utf8"), kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

describe("auto-sized counts", () => {
  const sketch = (rate: number, api = "api") =>
    sketchFrom(`users reads ${rate}/s -> ${api} -> postgres (20000 rps each)`);

  test("an uncertain capacity widens the cost instead of max throughput", () => {
    const state = solve(sketch(12_000));
    const [auto, fixed] = [likelyRanges(state), rangesOf(sketch(12_000, "api x9"))];
    const limit = Number(maxThroughputOf(state.report));
    expectRange(auto.maxThroughputPerSecond, [limit, limit], 0.2);
    expect([auto.overloadChance, describeLoadInRange(state.report, auto)]).toEqual([0, ""]);
    expect(auto.inputs[0]).toMatchObject({ id: "api", setting: "capacityPerSecond", metric: "monthlyCost" });
    expect(Number(auto.monthlyCost?.[1])).toBeGreaterThan(2 * Number(fixed.monthlyCost?.[1]));
    expect(fixed.overloadChance).toBeGreaterThan(0.3);
    expect(auto.maxPerSecond).toEqual(fixed.maxThroughputPerSecond);
  });

  test.each([
    ["a data store", "users reads 1k/s -> api -> postgres", [0.37, 2.8]],
    ["a data store on an assumed machine", "users writes 80/s -> api -> postgres", [0.37, 2.8]],
    ["a data store behind blocking workers", "users writes 300/s -> api -> sqs -> worker -> postgres", [0.37, 2.8]],
    ["a consumer with one instance per partition", "users writes 500/s -> kafka (3 partitions) -> worker", [0.33, 3]],
  ])("max throughput has the range of %s", (_, text, multiples) => {
    const limit = Number(maxThroughputOf(solve(sketchFrom(text)).report));
    const expected = multiples.map((multiple) => multiple * limit);
    expectRange(rangesOf(sketchFrom(text)).maxThroughputPerSecond, expected, 0.05);
  });

  test("a latency SLO limits each sample with the counts for that limit", () => {
    const design = sketchFrom(
      "users reads 500/s p99 < 250ms -> api (500 rps each, 10 ms) -> postgres (8000 rps each, 20 ms)",
    );
    const nodes = new Map(design.nodes);
    const store = [...nodes.values()].at(-1);
    if (store === undefined) throw new Error("The sketch has no components");
    nodes.set(store.id, { ...store, ranges: { capacityPerSecond: [4800, 11_200] } });
    const ends = [0.1, 0.9].map((p) => solve(withSetting(design, store.id, "capacityPerSecond", 80 * capacityAt(p))));
    expect(ends.map(({ report }) => report.withScaling?.loadLimit?.cause)).toEqual(["latency", "latency"]);
    const expected = ends.map(({ report }) => Number(maxThroughputOf(report)));
    expectRange(rangesOf({ ...design, nodes }).maxThroughputPerSecond, expected, 0.05);
  });

  test("the slider gives the ranges of a typed rate", () => {
    const [slid, typed] = [rangesOf(sizedFor(sketch(1000), 12), 12), rangesOf(sketch(12_000))];
    for (const metric of ["maxThroughputPerSecond", "maxPerSecond", "monthlyCost", "p99Ms"] as const)
      expectRange(slid[metric], typed[metric] ?? [0]);
  });

  test("entering either end of an input gives results in or near the ranges", () => {
    const design = fileAt("tests/support/io/export-inputs/billing-31-final.plimsoll.json");
    const likely = rangesOf(design);
    const capacities = likely.inputs.filter(({ setting }) => setting === "capacityPerSecond");
    expect(capacities.map(({ id }) => id)).toEqual(expect.arrayContaining(["auth-service", "api-gateway"]));
    const lowest = withSetting(
      withSetting(design, "auth-service", "capacityPerSecond", 370),
      "ingest-api",
      "capacityPerSecond",
      500,
    );
    const entered = capacities.flatMap(({ id, setting, range }) =>
      range.map((end) => withSetting(design, id, setting, end)),
    );
    for (const { report } of [lowest, ...entered].map((each) => solve(each))) {
      const journey = itemById(report.journeys, likely.journeys[0]?.id ?? "");
      const isOverloaded = report.verdict.overloaded;
      // Each end is a 10th or 90th percentile, like those of the ranges, so only sampling noise separates them.
      for (const [value, range] of [
        [report.cost.monthlyTotal, likely.monthlyCost],
        [maxThroughputOf(report), likely.maxThroughputPerSecond],
        ...(isOverloaded ? [] : [[journey?.latencyMs.p99, likely.p99Ms] as const]),
      ] as const) {
        expect(value).toBeGreaterThan(0.9 * Number(range?.[0]));
        expect(value).toBeLessThan(1.1 * Number(range?.[1]));
      }
      if (isOverloaded) expect(likely.overloadChance).toBeGreaterThan(0.1);
    }
  });
});

test("a journey's availability and success ratio each have their own range", () => {
  const state = solve(fileAt("src/io/templates/rpc-services.plimsoll.json"));
  const { journeys } = likelyRanges(state);
  const order = itemById(state.report.journeys, "order");
  const { availability, answeredRatio } = itemById(journeys, "order") ?? {};
  expect(order?.availability).toBeGreaterThan(Number(answeredRatio?.[1]));
  for (const [value, range] of [
    [order?.availability, availability],
    [order?.answeredRatio, answeredRatio],
  ] as const) {
    expect(value).toBeGreaterThan(Number(range?.[0]));
    expect(value).toBeLessThan(Number(range?.[1]));
  }
});

const realistic = (name: string) => realisticDesigns.find(({ id }) => id === name)?.open() ?? sketchFrom(name);

test.each([
  "food",
  "cells",
  "recommender",
  "users writes 30/s -> kafka -> email worker x3 -> sendgrid 200 ms",
  "app writes 40k/s -> elasticsearch x3: batch 5000",
  "users 2/s -> vllm x1 (llama 7B, A10G)",
])("confirming the input to measure next in %s keeps max throughput, and narrows its range", (name) => {
  const design = realistic(name);
  const before = rangesOf(design);
  const { id = "", setting = "", value = 0, metric = "p99Ms" } = before.inputs[0] ?? {};
  const edited = withSetting(design, id, setting, value);
  const [was, is] = [design, edited].map((each) => Number(maxThroughputOf(solve(each).report)));
  expect(Number(is) / Number(was)).toBeCloseTo(1, 2);
  const widthOf = (range: LikelyRange | null) => Number(range?.[1]) / Number(range?.[0]);
  const field = metric === "maxPerSecond" ? "maxThroughputPerSecond" : metric;
  expect(widthOf(rangesOf(edited)[field])).toBeLessThan(0.9 * widthOf(before[field]));
});

test("other journeys and bands don't change the ranges, and a band passes through them", () => {
  const design = realistic("food");
  const { journeys, ...headline } = rangesOf(design);
  const all = likelyRanges(solve(design), { journeys: [...design.journeys.keys()], withBands: true });
  expect(all).toMatchObject(headline);
  expect(all.journeys.slice(0, journeys.length)).toMatchObject(journeys);
  // More load never makes a queue faster. Overloaded samples drop out, which lowers the end by a few percent.
  for (const { band = [] } of all.journeys)
    expect(Number(band[0]?.p99Ms[1])).toBeLessThan(1.05 * Number(band.find(({ load }) => load === 1)?.p99Ms[1]));
  for (const { band = [], p99Ms, overloadChance } of all.journeys)
    expect(band.find(({ load }) => load === 1)?.p99Ms).toEqual([
      p99Ms?.[0],
      overloadChance > 0.1 ? Infinity : p99Ms?.[1],
    ]);
});

test.each([
  ["an overloaded design", sketchFrom("users reads 5k/s -> api x2 -> postgres")],
  ["a fixed number of users", chain({ ratePerSecond: undefined, users: 400, thinkTimeMs: 4000 }, ranged)],
])("at a low load, the band of %s is close to the range at that load", (_, design) => {
  const { load = 0, p99Ms = [] } = likelyRanges(solve(design), { withBands: true }).journeys[0]?.band?.[1] ?? {};
  // The band is interpolated here, and each solved end may be 10% off.
  expectRange(rangesOf(design, load).p99Ms, p99Ms, 0.15);
  expect(p99Ms).toHaveLength(2);
});

test("as load rises past a queue limit, overload gets likelier and the range of max throughput stays", () => {
  const design = sketchFrom("users reads 200/s p99 < 400ms -> api x2 -> elasticsearch x1 (8 vCPU)");
  const all = [1, 1.9, 2.1, 4].map((load) => rangesOf(design, load));
  const chances = all.map(({ overloadChance }) => overloadChance);
  expect(chances).toEqual(chances.toSorted());
  expect(chances[2]).toBeGreaterThan(0.5);
  for (const { maxPerSecond } of all) expectRange(maxPerSecond, all[0]?.maxPerSecond ?? [0], 1e-9);
});

test("a rate that can overload the design is an input to measure", () => {
  const design = chain({ ratePerSecond: 2, ranges: { ratePerSecond: [1, 300] } }, { settings: { latencyMs: 5000 } });
  expect(rangesOf(design).inputs).toMatchObject([{ of: "journey", metric: "p99Ms" }]);
});

test("beyond the work budget, a note replaces the ranges", () => {
  const likely = rangesOf(chain({}, ...Array.from({ length: 32 }, () => ranged)));
  expect(likely).toMatchObject({ maxPerSecond: null, note: expect.stringContaining("too much computation") });
});

test("a blocking worker reaches a measured capacity above its default", () => {
  const design = sketchFrom("users 30/s -> queue -> alerts worker x1 (250 rps each, blocking I/O: yes) -> redis");
  expect(design.nodes.get("alerts-worker")?.settings).toMatchObject({ holdsWorkerWhileWaiting: true });
  // Each job takes 16 ms, plus about 0.7 ms for the call.
  expectRange(rangesOf(design).maxPerSecond, [240, 240], 0.06);
});

test("an autoscaled service is as available as its minimum number of instances", () => {
  const [scaled, fixed] = ["(3-8 instances)", "x3"].map((size) => rangesOf(sketchFrom(`users 1k/s -> api ${size}`)));
  expect(scaled?.availability).toEqual(fixed?.availability);
});

test("token counts don't vary the latency that the user set for a model", () => {
  const text = "cams writes 200/s -> queue -> OCR worker x15 on c3-standard-8 250 ms -> Plate model (Vertex AI) 80 ms";
  const [low = 0, high = 0] = rangesOf(sketchFrom(text)).maxPerSecond ?? [];
  // Only the network time is uncertain.
  expect(low / high).toBeGreaterThan(0.9);
});
