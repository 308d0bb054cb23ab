import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { unchecked } from "#src/editor/session/ports.ts";
import { startAnalysisLoop } from "#tests/support/editor/analysis-loop.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { createStageDecoder } from "./analysis-protocol.ts";

function design(ratePerSecond: number, targetMs?: number): Design {
  return {
    ...emptyDesign(),
    nodes: new Map([
      ["client", { id: "client", kind: "client" }],
      ["api", { id: "api", kind: "service", settings: { capacityPerSecond: 100, concurrency: 1, latencyMs: 10 } }],
    ]),
    edges: new Map([["e", { id: "e", source: "client", target: "api" }]]),
    journeys: new Map([
      [
        "j",
        {
          id: "j",
          source: "client",
          ratePerSecond,
          ...(targetMs !== undefined && { latencyTargets: [{ percentile: 99, ms: targetMs }] }),
        },
      ],
    ]),
  };
}

/** Every time limit of this loop expires. */
function slowLoop() {
  let ms = 0;
  return startAnalysisLoop(() => (ms += 1000));
}

test("a headline comes first, except for a load change while details are open", async () => {
  const { analyze, changeLoad, types, stages, reports } = startAnalysisLoop();
  await analyze(design(50, 60), { withCurve: true });
  await changeLoad(1.5, { withCurve: true });
  await changeLoad(1.2, { showsDetails: true });
  expect(types()).toEqual(["headline", "details", "curve", "headline", "details", "curve", "details"]);
  expect(stages[0]).toMatchObject({ headline: { loadLimit: { cause: "latency" } } });
  expect(reports().at(-1)?.nodes[1]?.demandUtilization).toBeCloseTo(0.6, 6);
});

test("auto-sized counts and the curve follow a load change, and max throughput stays", async () => {
  const { analyze, changeLoad, stages, reports } = startAnalysisLoop();
  await analyze(sketchFrom("client 1k/s -> lb -> gateway -> service -> database"), { withCurve: true });
  const before = reports().at(-1);
  await changeLoad(12, { withCurve: true });
  const after = reports().at(-1);
  expect([before, after].map((report) => report?.nodes.find(({ id }) => id === "service")?.instances)).toEqual([2, 9]);
  expect(after?.withScaling).toEqual({
    ...before?.withScaling,
    loadLimit: expect.objectContaining({ node: "database" }),
  });
  const curves = stages.flatMap((stage) => (stage.type === "curve" ? [stage.points] : []));
  expect(curves).toHaveLength(2);
  expect(curves[1]).not.toEqual(curves[0]);
});

test("a load curve that is interrupted by a load change is identical at each later load", async () => {
  const [direct, moved] = [startAnalysisLoop(), slowLoop()];
  await direct.analyze(design(50), { withCurve: true });
  await moved.analyze(design(50));
  void moved.changeLoad(1, { withCurve: true });
  for (let turn = 0; turn < 8; turn++) await new Promise((resolve) => setImmediate(resolve));
  for (const load of [0.5, 0.6]) await moved.changeLoad(load, { withCurve: true });
  expect(moved.stages.filter(({ type }) => type === "curve")).toEqual(
    [0.5, 0.6].map((load) => ({ ...direct.stages[2], load })),
  );
});

test("a slow search for max throughput doesn't delay the other metrics or change the final report", async () => {
  const [slow, quick] = [slowLoop(), startAnalysisLoop()];
  for (const { analyze } of [slow, quick]) await analyze(design(50, 60));
  const pending = { maxLoadWithinTargets: null, isMaxLoadWithinTargetsPending: true };
  expect(slow.stages.slice(0, 2)).toMatchObject([{ headline: pending }, { report: pending }]);
  // For one server that handles 100 req/s and receives λ req/s at random (M/M/1), plus 0.5 ms of network latency: p99 =
  // 0.5 ms + ln 100 / (100 − λ) s.
  const load = slow.reports().at(-1)?.maxLoadWithinTargets ?? 0;
  expect(Math.abs((load * 50) / (100 - Math.log(100) / 0.0595) - 1)).toBeLessThan(2e-4);
  expect(slow.reports().at(-1)).toEqual(quick.reports().at(-1));
});

test("the slowest 1% is computed only for the requested journeys", async () => {
  const { analyze, changeLoad, reports } = startAnalysisLoop();
  await analyze(design(50));
  await changeLoad(1, { tailsOf: ["j"] });
  const [before, after] = reports().map(({ journeys }) => journeys[0]?.flow);
  expect(before).not.toHaveProperty("tail");
  // This M/M/1 queue's latency is exponential with a mean of 20 ms, so its slowest 1% average the p99 plus 20 ms.
  const apiMs = after?.tail?.find(({ node }) => node === "api")?.addedMs ?? 0;
  expect(apiMs / (0.5 + 20 * Math.log(100) + 20)).toBeCloseTo(1, 1);
});

/**
 * The database handles only 200 req/s and depends on the cache. Detecting that risk takes an extra analysis without the
 * cache.
 */
function designWithCache(): Design {
  const { edges, nodes, ...rest } = design(500);
  const capacitySettings = { capacityPerSecond: 1000, concurrency: 1, latencyMs: 1 };
  return {
    ...rest,
    nodes: new Map([
      ...nodes,
      ["api", { id: "api", kind: "service", settings: capacitySettings }],
      ["cache", { id: "cache", kind: "cache", settings: { hitRatio: 0.9 } }],
      [
        "db",
        {
          id: "db",
          kind: "relational-database",
          settings: { ...capacitySettings, capacityPerSecond: 200, latencyMs: 5 },
        },
      ],
    ]),
    edges: new Map([
      ...edges,
      ["c", { id: "c", source: "api", target: "cache" }],
      ["d", { id: "d", source: "api", target: "db" }],
    ]),
  };
}

test("risks that need a modified design follow the details, or come with them if time allows", async () => {
  const [slow, quick] = [slowLoop(), startAnalysisLoop()];
  for (const { analyze } of [slow, quick]) await analyze(designWithCache());
  const rules = slow.reports().map(({ risks }) => risks.map(({ rule }) => rule));
  expect(rules[0]).not.toContain("cache.down");
  expect(rules.at(-1)).toContain("cache.down");
  expect(slow.stages.at(-1)).toMatchObject({ type: "risks", pending: 0 });
  expect(quick.reports()).toEqual(slow.reports().slice(-1));
});

/** Repeats the two-component design until it's too large for risk checks at every load slider step. */
function largeDesign(): Design {
  const { nodes, edges, journeys, ...rest } = design(50);
  const repeat = <Item extends { readonly id: string }>(
    items: ReadonlyMap<string, Item>,
    rename: (item: Item, suffix: number) => Partial<Item>,
  ): Map<string, Item> =>
    new Map(
      Array.from({ length: 26 }, (_, suffix) =>
        [...items.values()].map((item): [string, Item] => [
          `${item.id}${suffix}`,
          { ...item, id: `${item.id}${suffix}`, ...rename(item, suffix) },
        ]),
      ).flat(),
    );
  return {
    ...rest,
    nodes: repeat(nodes, () => ({})),
    edges: repeat(edges, ({ source, target }, suffix) => ({ source: source + suffix, target: target + suffix })),
    journeys: repeat(journeys, ({ source }, suffix) => ({ source: source + suffix })),
  };
}

test("while the load slider moves, a large design's details and risks wait for a pause", async () => {
  const [moved, direct] = [startAnalysisLoop(), startAnalysisLoop()];
  await moved.analyze(largeDesign());
  moved.stages.length = 0;
  for (const load of [1.2, 1.5, 2.5, 3]) {
    void moved.changeLoad(load, { showsDetails: load === 3 });
    await moved.untilCount(moved.stages.length + 2);
  }
  await moved.changeLoad(3.5);
  expect(moved.stages.filter(({ type }) => type !== "loads")).toMatchObject([
    { headline: { load: 1.2 } },
    { headline: { load: 1.5 } },
    { headline: { load: 2.5 } },
    { report: { load: 3, risks: [] }, pending: unchecked },
    { headline: { load: 3.5 } },
    { report: { load: 3.5 }, pending: 0 },
  ]);
  await direct.analyze(largeDesign(), { load: 3.5 });
  expect(moved.reports().at(-1)).toEqual(direct.reports().at(-1));
  const [early] = direct.stages;
  expect(direct.reports()[0]).toMatchObject({ nodes: early?.type === "loads" && early.loads.parts });
});

test("an empty design has no risks, so it doesn't need the risk rules", () => {
  const analysis = prepareAnalysis(emptyDesign(), catalog);
  expect(analysis.ok && fullReportAt(analysis.value, catalog, 1).risks).toEqual([]);
});

test("only the latest of several queued designs is analyzed", async () => {
  const { analyze, stages } = startAnalysisLoop();
  await Promise.all([51, 52, 53].map((rate) => analyze(design(rate))));
  expect(stages.map(({ serial }) => serial)).toEqual([3, 3]);
});

test("an edit cancels the previous design's risks and load curve", async () => {
  const { analyze, stages, untilCount } = slowLoop();
  const first = analyze(designWithCache(), { withCurve: true });
  await untilCount(2);
  await Promise.all([first, analyze(design(60))]);
  expect(stages.filter(({ serial }) => serial === 1).map(({ type }) => type)).toEqual(["headline", "details"]);
  expect(stages[2]).toMatchObject({ type: "headline", serial: 2 });
});

test("the decoder skips a patch that has no earlier stage", () => {
  expect(createStageDecoder()({ type: "details", patch: {} })).toBeNull();
});
