import { expect, test, vi } from "vitest";
import { catalog } from "#library/catalog.ts";
import { fullReportAt } from "#src/core/analysis/full-report.ts";
import { prepareAnalysis } from "#src/core/compile/analyze.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { type AnalysisResponse, allDetails } from "#src/editor/session/ports.ts";
import { createAnalysisLoop } from "./analysis-loop.ts";
import { parseAnalysisMessage, parseAnalysisResponse } from "./analysis-protocol.ts";
import { createResponseDecoder } from "./report-patches.ts";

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

/**
 * Creates an analysis loop. Its default clock stands still, so no time limit expires. Pass a fast clock to trigger them
 * all.
 */
function loop(nowMs: () => number = () => 0) {
  const responses: AnalysisResponse[] = [];
  const decode = createResponseDecoder();
  const yieldTurn = () => new Promise<void>((resolve) => setImmediate(resolve));
  return {
    responses,
    ...createAnalysisLoop({
      catalog,
      post: (response) => responses.push(decode(structuredClone(response))),
      yieldToEventLoop: yieldTurn,
      nowMs,
    }),
  };
}

const request = (revision: number, subject: Design) =>
  ({ type: "analyse", revision, design: subject, load: 1, withCurve: true }) as const;

test("the analysis loop sends a report and then the load curve", async () => {
  const { responses, receive } = loop();
  await receive(request(1, design(50)));
  expect(responses.map((response) => response.type)).toEqual(["report", "curve"]);
  const [report] = responses;
  expect(report?.type === "report" && report.report.maxLoad).toBeCloseTo(2, 6);
  for (const response of responses) expect(parseAnalysisResponse(structuredClone(response))).not.toBeNull();
});

test("a load curve that is requested later is sent once and is identical", async () => {
  const [early, late] = [loop(), loop()];
  await early.receive(request(1, design(50)));
  await late.receive({ ...request(1, design(50)), withCurve: false });
  for (const load of [1, 0.5]) await late.receive({ type: "change-load", revision: 1, load, withCurve: true });
  expect(late.responses.map((response) => response.type)).toEqual(["report", "report", "curve", "report"]);
  expect(late.responses[2]).toEqual(early.responses[1]);
});

test("a slow search for the max load within SLOs finishes after the report, and later reports include it", async () => {
  let ms = 0;
  const { responses, receive } = loop(() => (ms += 1000));
  await receive(request(1, design(50, 60)));
  expect(responses.map((response) => response.type)).toEqual(["loads", "report", "target-load", "curve"]);
  const [, first, followUp] = responses;
  expect(first).toMatchObject({ report: { maxLoadWithinTargets: null, isMaxLoadWithinTargetsPending: true } });
  // For one server that handles 100 req/s and receives λ req/s at random (M/M/1), plus 0.5 ms of network latency: p99 =
  // 0.5 ms + ln 100 / (100 − λ) s.
  const load = followUp?.type === "target-load" ? followUp.maxLoadWithinTargets : null;
  expect(Math.abs(((load ?? 0) * 50) / (100 - Math.log(100) / 0.0595) - 1)).toBeLessThan(2e-4);
  await receive({ type: "change-load", revision: 1, load: 0.5 });
  expect(responses.at(-1)).toMatchObject({ type: "report", report: { maxLoadWithinTargets: load } });
  expect(followUp).toMatchObject({ loadLimit: { load, cause: "latency" } });
  for (const response of responses) expect(parseAnalysisResponse(structuredClone(response))).not.toBeNull();

  const quick = loop();
  await quick.receive(request(1, design(50, 60)));
  expect(quick.responses.map((response) => response.type)).toEqual(["report", "curve"]);
  expect(quick.responses[0]).toMatchObject({ report: { maxLoadWithinTargets: load } });
});

test("a slow report is preceded by node loads that match it", async () => {
  let ms = 0;
  const { responses, receive } = loop(() => (ms += 1000));
  await receive(request(1, designWithCache()));
  responses.length = 0;
  await receive({ type: "change-load", revision: 1, load: 0.7 });
  const [early, complete] = responses;
  if (early?.type !== "loads" || complete?.type !== "report") throw new Error("Expected node loads before the report");
  expect(early.loads.load).toBe(0.7);
  expect(early.loads.parts.map(({ id }) => id)).toEqual(["client", "api", "cache", "db"]);
  for (const [index, nodeLoad] of early.loads.parts.entries())
    expect(complete.report.nodes[index]).toMatchObject(nodeLoad);
});

test("while the load slider moves, node loads are sent immediately and the previous report still completes", async () => {
  let ms = 0;
  const { responses, receive } = loop(() => (ms += 1000));
  await receive(request(1, design(50)));
  responses.length = 0;
  const first = receive({ type: "change-load", revision: 1, load: 0.5 });
  while (responses.length === 0) await new Promise((resolve) => setImmediate(resolve));
  void receive({ type: "change-load", revision: 1, load: 0.6 });
  await first;
  const sequence = responses.flatMap((response) =>
    response.type === "loads"
      ? [["loads", response.loads.load]]
      : response.type === "report"
        ? [["report", response.load]]
        : [],
  );
  expect(sequence).toEqual([
    ["loads", 0.5],
    ["loads", 0.6],
    ["report", 0.5],
    ["report", 0.6],
  ]);
});

test("paths are computed only for the requested journeys", async () => {
  const { responses, receive } = loop();
  await receive(request(1, design(50)));
  expect(responses[0]).toMatchObject({ report: { journeys: [{ paths: [], arePathsPending: true }] } });
  await receive({ type: "change-load", revision: 1, load: 1, pathsOf: ["j"] });
  const last = responses.at(-1);
  const [journey] = last?.type === "report" ? last.report.journeys : [];
  expect(journey?.paths.map(({ nodes }) => nodes)).toEqual([["client", "api"]]);
  expect(journey).not.toHaveProperty("arePathsPending");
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

test("findings that need a modified design are sent after the report, or with it if time allows", async () => {
  let ms = 0;
  const late = loop(() => (ms += 1000));
  await late.receive(request(1, designWithCache()));
  const followUp = late.responses.filter((response) => response.type === "risks");
  const report = late.responses.find((response) => response.type === "report");
  const rulesOf = (risks: readonly { readonly rule: string }[]) => risks.map(({ rule }) => rule);
  expect(report?.type === "report" && rulesOf(report.report.risks)).not.toContain("cache.down");
  expect(report?.type === "report" && report.pending).toBeGreaterThan(0);
  expect(followUp.at(-1)?.pending).toBe(0);
  expect(rulesOf(followUp.at(-1)?.risks ?? [])).toContain("cache.down");
  for (const response of late.responses) expect(parseAnalysisResponse(structuredClone(response))).not.toBeNull();

  const quick = loop();
  await quick.receive(request(1, designWithCache()));
  expect(quick.responses.map(({ type }) => type)).toEqual(["report", "curve"]);
  expect(quick.responses[0]).toMatchObject({ report: { risks: followUp.at(-1)?.risks } });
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

test("while the load slider moves, a large design's risks and details are throttled, and they follow at rest", async () => {
  let timeMs = 0;
  const [moved, direct] = [loop(() => timeMs), loop()];
  await moved.receive({ ...request(1, largeDesign()), withCurve: false });
  for (const load of [1.5, 2.5, 3, 3.5]) {
    timeMs += 300;
    await moved.receive({ type: "change-load", revision: 1, load });
  }
  const reports = moved.responses.filter((response) => response.type === "report");
  expect(reports.map(({ areRisksDeferred }) => areRisksDeferred === true)).toEqual([false, true, true, false, true]);
  expect(reports.at(-1)?.pending).toBeGreaterThan(0);

  await direct.receive({ ...request(1, largeDesign()), load: 3.5, withCurve: false });
  const [expected] = direct.responses.filter((response) => response.type === "report");
  expect(expected?.report.risks.length).toBeGreaterThan(0);
  expect(reports.map(({ areDetailsDeferred }) => areDetailsDeferred === true)).toEqual([
    false,
    true,
    true,
    false,
    true,
  ]);
  await vi.waitFor(() => expect(moved.responses.at(-1)).toEqual(expected), { timeout: 30_000 });
});

test("while the load slider moves, a report has the details that are on screen", async () => {
  const [moved, direct] = [loop(), loop()];
  const large = largeDesign();
  const [shown = ""] = large.journeys.keys();
  const lastReport = ({ responses }: typeof moved) =>
    responses.findLast((response) => response.type === "report")?.report;
  await direct.receive({ ...request(1, large), load: 1.5, withCurve: false });
  const expected = lastReport(direct);
  await moved.receive({ ...request(1, large), withCurve: false });
  const first = lastReport(moved);

  await moved.receive({ type: "change-load", revision: 1, load: 1.5, detailsOf: [shown] });
  expect(lastReport(moved)?.journeys[0]).toEqual(expected?.journeys[0]);
  expect(lastReport(moved)?.journeys[1]?.breakdown).toEqual(first?.journeys[1]?.breakdown);
  expect(expected?.journeys[1]?.breakdown).not.toEqual(first?.journeys[1]?.breakdown);

  await moved.receive({ type: "change-load", revision: 1, load: 1.5, detailsOf: [allDetails] });
  expect(lastReport(moved)).toEqual({ ...expected, risks: [] });
});

test("an empty design has no risks, so it doesn't need the risk rules", () => {
  const analysis = prepareAnalysis(emptyDesign(), catalog);
  expect(analysis.ok && fullReportAt(analysis.value, catalog, 1).risks).toEqual([]);
});

test("only the latest of several queued designs is analyzed", async () => {
  const { responses, receive } = loop();
  const first = receive(request(1, design(50)));
  for (let revision = 2; revision <= 5; revision += 1) void receive(request(revision, design(50 + revision)));
  await first;
  expect(responses.map((response) => response.revision)).toEqual([5, 5]);
});

test("a newer design cancels the previous design's load curve", async () => {
  const { responses, receive } = loop();
  const first = receive(request(1, design(50)));
  while (!responses.some((response) => response.type === "report"))
    await new Promise((resolve) => setImmediate(resolve));
  void receive(request(2, design(60)));
  await first;
  expect(responses.map((response) => [response.type, response.revision])).toEqual([
    ["report", 1],
    ["report", 2],
    ["curve", 2],
  ]);
});

test("a load change is ignored unless it's for the current revision", async () => {
  const { responses, receive } = loop();
  await receive(request(3, design(50)));
  await receive({ type: "change-load", revision: 3, load: 1.5 });
  await receive({ type: "change-load", revision: 2, load: 1.7 });
  const reports = responses.filter((response) => response.type === "report");
  expect(reports.map((response) => response.load)).toEqual([1, 1.5]);
  expect(reports.at(-1)?.report.nodes.find((node) => node.id === "api")?.utilization).toBeCloseTo(0.75, 6);
});

test("the protocol parsers reject malformed messages", () => {
  expect(
    parseAnalysisMessage({ type: "analyse", revision: 1.5, load: 1, withCurve: true, design: design(1) }),
  ).toBeNull();
  expect(parseAnalysisMessage({ type: "change-load", revision: 1, load: Number.NaN })).toBeNull();
  expect(parseAnalysisMessage({ type: "analyse", revision: 1, load: 1, withCurve: true, design: {} })).toBeNull();
  expect(parseAnalysisMessage("change-load")).toBeNull();
  expect(parseAnalysisResponse({ type: "report", revision: 1, load: 1, report: {} })).toBeNull();
  expect(parseAnalysisMessage(structuredClone(request(1, design(1))))).not.toBeNull();
});
