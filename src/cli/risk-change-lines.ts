import { fullReportAt } from "#src/core/analysis/full-report.ts";
import { diffFindings, summarizeFindingDiff } from "#src/core/comparison/finding-diff.ts";
import { maxListedFindings } from "#src/core/risks/rank-findings.ts";
import type { SolvedState } from "#src/core/what-if/affected-subgraph.ts";
import { evaluateVariant } from "#src/core/what-if/variant.ts";

/** Lists the risks that the scenario adds or removes. */
export function formatRiskChangeLines(state: SolvedState, showAll: boolean): readonly string[] {
  const { design, catalog, report } = state;
  const baseline = evaluateVariant({ design, catalog });
  if (baseline === null) return [];
  const before = {
    design,
    whatIfEffects: [],
    report: fullReportAt(baseline.analysis, catalog, report.load, { pathsOf: [] }),
  };
  const riskChanges = diffFindings(before, state, catalog);
  if (riskChanges === null) return [];
  const lines = (["came", "went"] as const).flatMap((changeType) => {
    const shown = showAll ? riskChanges[changeType] : riskChanges[changeType].slice(0, maxListedFindings);
    const hiddenCount = riskChanges[changeType].length - shown.length;
    const label = changeType === "came" ? "new" : "resolved";
    return [
      ...shown.map(({ risk, reason }) => `  ${label}: ${risk.title}. ${reason}`.trimEnd()),
      ...(hiddenCount === 0
        ? []
        : [`  Use --all to list ${hiddenCount} more ${label} ${hiddenCount === 1 ? "risk" : "risks"}.`]),
    ];
  });
  return ["", `With this scenario: ${summarizeFindingDiff(riskChanges)}`, ...lines];
}
