import { expect, test } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import type { FixEffect } from "./fix-effect.ts";
import { formatBudgetUse, formatRisksHeadline } from "./format-findings.ts";
import { listMetricChanges } from "./metric-changes.ts";

const risksWith = (...severities: readonly Risk["severity"][]) =>
  severities.map((severity) => ({ severity })) as unknown as readonly Risk[];

/** Replaces no-break spaces with plain ones. */
const normalizeSpaces = (text: string) => text.replace(/\s/g, " ");

test("formatRisksHeadline counts critical and high risks", () => {
  expect(formatRisksHeadline(risksWith("critical", "high", "high", "low"))).toBe("1 critical and 2 high risks");
  expect(formatRisksHeadline(risksWith("critical"))).toBe("1 critical risk");
  expect(formatRisksHeadline(risksWith("medium", "low"))).toBe("No critical or high risks");
});

test("formatBudgetUse shows error budget use, and assumes a budget if no SLO is set", () => {
  const design = { ...emptyDesign(), requirements: { availabilityTarget: 0.99 } };
  const formatUse = (budgetShare: number, budget: Risk["budget"] = "errors", forDesign = design) =>
    normalizeSpaces(formatBudgetUse({ budgetShare, budget }, forDesign));
  expect(formatUse(0.144)).toBe("Uses 14% of the error budget");
  expect(formatUse(2.5)).toBe("Uses 2.5× the error budget");
  expect(formatUse(0.25, "money")).toBe("Exceeds the monthly budget by 25%");
  expect(formatUse(0.0001)).toBe("Uses less than 0.1% of the error budget");
  expect(normalizeSpaces(formatBudgetUse({ budgetShare: 0.144, budget: "errors" }, emptyDesign()))).toBe(
    "Uses 14% of an assumed 0.1% error budget (no SLO is set)",
  );
});

/** Builds a report with one journey, "j", and the given metrics. */
function reportWith(p99: number | null, errorRate: number, maxLoad: number, monthlyTotal: number): FixEffect["before"] {
  const journeys = [{ id: "j", latencyMs: { p99 }, errorRate, availability: 0.999 }];
  return { maxLoad, journeys, cost: { monthlyTotal } } as unknown as FixEffect["before"];
}

test("listMetricChanges lists only visibly changed metrics, and whether each improved", () => {
  const effect: FixEffect = {
    resolved: [],
    introduced: [],
    before: reportWith(null, 0.2, 0.8, 100),
    after: reportWith(40, 0.00001, 1.6, 150),
  };
  const changes = listMetricChanges(emptyDesign("Test"), effect);
  expect(
    changes.map((row) => ({ ...row, before: normalizeSpaces(row.before), after: normalizeSpaces(row.after) })),
  ).toEqual([
    { name: "j p99 latency", before: "overloaded", after: "40 ms", isBetter: true },
    { name: "j error rate", before: "20%", after: "0.001%", isBetter: true },
    { name: "Max throughput", before: "0.8×", after: "1.6×", isBetter: true },
    { name: "Monthly cost", before: "$100", after: "$150", isBetter: false },
  ]);
  const unchanged = { ...effect, before: reportWith(40, 0, 1, 1), after: reportWith(40.01, 0.00001, 1, 1) };
  expect(listMetricChanges(emptyDesign("Test"), unchanged)).toEqual([]);
});
