import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { runSupportingAnalysis } from "#src/analysis/advice/supporting-analysis.ts";
import * as library from "#src/api/api.ts";
import { reportContextOf } from "#src/api/results.ts";
import type { Design } from "#src/api/types.ts";
import { buildReport, buildSummary } from "#src/io/report/build-report.ts";
import { methodologyAppendix } from "#src/io/report/sections/appendix.ts";
import { writeHtml } from "#src/io/report/write-html.ts";
import { formatAnalysisResponse } from "#src/mcp/format-responses.ts";
import { contextOf, markdownOf } from "#tests/support/io/report.ts";
import { analyze } from "./analyze-command.ts";
import { readDesign } from "./read-design.ts";

const folder = mkdtempSync(join(tmpdir(), "plimsoll-likely-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** An M/M/1 queue, whose p99 latency is ln(100) / (100 - 50) s = 92 ms at the central capacity. */
function queueWithSlo(ms: number): Design {
  const settings = { instances: 1, concurrency: 1, capacityPerSecond: 100, variability: 1 };
  return {
    format: "plimsoll",
    version: 1,
    nodes: [
      { id: "web", kind: "client" },
      { id: "api", kind: "service", settings, ranges: { capacityPerSecond: [60, 160] } },
    ],
    edges: [{ source: "web", target: "api", settings: { networkMs: 0 } }],
    journeys: [{ id: "buy", source: "web", ratePerSecond: 50, latencyTargets: [{ percentile: 99, ms }] }],
  };
}

async function run(file: Design, options: { json?: boolean; all?: boolean } = { all: true }) {
  const path = join(folder, "design.plimsoll.json");
  writeFileSync(path, JSON.stringify(file));
  const lines: string[] = [];
  const exitCode = await analyze(path, { load: 1, check: true, ...options }, (line) => lines.push(line));
  return { exitCode, text: lines.join("\n"), design: await readDesign(path, {}) };
}

it("returns the same ranges from the CLI, the library, and MCP, and keeps the intervals", async () => {
  const { text, design } = await run(queueWithSlo(130), { json: true });
  const { likely } = library.analyze(queueWithSlo(130));
  expect(likely.inputs[0]).toMatchObject({ id: "api", setting: "capacityPerSecond", range: [60, 160] });
  expect(JSON.parse(text)).toMatchObject({ likely, intervals: { figures: expect.any(Array) } });
  expect(formatAnalysisResponse(design, {}, true).data["likely"]).toEqual(likely);
});

it("prints the same ranges in the CLI, MCP, and the reports of the CLI and the editor", async () => {
  const { text, design, exitCode } = await run(queueWithSlo(130));
  const [, range = "none"] = /p99 latency of “buy”: (\d+ to \d+)\sms/.exec(text) ?? [];
  expect(exitCode).toBe(0);
  expect((await run(queueWithSlo(130), {})).text).toContain(`likely ${range}`);
  expect(text).toMatch(/Likely met: p99 latency of “buy” is 92\sms/);
  expect(text).toMatch(/Measure next: .* capacityPerSecond in node "api", .* plimsoll calibrate\./);
  const response = formatAnalysisResponse(design, {}, false).lines.join("\n");
  for (const expected of [`likely met (${range}`, "calibrate_design"]) expect(response).toContain(expected);
  const context = reportContextOf(design, { date: "2026-01-01", full: true });
  const html = await writeHtml(buildReport(context, { isFull: true }), "a4");
  for (const expected of [`likely ${range}`, "Likely met", "Likely p99", "The range set in this design."])
    expect(html).toContain(expected);
  expect(markdownOf(methodologyAppendix(context))).not.toMatch(/\| exact/);
  expect(runSupportingAnalysis(design, catalog, { load: 1, whatIfEffects: [], isFull: true })).toMatchObject({
    value: { likely: context.likely },
  });
});

it("fails the check and marks the miss if an SLO is likely missed, and shows the note", async () => {
  const { text, design, exitCode } = await run(queueWithSlo(80));
  expect(exitCode).toBe(1);
  expect(text).toContain("Likely missed: p99 latency of “buy”");
  const analysis = runSupportingAnalysis(design, catalog, { load: 1, whatIfEffects: [] });
  const likely = analysis.ok ? { ...analysis.value.likely, note: "Some ranges are left out." } : undefined;
  const { blocks } = buildSummary(contextOf(design, { likely }));
  expect(blocks.find((block) => block.type === "tiles")?.items[1]).toMatchObject({
    tone: "missed",
    explanation: "buy, SLO likely missed",
  });
  expect(markdownOf(blocks)).toMatch(/Some ranges are left out.*Likely missed/s);
});

it.each([
  [200, true],
  [5000, false],
])("with a %d ms SLO, every output warns that the load is inside the range: %s", async (ms, isInside) => {
  const file = queueWithSlo(ms);
  const ranges = { capacityPerSecond: [50, 110] } as const;
  const nodes = file.nodes?.map((node) => (node.id === "api" ? { ...node, ranges } : node)) ?? [];
  const { text, design, exitCode } = await run({ ...file, nodes }, {});
  const { blocks } = buildSummary(reportContextOf(design, { date: "2026-01-01" }));
  expect(exitCode).toBe(0);
  for (const output of [text, formatAnalysisResponse(design, {}, false).lines.join(), markdownOf(blocks)])
    expect(output.replaceAll("\n", " ").includes("so the design may not handle it")).toBe(isInside);
  expect(blocks.find((block) => block.type === "tiles")?.items[0]?.tone).toBe("met");
  expect(markdownOf(blocks)).toMatch(/\| 92\sms \(likely \d+ to \d+\sms\) \|/);
});
