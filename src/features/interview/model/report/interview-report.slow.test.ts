import { expect, test } from "vitest";
import { mapRecords } from "#src/core/design/commands/command-result.ts";
import { readFromSvg } from "#src/io/embedded-design.ts";
import { writeHtml } from "#src/io/report/write-html.ts";
import { appendDrawing, confirmAllPaths, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { analyzeRecording } from "../evaluation/analyze-recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { buildInterviewReport } from "./interview-report.ts";

test("the report names the standbys and counts that its diagram only assumes", async () => {
  const started = await startCurrentRecording("food-delivery");
  const drawn = appendDrawing(
    appendSteps(started, { type: "phase", phase: "draw" }),
    `Customers -> lb -> api gateway -> auth service, menu service
    auth service -> session cache, users mongodb
    menu service -> menu db with a standby
    menu service ~> menu queue -> menu worker -> menu db`,
  );
  const recording = confirmAllPaths(drawn);
  const report = buildInterviewReport({ recording, analysis: analyzeRecording(recording), comparison: null });
  expect(JSON.stringify(report.blocks)).toContain("The analysis assumes a standby for Users MongoDB.");
  expect(JSON.stringify(report.blocks)).toMatch(/assumes the instance count of [^.]*Menu queue/);
  expect(JSON.stringify(report.blocks)).toMatch(/assumes the capacity of [^.]*Menu DB/);
  expect(JSON.stringify(report.blocks)).toContain("assumes batched writes from Menu worker.");
});

test("the report embeds the final design only on request", async () => {
  const started = appendSteps(await startCurrentRecording(), { type: "phase", phase: "draw" });
  const drawn = appendDrawing(started, "Browsers -> api -> postgres");
  const design = lastDesign(drawn);
  const explained = { ...design, nodes: mapRecords(design.nodes, (node) => ({ ...node, reason: "Kestrel" })) };
  const recording = appendSteps(drawn, explained, { type: "phase", phase: "deepen" });
  const request = { recording, analysis: analyzeRecording(recording), comparison: null };
  const html = await writeHtml(buildInterviewReport(request));
  expect(html).toContain("After Design");
  expect(readFromSvg(html)).toBeNull();
  expect(html).not.toContain("Kestrel");
  expect(readFromSvg(await writeHtml(buildInterviewReport({ ...request, embedDesign: true })))).toContain("Kestrel");
});
