import { expect, test } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { analyzeFile, clientApiStore } from "#tests/support/editor/report.ts";
import { buildAnalysisHeadline } from "./headline.ts";

function headlineOf(file: Readonly<Record<string, unknown>>, load = 1) {
  const { design, report } = analyzeFile(file, load);
  const { title, detail, isWarning } = buildAnalysisHeadline(design, report);
  const text = detail.map((segment) => (typeof segment === "string" ? segment : segment.text)).join("");
  return { title, text: text.replaceAll(/[\u00a0\u202f]/g, " "), isWarning };
}

test("reports an empty design", () => {
  expect(buildAnalysisHeadline(emptyDesign(), null).title).toBe("The design is empty");
});

test("reports no traffic if the design has no journey", () => {
  const { nodes, edges } = clientApiStore(400, 100);
  expect(headlineOf({ nodes, edges }).title).toBe("No traffic yet");
});

test("reports a missing request rate if the journey has none", () => {
  expect(headlineOf(clientApiStore(400, undefined)).title).toBe("No request rate is set");
});

test("leads with the load limit, rounded down, and names its cause", () => {
  expect(headlineOf(clientApiStore(399, 100))).toEqual({
    title: expect.stringMatching(/^Handles up to 3\.7\d× peak load$/),
    text: expect.stringMatching(
      /^Meets its SLO at peak load\. .*the latency SLO of order\. Orders API saturates at 3\.99×/,
    ),
    isWarning: false,
  });
});

test("names the saturated component if the peak load overloads it", () => {
  expect(headlineOf(clientApiStore(80, 100, null))).toEqual({
    title: "Overloaded at peak load",
    text: expect.stringMatching(/^Orders API is saturated\. Load limit: 0\.\d+×/),
    isWarning: true,
  });
});

test("warns if a latency SLO is missed at any load", () => {
  const { title, text, isWarning } = headlineOf(clientApiStore(400, 100, 1));
  expect(title).toBe("Misses its SLO at peak load");
  expect(text).toMatch(/^p99 latency of order is .* \(SLO: 1 ms\)\. No load meets the latency SLO of order\./);
  expect(isWarning).toBe(true);
});

test.each([
  [{ availabilityTarget: 0.99999 }, /^Availability of order is .* \(SLO: 99\.999%\)/],
  [{ monthlyBudget: 10 }, /^Monthly cost is .* \(budget: \$10\)/],
])("warns if the design misses the requirement %o", (requirements, reason) => {
  expect(headlineOf({ ...clientApiStore(400, 100), requirements })).toEqual({
    title: "Misses 1 of 2 SLOs at peak load",
    text: expect.stringMatching(reason),
    isWarning: true,
  });
});

test("doesn't claim to meet SLOs if none are set", () => {
  expect(headlineOf(clientApiStore(400, 100, null)).text).toBe(
    "No SLOs are set. Load limit: 3.99×, set by saturation of Orders API. Peak load: 100 req/s.",
  );
});

test("reports no load limit if traffic reaches no component with a capacity", () => {
  const file = clientApiStore(400, 100);
  expect(headlineOf({ ...file, edges: [] }).title).toBe("No load limit yet");
});

test("distinguishes an invalid design from pending results", () => {
  const { design } = analyzeFile(clientApiStore(400, 100));
  expect(buildAnalysisHeadline(design, null, true).title).toBe("Can't analyze this design");
  expect(buildAnalysisHeadline(design, null).title).toBe("No results yet");
});

test("gives the verdict at the slider's load", () => {
  const file = clientApiStore(399, 100);
  expect(headlineOf(file, 2)).toMatchObject({ title: headlineOf(file).title, isWarning: false });
  expect(headlineOf(file, 3.9)).toMatchObject({ title: "Misses its SLO at 3.9× peak load", isWarning: true });
  expect(headlineOf(file, 5)).toMatchObject({ title: "Overloaded at 5× peak load", isWarning: true });
});

test("shows no load limit while it is being computed", () => {
  const { design, report } = analyzeFile(clientApiStore(399, 100, 200), 1);
  const { title, detail } = buildAnalysisHeadline(design, {
    ...report,
    loadLimit: null,
    isMaxLoadWithinTargetsPending: true,
  });
  expect(title).toBe("Meets its SLO at peak load");
  expect(detail[0]).toBe("Computing the load limit.");
});
