import { expect, it } from "vitest";
import type { ModelGap } from "#src/analysis/compile/refinement/model-gap.ts";
import { outcomeOf } from "#src/core/engine/model/journey-outcome.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { SloResult } from "#src/core/results/verdict-report.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import { clearlyPasses } from "./clearly-passes.ts";

const { report } = solve(sketchFrom("users reads 10/s -> api x2"));
const journey = report.journeys[0]?.id ?? "";
/** Gives a utilization margin of 1.5×. */
const gap: ModelGap = { reason: "", node: 1, error: 0.25 };

interface Metrics {
  readonly utilization?: number;
  readonly errorRate?: number;
  readonly slos?: readonly SloResult[];
}

function reportWith({ utilization = 0.1, errorRate = 0, slos = [] }: Metrics): AnalysisReport {
  const availability = 0.999;
  const outcome = outcomeOf(10, { ok: 1 - errorRate, slow: 0 });
  return {
    ...report,
    nodes: report.nodes.map((node) => ({ ...node, demandUtilization: utilization })),
    journeys: report.journeys.map((each) => ({ ...each, availability, outcome })),
    verdict: { ...report.verdict, slos },
  };
}

const p99 = (actual: number): SloResult[] => [
  { type: "latency", journey, percentile: 99, target: 300, actual, met: true },
];
const uptime: SloResult[] = [{ type: "availability", journey, target: 0.998, actual: 0.999, met: true }];
const cost = (actual: number): SloResult[] => [{ type: "budget", target: 100, actual, met: actual <= 100 }];

// If latency doubles, an error rate of 0.25% can be 5%, and one of 0.0001% can be 0.1%.
it.each<[string, Metrics, Metrics]>([
  ["latency", { slos: p99(149) }, { slos: p99(151) }],
  ["utilization", { utilization: 0.66 }, { utilization: 0.67 }],
  ["error rate", { errorRate: 0.0024 }, { errorRate: 0.0026 }],
  ["errors under an availability SLO", { slos: uptime, errorRate: 0.9e-6 }, { slos: uptime, errorRate: 1.1e-6 }],
  ["errors under a latency SLO", { slos: p99(10), errorRate: 0.9e-6 }, { slos: p99(10), errorRate: 1.1e-6 }],
  ["cost", { slos: cost(100) }, { slos: cost(101) }],
])("passes only within the margin for %s", (_, inside, outside) => {
  expect(clearlyPasses(reportWith(inside), [gap])).toBe(true);
  expect(clearlyPasses(reportWith(outside), [gap])).toBe(false);
});

it("trusts a small error at the utilization target, but not near the limit for a fix", () => {
  expect(clearlyPasses(reportWith({ utilization: 0.7 }), [{ ...gap, error: 0.15 }])).toBe(true);
  expect(clearlyPasses(reportWith({ utilization: 0.87 }), [{ ...gap, error: 0.05 }])).toBe(false);
});

it.each<[string, boolean, ModelGap[]]>([
  ["an error of 49%", true, [{ ...gap, error: 0.49 }]],
  ["an error of 50%", false, [{ ...gap, error: 0.5 }]],
  ["errors that add up to 50%", false, [gap, gap]],
  ["a large error in a background delay", true, [gap, { ...gap, error: 1, isBackgroundDelay: true }]],
  ["an unstable backlog", false, [{ ...gap, isUnstable: true }]],
  ["ejections", false, [{ ...gap, cycleMs: 30_000 }]],
])("trusts the formulas with %s: %s", (_, isTrusted, gaps) => {
  expect(clearlyPasses(reportWith({}), gaps)).toBe(isTrusted);
});
