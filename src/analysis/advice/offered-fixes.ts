import { withCheckedRisks } from "#src/analysis/report/full-report.ts";
import { toleratedErrorRate } from "#src/analysis/risks/exceeded-limit.ts";
import { openRisks } from "#src/analysis/risks/open-risks.ts";
import { affectedSubgraph, type SolvedState } from "#src/analysis/what-if/affected-subgraph.ts";
import { evaluateVariant, VariantBudget } from "#src/analysis/what-if/variant.ts";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import type { Design } from "#src/core/design/document.ts";
import { stageBudget } from "#src/core/engine/solve/solver-budget.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { Fix } from "#src/core/results/finding.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { groupBy } from "#src/core/util/collections.ts";
import { assessFix, okShareOf, rulesToRecheck, survivesOneFailure } from "./assess-fix.ts";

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
  const byEdit = [...groupBy(fixed, ({ fix }) => JSON.stringify(fix.edit)).values()].slice(0, maxVerifiedFixes);
  // One variant verifies the same fix for several components, unless requests fail or stall. Relieving one component
  // then adds load to others, which their own fixes would hide.
  const isHealthy =
    !state.report.verdict.overloaded &&
    state.report.journeys.every((journey) => okShareOf(journey) >= 1 - toleratedErrorRate);
  const pending = isHealthy
    ? [...groupBy(byEdit, ([first]) => first?.fix.action ?? first?.risk.rule).values()]
    : byEdit.map((each) => [each]);
  const offered: Record<string, Fix | null> = {};
  const sizeBudget = new VariantBudget(maxSize - sizeOf(state.design));
  const budget = stageBudget(state.analysis.prepared, maxVerifiedFixes);
  for (let batch = pending.shift(); batch && !sizeBudget.isExhausted; batch = pending.shift()) {
    const [entries, edits] = [batch.flat(), batch.flatMap(([first]) => first?.fix.edit ?? [])];
    const touched = edits.flatMap((edit) => touchedBy(state.design, edit));
    // An entity links stores that share no journey.
    const isAboutData = entries.some(({ risk }) => "entity" in risk.evidence);
    const design = isAboutData ? state.design : affectedSubgraph(state, touched);
    const areIndependent = !isAboutData && new Set(touched).size === touched.length;
    const isTried = (edits.length === 1 || areIndependent) && sizeBudget.take(sizeOf(design));
    const after = budget.run(() => {
      const variant = isTried ? evaluateVariant(state, { design, edits, isOneOff: true }, state.report.load) : null;
      const rules = rulesToRecheck(entries.map(({ risk }) => risk));
      return variant && withCheckedRisks(variant.analysis, state.catalog, variant.report(), rules);
    });
    if (after === undefined) break;
    const isSolved = isTried && after?.omitted === undefined;
    const results = entries.map(({ risk, fix }) => {
      const assessment = after && assessFix(state.design, risk, { before: state.report, after });
      const mitigation = assessment?.outcome === "mitigates" && { mitigation: assessment.explanation };
      return { risk, fix: assessment && assessment.outcome !== "rejected" ? { ...fix, ...mitigation } : null };
    });
    // A rejection or a measured improvement could come from another fix of the batch.
    const isClear = results.every(
      ({ fix }) => fix !== null && (fix.mitigation ?? survivesOneFailure) === survivesOneFailure,
    );
    if (batch.length > 1 && !(isSolved && isClear)) pending.unshift(...batch.map((each) => [each]));
    else if (isSolved) for (const { risk, fix } of results) offered[findingKey(risk)] = fix;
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

/** Returns the IDs of the components and connections that an edit changes. */
function touchedBy(design: Design, edit: DesignEdit): readonly string[] {
  const { nodeSettings = {}, edgeSettings = {}, newNodes = [], newEdges = [] } = edit;
  return [
    ...Object.keys(nodeSettings),
    ...Object.keys(edgeSettings),
    ...newNodes.flatMap(({ parent }) => parent ?? []),
    ...newEdges.flatMap(({ source, target }) => [source, target]),
  ].filter((id) => design.nodes.has(id) || design.edges.has(id));
}
