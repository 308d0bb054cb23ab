import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import undecided from "./definition.ts";

test("forwards every request to all of its targets and uses no capacity", () => {
  expect(recordVisit(undecided, {})).toBe("calls in order");
  expect(recordVisit(undecided, {}, { operation: "write" })).toBe("calls in order");
  expect(undecided.serving({})).toBeNull();
});

test("never fails", () => {
  const { mtbfHours, mttrMinutes } = undecided.reliability({});
  expect(mtbfHours / (mtbfHours + mttrMinutes / 60)).toBe(1);
});

function chainDesign(...chain: readonly (readonly [id: string, kind: string])[]): Design {
  const nodes = new Map(chain.map(([id, kind]): [string, DesignNode] => [id, { id, kind }]));
  const edges = new Map(
    chain.slice(1).map(([target], index): [string, DesignEdge] => {
      const source = chain[index]?.[0] ?? "";
      return [`to-${target}`, { id: `to-${target}`, source, target, settings: { networkMs: 0 } }];
    }),
  );
  const journeys = new Map([["browse", { id: "browse", source: "fans", ratePerSecond: 100 }]]);
  return { ...emptyDesign(), nodes, edges, journeys };
}

function reportOf(design: Design): AnalysisReport {
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(prepared.problem[0]?.message);
  return reportAt(prepared.value, 1);
}

test("doesn't affect downstream metrics, and adds a single warning", () => {
  const baseline = reportOf(chainDesign(["fans", "client"], ["api", "service"], ["pg", "relational-database"]));
  const withPlainBoxes = reportOf(
    chainDesign(
      ["fans", "client"],
      ["shop", "undecided"],
      ["api", "service"],
      ["till", "undecided"],
      ["pg", "relational-database"],
    ),
  );
  expect(withPlainBoxes.journeys[0]?.latencyMs).toEqual(baseline.journeys[0]?.latencyMs);
  expect(withPlainBoxes.maxLoad).toBe(baseline.maxLoad);
  expect(withPlainBoxes.outages.availability).toBe(baseline.outages.availability);
  expect(withPlainBoxes.cost.monthlyTotal).toEqual(baseline.cost.monthlyTotal);
  expect(withPlainBoxes.warnings).toEqual([
    ...baseline.warnings,
    "2 plain boxes have no component type and add no latency.",
  ]);
  expect(reportOf(chainDesign(["fans", "client"], ["shop", "undecided"])).warnings).toEqual([
    "1 plain box has no component type and adds no latency.",
  ]);
});
