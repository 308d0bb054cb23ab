import { incrementalReportAt } from "#src/core/analysis/full-report.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import { createKindDirectory } from "#src/core/component-api/kind-directory.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import type { Design, Problem, ScenarioEffect } from "#src/core/design/document.ts";
import type { AnalysisReport, Risk } from "#src/core/results/analysis-report.ts";
import { risksMissingFrom } from "#src/core/risks/diff-risks.ts";
import type { ReportChange } from "#src/core/risks/exceeded-limit.ts";
import { openRisks } from "#src/core/risks/open-risks.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import type { Progress } from "#src/core/util/work-budget.ts";
import { analysisWithEffects } from "#src/core/what-if/scenario-analysis.ts";

/** The predicted effect of an edit that hasn't been applied yet. */
export interface FixEffect extends ReportChange {
  /** Risks that the edit would remove. Both this list and `introduced` exclude accepted risks. */
  readonly resolved: readonly Risk[];
  readonly introduced: readonly Risk[];
}

export interface FixOptions {
  readonly edit: DesignEdit;
  readonly load: number;
  readonly supposed: readonly ScenarioEffect[];
}

/** Solves the design with and without the edit, and compares the risks. */
export function* computeFixEffect(
  design: Design,
  catalog: Catalog,
  { edit, load, supposed: whatIfEffects }: FixOptions,
): Generator<Progress, Result<FixEffect, readonly Problem[]>, undefined> {
  const edited = applyEdit(design, { edit, kinds: createKindDirectory(catalog) });
  if (!edited.ok) return fail([edited.problem]);
  const reports: AnalysisReport[] = [];
  for (const version of [design, edited.value]) {
    const analysis = analysisWithEffects(version, catalog, whatIfEffects);
    if (!analysis.ok) return analysis;
    const pendingReport = incrementalReportAt(analysis.value, catalog, load);
    while (!pendingReport.step()) yield { done: reports.length, total: 2 };
    reports.push(pendingReport.report());
  }
  const [before, after] = reports;
  if (before === undefined || after === undefined) throw new Error("Expected a report for both versions of the design");
  return succeed({
    resolved: risksMissingFrom(after.risks, openRisks(before.risks)),
    introduced: risksMissingFrom(before.risks, openRisks(after.risks)),
    before,
    after,
  });
}
