import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { applyRefinement, computeRefinement } from "#src/analysis/compile/refinement/compute-refinement.ts";
import { findModelGaps } from "#src/analysis/compile/refinement/find-model-gaps.ts";
import { describeRefinement } from "#src/analysis/metrics/text/describe-refinement.ts";
import { refinedReport } from "#src/analysis/report/refined-report.ts";
import { analysisJson } from "#src/api/json/analysis-json.ts";
import { analysisOf } from "#src/api/results.ts";
import { solvedStateOf } from "#src/api/solved-state.ts";
import { meanWaitMMc } from "#src/core/engine/queueing/erlang-formulas.ts";
import { sequenceCalls } from "#src/core/results/journey-sequence.ts";
import { once } from "#src/core/util/once.ts";
import { templates } from "#src/io/templates/templates.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { sampleOf } from "../../support/sample-size.ts";
import { sketchFrom } from "../../support/sketches.ts";
import { client, type DesignText, designOf, named, present, reportOf, serves } from "../design-reports.ts";
import { findReportViolations, sequentialViolations } from "../report-invariants.ts";
import { boundedQueueDesign, oneServerDesign } from "./designs.ts";

function refine(design: DesignText, options: Parameters<typeof reportOf>[1] = {}) {
  const { analysis, report: analytic } = reportOf(design, options);
  const report = refinedReport({ analysis, catalog, report: analytic });
  return { analytic, report, journey: named(report.journeys, "j") };
}

/** Refines a design as if its last node had a gap with this cycle length. */
function forceRefinement(design: DesignText, cycleMs = 0) {
  const { analysis, report } = reportOf(design);
  const gap = { node: design.nodes.length - 1, error: 1, reason: "of a test", cycleMs };
  const steps = computeRefinement(analysis, catalog, report, [gap]);
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value && applyRefinement(analysis, reportAt(analysis, 1, { withFlows: true }), value);
  }
}

test.each([
  { ids: ["a"], servers: 1, feedback: 0.5 },
  { ids: ["a", "b"], servers: 2, feedback: 0.8 },
])(
  "keeps Jackson's exact means while it simulates the percentiles of a loop through $ids",
  ({ ids, servers, feedback }) => {
    const { report, journey } = refine({
      nodes: [client, ...ids.map((id) => [id, "service", serves(10, servers)] as const)],
      edges: [
        ...ids.map((id, at) => [ids[at - 1] ?? "client", id] as const),
        [ids.at(-1) ?? "", "a", { calls: feedback }],
      ],
      ratePerSecond: 50 * servers * (1 - feedback),
    });
    const waitMs = 10 * meanWaitMMc(servers, servers / 2);
    expect(journey.exactness.kind).toBe("simulated");
    expect(journey.latencyMs.mean).toBeCloseTo((ids.length * (10 + waitMs)) / (1 - feedback), 7);
    expect(named(report.nodes, "a").waitMs.mean).toBeCloseTo(waitMs, 7);
  },
);

describe("a design with a gap", () => {
  const refined = once(() => refine(boundedQueueDesign()));

  test("gets its verdict and max throughput from the simulated latency", () => {
    const { analytic, report } = refined();
    expect([analytic.verdict.passed, report.verdict.passed]).toEqual([false, true]);
    expect(present(analytic.loadLimit).load).toBeLessThan(1);
    expect(report.loadLimit).toMatchObject({ cause: "latency", load: report.maxLoadWithinTargets });
    expect(present(report.loadLimit).load).toBeGreaterThanOrEqual(1);
  });

  test("is labeled with the interval and the reason", () => {
    const { analytic, report, journey } = refined();
    expect(journey.exactness.kind).toBe("simulated");
    expect(journey.exactness.halfWidth95Percent).toBeLessThanOrEqual(2.5);
    expect(journey.analyticLatencyMs).toEqual(analytic.journeys[0]?.latencyMs);
    expect(describeRefinement(designOf(boundedQueueDesign()), report)).toEqual([
      expect.stringMatching(
        /^The latency of “j” comes from a short simulation \(±[\d.]+% at 95% confidence\), because /,
      ),
    ]);
  });

  test("keeps the exact metrics, and its breakdown and paths add up to the refined mean", () => {
    const { analytic, report, journey } = refined();
    expect(named(report.nodes, "api")).toEqual(named(analytic.nodes, "api"));
    expect([...findReportViolations(report), ...sequentialViolations(journey)]).toEqual([]);
  });

  test("gets the same report every time", () => {
    expect(analysisOf(designOf(boundedQueueDesign()))).toEqual(refined().report);
  });
});

test("matches M/M/1 theory, and the steps of the flow add up to the mean", () => {
  const { latencyMs, exactness, flow } = named(present(forceRefinement(oneServerDesign(50))).journeys, "j");
  expect(exactness.kind).toBe("simulated");
  // The mean is 1 ms + 1 / (100/s − 50/s). The tolerance is the target half-width.
  expect(Math.abs(present(latencyMs.mean) / 21 - 1)).toBeLessThan(0.025);
  const addedMs = present(flow).steps.reduce((sum, { latency }) => sum + present(latency).addedMs, 0);
  expect(addedMs).toBeCloseTo(present(latencyMs.mean), 9);
  const { sequence, steps } = present(flow);
  expect(sequence.meanMs).toBeCloseTo(addedMs, 9);
  expect(sequenceCalls(sequence.items).map(({ latency }) => latency?.addedMs)).toEqual(
    steps.slice(1).map(({ latency }) => expect.closeTo(present(latency).addedMs, 9)),
  );
});

test("reports shed requests in a scenario, and drops the warning that it ignores them", () => {
  const scenarios = [{ id: "rush", effects: [{ type: "traffic", amount: 2 }] }];
  const { analytic, report, journey } = refine(
    { ...oneServerDesign(40, {}, { shedAfterMs: 30 }), scenarios },
    { scenario: "rush" },
  );
  // An M/M/1 queue with deadline τ loses (1 − ρ)ρe / (1 − ρ²e) of its requests, where e = exp(−μτ(1 − ρ)) (Barrer 1957).
  const e = Math.exp(-3 * 0.2);
  expect(Math.abs(present(journey.errorRate) / ((0.2 * 0.8 * e) / (1 - 0.64 * e)) - 1)).toBeLessThan(0.03);
  expect(analytic.warnings.join()).toContain("ignores load shedding");
  expect(report.warnings).toEqual([]);
  expect(findReportViolations(report)).toEqual([]);
});

test("measures only the time before a retry collapse", () => {
  // Four attempts per call would overload the server. Most runs collapse within minutes, and then every request fails.
  const { journey } = refine(oneServerDesign(28, { timeoutMs: 80, retries: 3, backoffMs: 0 }));
  expect(journey.exactness.kind).toBe("simulated");
  expect(journey.errorRate).toBeLessThan(0.01);
});

test.each([
  ["the design is overloaded", oneServerDesign(120), 0],
  ["a run can't cover the slowest cycle", oneServerDesign(50), 3_600_000],
])("keeps the analytic result if %s", (_, design, cycleMs) => {
  expect(forceRefinement(design, cycleMs)).toBeNull();
});

// This uses the whole event budget.
test("keeps the analytic result if the interval is too wide", () => {
  expect(forceRefinement(oneServerDesign(98.5))).toBeNull();
});

test.each(sampleOf(templates, 6))(
  "the $id template has no journey that needs simulation at peak load",
  async (template) => {
    const analysis = prepareAnalysis(await templateDesign(template.id), catalog);
    expect(analysis.ok && findModelGaps(analysis.value, 1).filter((gap) => !gap.isBackgroundDelay)).toEqual([]);
  },
);

test("guessed traffic uses the refined rates", () => {
  const state = solvedStateOf(sketchFrom("users 100/s -> api -> redis, postgres"), {});
  const shown = { ...state.report, edges: state.report.edges.map((edge) => ({ ...edge, demandPerSecond: 77 })) };
  expect(JSON.stringify(analysisJson(state, shown, state.design).guesses)).toMatch(/receives 77\sreq/);
});
