import { expect, test } from "vitest";
import { appendDrawing, confirmAllPaths, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { analyzeRecording } from "../evaluation/analyze-recording.ts";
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
