import { withCheckedRisks } from "#src/core/analysis/full-report.ts";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import { stageBudget } from "#src/core/engine/solve/solver-budget.ts";
import type { AnalysisReport, Risk } from "#src/core/results/analysis-report.ts";
import type { Fix } from "#src/core/results/finding.ts";
import { openRisks } from "#src/core/risks/open-risks.ts";
import { appendTo } from "#src/core/util/collections.ts";
import { affectedSubgraph, type SolvedState } from "#src/core/what-if/affected-subgraph.ts";
import { evaluateVariant } from "#src/core/what-if/variant.ts";
import { assessFix, rulesToRecheck } from "./assess-fix.ts";

/** Maps each finding key to its fix. */
export type OfferedFixes = Readonly<Record<string, Fix>>;

/** Only this many fixes are verified up front. The rest are verified when the user opens them. */
const maxVerifiedFixes = 60;

/** Solves the design with each proposed fix, and returns those that pass `assessFix`. */
export function offeredFixes(state: SolvedState): OfferedFixes {
  const risksByEdit = new Map<string, Risk[]>();
  for (const risk of openRisks(state.report.risks)) {
    const edit = JSON.stringify(risk.fix?.edit);
    if (risk.fix !== null) appendTo(risksByEdit, edit, risk);
  }
  const offered: Record<string, Fix> = {};
  const budget = stageBudget(state.analysis.prepared, maxVerifiedFixes);
  for (const risks of [...risksByEdit.values()].slice(0, maxVerifiedFixes)) {
    const after = budget.run(() => reportAfter(state, risks[0]?.fix?.edit ?? {}, rulesToRecheck(risks)));
    if (after === undefined) break;
    for (const risk of risks) {
      if (after === null || after.omitted !== undefined || risk.fix === null) continue;
      const assessment = assessFix(state.design, risk, { before: state.report, after });
      if (assessment.outcome === "resolves") offered[findingKey(risk)] = risk.fix;
      if (assessment.outcome === "mitigates")
        offered[findingKey(risk)] = { ...risk.fix, mitigation: assessment.explanation };
    }
  }
  return offered;
}

export function withOfferedFixes(report: AnalysisReport, offered: OfferedFixes): AnalysisReport {
  return { ...report, risks: report.risks.map((risk) => ({ ...risk, fix: offered[findingKey(risk)] ?? null })) };
}

/** Solves only the journeys that the edit affects. Returns null if the edited design is invalid or can't be solved. */
function reportAfter(state: SolvedState, edit: DesignEdit, rules: ReadonlySet<string>): AnalysisReport | null {
  const { nodeSettings = {}, edgeSettings = {}, newNodes = [], newEdges = [] } = edit;
  const touched = [
    ...Object.keys(nodeSettings),
    ...Object.keys(edgeSettings),
    ...newNodes.flatMap(({ parent }) => parent ?? []),
    ...newEdges.flatMap(({ source, target }) => [source, target]),
  ].filter((id) => state.design.nodes.has(id) || state.design.edges.has(id));
  const variant = evaluateVariant(
    state,
    { design: affectedSubgraph(state, touched), edits: [edit], isOneOff: true },
    state.report.load,
  );
  return variant && withCheckedRisks(variant.analysis, state.catalog, variant.report(), rules);
}
