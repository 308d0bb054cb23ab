import { fullReportAt } from "#src/core/analysis/full-report.ts";
import type { VerdictChanges } from "#src/core/assumptions/list-guesses.ts";
import { findKeyAssumptions, type KeyAssumption } from "#src/core/assumptions/sensitivity/key-assumptions.ts";
import { findVerdictChanges } from "#src/core/assumptions/try-guesses.ts";
import { reportAt } from "#src/core/compile/analyze.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type { Design, Problem, ScenarioEffect } from "#src/core/design/document.ts";
import { type Result, succeed } from "#src/core/util/result.ts";
import { analysisWithEffects } from "#src/core/what-if/scenario-analysis.ts";
import { type OfferedFixes, offeredFixes } from "./offered-fixes.ts";
import { type TopAction, topActions } from "./top-actions.ts";

/**
 * Follow-up analysis of a verdict: the inputs that it depends on, the values at which it changes, and suggested fixes.
 */
export interface SupportingAnalysis {
  readonly deciding: readonly KeyAssumption[];
  readonly verdictChanges: VerdictChanges;
  /** Null unless `withFixes` was set. */
  readonly suggestedFixes: OfferedFixes | null;
  /** Null unless `withFixes` was set. */
  readonly actions: readonly TopAction[] | null;
}

export interface SupportingAnalysisOptions {
  readonly load: number;
  readonly whatIfEffects: readonly ScenarioEffect[];
  /** Also computes fixes. This evaluates all findings, so it's much slower. */
  readonly withFixes: boolean;
}

export function runSupportingAnalysis(
  design: Design,
  catalog: Catalog,
  { load, whatIfEffects: whatIf, withFixes }: SupportingAnalysisOptions,
): Result<SupportingAnalysis, readonly Problem[]> {
  const prepared = analysisWithEffects(design, catalog, whatIf);
  if (!prepared.ok) return prepared;
  const analysis = prepared.value;
  const report = withFixes
    ? fullReportAt(analysis, catalog, load, { pathsOf: [] })
    : reportAt(analysis, load, { mayBePending: true, pathsOf: [] });
  const state = { design, catalog, whatIfEffects: whatIf, analysis, report };
  return succeed({
    deciding: findKeyAssumptions(state),
    verdictChanges: findVerdictChanges(state),
    suggestedFixes: withFixes ? offeredFixes(state) : null,
    actions: withFixes ? topActions(state) : null,
  });
}
