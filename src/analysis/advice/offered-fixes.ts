import { harmlessFix } from "#src/analysis/fixes/evaluate-fix.ts";
import { okShareOf, toleratedErrorRate } from "#src/analysis/risks/exceeded-limit.ts";
import { isOverload, openRisks } from "#src/analysis/risks/open-risks.ts";
import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import { VariantBudget } from "#src/analysis/what-if/variant.ts";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import { areIndependent, mergeEdits } from "#src/core/design/design-edit.ts";
import type { Design } from "#src/core/design/document.ts";
import { stageBudget } from "#src/core/engine/solve/solver-budget.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { Fix } from "#src/core/results/finding.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { once } from "#src/core/util/once.ts";
import { assessFix, survivesOneFailure } from "./assess-fix.ts";
import { topicOf } from "./candidate-fixes.ts";
import { leadFixes } from "./lead-fixes.ts";
import { recheckRisks } from "./recheck-risks.ts";
import { isApplicable } from "./recommended-fix.ts";

/** Maps each finding key to its fix, or to null if the fix was rejected. An unchecked fix has no entry. */
export type OfferedFixes = Readonly<Record<string, Fix | null>>;

/** Only this many fixes are verified up front. The rest are verified when the user opens them. */
const maxVerifiedFixes = 60;

/**
 * Solves the design with each proposed fix, most severe risk first, and returns those that pass `assessFix`.
 * @param shown the report that the reader sees, which a short simulation may have refined
 * @param maxSize limits the total number of components and connections in the design and its solved variants
 */
export function offeredFixes(
  state: SolvedState,
  shown: AnalysisReport = state.report,
  maxSize = Number.POSITIVE_INFINITY,
): OfferedFixes {
  const fixed = openRisks(shown.risks).flatMap((risk) => (risk.fix === null ? [] : { risk, fix: risk.fix }));
  const byEdit = [...Map.groupBy(fixed, ({ fix }) => JSON.stringify(fix.edit)).values()].slice(0, maxVerifiedFixes);
  // One variant verifies the same fix for several components, unless requests fail or stall. Relieving one component
  // then adds load to others, which their own fixes would hide.
  const isHealthy =
    !state.report.verdict.overloaded &&
    state.report.journeys.every((journey) => okShareOf(journey) >= 1 - toleratedErrorRate);
  const pending = isHealthy
    ? [
        ...Map.groupBy(
          byEdit,
          ([first]) => first && topicOf({ edit: first.fix.edit, goal: first.risk.metric }),
        ).values(),
      ]
    : byEdit.map((each) => [each]);
  const offered: Record<string, Fix | null> = {};
  const leadFix = once(() => leadFixes(state, shown).find(isApplicable));
  function offer(risk: Risk, fix: Fix | null): void {
    // Relieving one component can overload the next. Overview's fix covers both.
    const isFirstTry = !Object.hasOwn(offered, findingKey(risk));
    const lead = fix === null && isFirstTry && isOverload(risk) ? leadFix() : undefined;
    if (lead !== undefined) pending.unshift([[{ risk, fix: { title: lead.title, edit: lead.edit } }]]);
    offered[findingKey(risk)] = fix;
  }
  const sizeBudget = new VariantBudget(maxSize / sizeOf(state.design) - 1);
  const budget = stageBudget(state.analysis.prepared, maxVerifiedFixes);
  for (let batch = pending.shift(); batch && !sizeBudget.isExhausted; batch = pending.shift()) {
    const entries = batch.flat();
    const risks = entries.map(({ risk }) => risk);
    const edits = batch.flatMap(([first]) => first?.fix.edit ?? []);
    const isTried = areIndependent(edits) && sizeBudget.take();
    const effect = budget.run(() => {
      const evaluated = isTried ? harmlessFix(state, { title: "", edit: mergeEdits(edits) }) : null;
      return evaluated && recheckRisks(evaluated, risks);
    });
    if (effect === undefined) break;
    const isSolved = isTried && effect?.after.omitted === undefined;
    const results = entries.map(({ risk, fix }) => {
      const assessment = effect && assessFix(risk, effect);
      const mitigation = assessment?.outcome === "mitigates" && { mitigation: assessment.explanation };
      return { risk, fix: assessment && assessment.outcome !== "rejected" ? { ...fix, ...mitigation } : null };
    });
    // A rejection or a measured improvement could come from another fix of the batch.
    const isClear = results.every(
      ({ fix }) => fix !== null && (fix.mitigation ?? survivesOneFailure) === survivesOneFailure,
    );
    if (batch.length > 1 && !(isSolved && isClear)) pending.unshift(...batch.map((each) => [each]));
    else if (isSolved) for (const { risk, fix } of results) offer(risk, fix);
  }
  return offered;
}

function sizeOf({ nodes, edges }: Design): number {
  return nodes.size + edges.size;
}

export function withOfferedFixes(report: AnalysisReport, offered: OfferedFixes): AnalysisReport {
  const risks = report.risks.map((risk): Risk => {
    const fix = offered[findingKey(risk)];
    return { ...risk, fix: fix ?? null, ...(risk.fix !== null && fix === undefined && { hasUncheckedFix: true }) };
  });
  return { ...report, risks };
}
