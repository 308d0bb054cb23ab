import { expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { offeredFixes } from "#src/analysis/advice/offered-fixes.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Risk } from "#src/core/results/risk.ts";
import type { SolverReport } from "#src/core/results/solver-report.ts";
import { templates } from "#src/io/templates/templates.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { sampleOf } from "#tests/support/sample-size.ts";

function stateOf(design: Design, load: number) {
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  const report = fullReportAt(prepared.value, catalog, load, { mayBePending: true, pathsOf: [] });
  return { design, catalog, whatIfEffects: [], analysis: prepared.value, report };
}

/** Returns the metrics that a fix should lower, chosen independently of the product's own metric table. */
function impactMetrics({ outages, nodes }: SolverReport, risk: Risk): readonly number[] {
  const affectedNodes = nodes.filter(({ id }) => risk.nodes.includes(id));
  const isOutage = /down|single-point/.test(risk.rule);
  return isOutage
    ? [outages.downtimeMinutesPerYear, ...affectedNodes.map(({ availability }) => 1 - availability)]
    : affectedNodes.flatMap(({ unclippedUtilization, rejectedPerSecond }) => [unclippedUtilization, rejectedPerSecond]);
}

it("lowers downtime, utilization, or errors with every fix offered for a proven risk in an overloaded template", async () => {
  let checked = 0;
  const sample = sampleOf(templates, 3);
  for (const template of sample) {
    const design = await templateDesign(template.id);
    const prepared = prepareAnalysis(design, catalog);
    const load = 1.15 * ((prepared.ok ? prepared.value.breaksFirst[0]?.load : undefined) ?? 1);
    const state = stateOf(design, load);
    const proven = state.report.risks.filter(({ waitsForReview }) => !waitsForReview);
    const offered = offeredFixes({ ...state, report: { ...state.report, risks: proven } });
    for (const risk of proven) {
      const fix = offered[findingKey(risk)];
      if (!fix) continue;
      const edited = applyEdit(state.design, { edit: fix.edit, kinds: kindDirectory });
      if (!edited.ok) throw new Error(`${template.id}: ${fix.title}`);
      const after = stateOf(edited.value, load).report;
      const before = impactMetrics(state.report, risk);
      const improves = impactMetrics(after, risk).some((value, index) => value < (before[index] ?? 0));
      // Several rules report single points of failure, and a replicated cache's rule still reports losing all of it.
      const remains = after.risks.some((other) =>
        "singlePointOfFailure" in risk
          ? ("singlePointOfFailure" in other || other.rule === "structure.insufficient-redundancy") &&
            other.at[0] === risk.at[0]
          : findingKey(other) === findingKey(risk),
      );
      expect({ improves, remains }, `${template.id}: ${fix.title}`).toEqual({
        improves: true,
        remains: fix.mitigation !== undefined,
      });
      checked += 1;
    }
  }
  expect(checked).toBeGreaterThan(sample.length);
}, 120_000);
