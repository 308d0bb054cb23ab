import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { sizedFor } from "#src/analysis/compile/sizing-load.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { keepLoad } from "#src/analysis/editing/keep-load.ts";
import { bottleneckOf, maxLoadOf, maxThroughputOf } from "#src/analysis/metrics/headline-metrics.ts";
import { headlineTiles } from "#src/analysis/metrics/headline-tiles.ts";
import { limitRows } from "#src/analysis/metrics/limit-rows.ts";
import { describeLimitWithoutScaling, formatLoadLimit } from "#src/analysis/metrics/text/format-verdict.ts";
import type { Design } from "#src/core/design/document.ts";
import { confirmGuesses } from "#src/core/design/guesses.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { withReplicaLoads } from "#src/core/results/loads-report.ts";
import { mapValues } from "#src/core/util/collections.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { generatedDesigns, realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { runCli } from "#tests/support/run-cli.ts";
import { bySize, sampleOf } from "#tests/support/sample-size.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

function analysisOf(design: Design) {
  const analysis = prepareAnalysis(design, catalog);
  if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
  return analysis.value;
}

const reportOf = (design: Design, load = 1) => reportAt(analysisOf(design), load, { pathsOf: [], isBrief: true });
const slide = (design: Design, load: number) => reportOf(sizedFor(design, load), load);
const plain = (text: string) => text.replace(/\s/g, " ");
const instancesOf = ({ nodes }: AnalysisReport) =>
  Object.fromEntries(nodes.map(({ id, instances }) => [id, instances]));

function withKeptLoad(design: Design, load: number): Design {
  const kept = keepLoad(design, { load });
  if (!kept.ok) throw new Error(kept.problem.message);
  return finishEdit(design, kept.value);
}

function expectSameResults(slid: AnalysisReport, typed: AnalysisReport) {
  const near = (value: number | null, share = 1e-3) =>
    value === null ? null : expect.toSatisfy((other: number) => Math.abs(other - value) <= share * value + 1e-9);
  expect(instancesOf(slid)).toEqual(instancesOf(typed));
  expect(slid.verdict.passed).toBe(typed.verdict.passed);
  expect(slid.cost.monthlyTotal).toEqual(near(typed.cost.monthlyTotal));
  expect(slid.nodes.map((node) => node.demandUtilization)).toEqual(
    typed.nodes.map((node) => near(node.demandUtilization)),
  );
  expect(slid.journeys.map(({ latencyMs }) => latencyMs.p99)).toEqual(
    typed.journeys.map(({ latencyMs }) => near(latencyMs.p99, 0.01)),
  );
  // Each search ends within 2% of the limit.
  expect(maxThroughputOf(slid)).toEqual(near(maxThroughputOf(typed), 0.04));
}

const chain = (rate: number) => sketchFrom(`client ${rate}/s -> lb -> gateway -> service -> database`);

it("a database's rate is its callers' demand while an overloaded worker holds back writes", () => {
  const text =
    "users reads 100/s -> api -> db (mysql, 2 read replicas); hook writes 40/s -> queue -> worker x1 10 rps each -> db";
  const { nodes } = reportOf(sketchFrom(text));
  expect(withReplicaLoads(nodes).find(({ id }) => id === "database")?.demandPerSecond).toBeCloseTo(140, 6);
});

describe("the load slider", () => {
  it("keeps readable rates that add up to the total", () => {
    const design = sketchFrom("fans reads 600/s -> api; hooks writes 21/s -> api");
    const { journeys } = withKeptLoad(design, 1742 / 621);
    expect([...journeys.values()].map(({ ratePerSecond }) => ratePerSecond)).toEqual([1683.1, 58.908]);
  });

  it("gives the same counts as a typed rate", () => {
    const slid = slide(chain(1000), 12);
    expect(instancesOf(slid).service).toBe(9);
    expectSameResults(slid, reportOf(chain(12_000)));
  });

  it.each([
    ["a guessed machine", "users RATE/s -> api -> postgres", 5, 60],
    ["a small machine at low load", "users RATE/s -> api -> postgres", 200, 0.1],
    ["a hit ratio from a TTL", "users RATE/s -> api -> redis (keys: 1000000, ttl: 60s), postgres", 200, 8],
    ["default partitions", "users writes RATE/s -> api -> kafka -> worker 200ms", 300, 40],
    ["a function's concurrency", "users RATE/s -> api gateway -> lambda 100ms -> dynamodb", 2, 90],
  ])("matches a typed rate with %s", (_name, text, rate, load) => {
    const open = (perSecond: number) => sketchFrom(text.replace("RATE", `${perSecond}`));
    expectSameResults(slide(open(rate), load), reportOf(open(rate * load)));
  });

  it.each([
    ["records per day", "file-sync"],
    ["per-user quotas", "rate-limiter"],
  ])("matches the kept load with %s", async (_name, id) => {
    const design = await templateDesign(id);
    expectSameResults(slide(design, 2), reportOf(withKeptLoad(design, 2)));
  });

  const cases = [...sampleOf(realisticDesigns, 5), ...generatedDesigns(bySize({ small: 2, full: 30 }))];
  it.each(cases)("matches the kept load in $id", ({ open }) => {
    // A preview scales a scheduled call with its caller's traffic, but a kept load guesses its fraction again.
    const edges = mapValues(open().edges, (edge) =>
      edge.guessed?.["calls"] === "schedule" ? confirmGuesses(edge, ["calls"]) : edge,
    );
    const design = { ...open(), edges };
    for (const load of bySize({ small: [2.5], full: [0.3, 2.5, 20] }))
      expectSameResults(slide(design, load), reportOf(withKeptLoad(design, load)));
  });
});

describe("max throughput", () => {
  it.each([300, 1000, 12_000])("names the limit that more instances can't fix, at %d req/s", (rate) => {
    const [design, report] = [chain(rate), reportOf(chain(rate))];
    expect(maxThroughputOf(report)).toBeCloseTo(21_770, -2);
    expect(bottleneckOf(report)).toBe("database");
    expect(limitRows(design, report).filter(({ scaled }) => scaled !== "scales")).toMatchObject([{ id: "database" }]);
  });

  it("keeps the limit of the current counts in the released fields, and shows it as a detail", () => {
    const report = reportOf(chain(1000));
    expect(report).toMatchObject({ maxLoad: expect.closeTo(4), loadLimit: { node: "service" } });
    expect(plain(describeLimitWithoutScaling(chain(1000), report))).toMatch(/^Without scaling: 4,000 req.* Service/);
  });

  it("shows the limit without scaling if the counts are fixed and overloaded", () => {
    const text = formatLoadLimit(chain(1000), reportOf(chain(1000), 5));
    expect(plain(text)).toMatch(/^Max throughput: 4,000 req.* without scaling, set by .* Service/);
  });

  it("says that nothing limits the design up to 100×", () => {
    const design = sketchFrom("users 100/s -> lb -> api");
    const { value, detail } = headlineTiles(design, reportOf(design), null).throughput;
    expect([plain(value), detail]).toEqual(["> 10,000", "Over 100× this load"]);
  });

  it("treats a set count and a consumer's partitions as limits", () => {
    expect(bottleneckOf(reportOf(sketchFrom("users 1000/s -> web -> api x1")))).toBe("api");
    const design = sketchFrom("users writes 2000/s -> kafka (12 partitions) -> worker");
    expect(plain(formatLoadLimit(design, reportOf(design)))).toMatch(
      /48,000 req.* the partitions that Worker consumes/,
    );
  });

  const scalable = sampleOf(
    realisticDesigns.filter(({ id }) => /first-sketch|recommender|lakehouse|fediverse/.test(id)),
    2,
  );
  it.each(scalable)("is where the slider reaches a limit in $id", ({ open }) => {
    const limit = Number(maxLoadOf(reportOf(open())));
    const isWithin = (load: number) => Number(analysisOf(sizedFor(open(), load)).loadLimit()?.load) >= load;
    expect([0.97, 1.03].map((factor) => isWithin(factor * limit))).toEqual([true, false]);
  });
});

it("resizes on the command line only with --scale", () => {
  const input = "client reads 1k/s -> lb -> service -> database";
  const run = (...flags: string[]) => runCli(["analyze", "-", "--load", "5", "--check", ...flags], { input });
  expect(run()).toMatchObject({ status: 1, stdout: expect.stringContaining("Add --scale") });
  expect(run("--scale", "--all")).toMatchObject({ status: 0, stdout: expect.stringContaining("Service × 4") });
});
