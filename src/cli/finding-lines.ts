import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { listedRisks, type RiskEntry, riskSections } from "#src/core/risks/listed-risks.ts";
import { formatRiskCount, openHints } from "#src/core/risks/open-risks.ts";
import { describeNoRisks } from "#src/core/risks/risk-notes.ts";

/** Formats every risk by section, for `analyze --all`. */
export function formatFindingLines(report: AnalysisReport, note = ""): readonly string[] {
  const risks = listedRisks(report.risks);
  const hints = openHints(report.risks).map(({ title, impact }) => `Hint: ${title}. ${impact}`);
  return [
    "",
    risks.length === 0 ? describeNoRisks(report) : `${formatRiskCount(risks.length)}. ${note}`.trimEnd(),
    ...riskSections(risks).flatMap(({ title, entries, note }) => {
      const lines = entries.flatMap(formatEntry);
      return lines.length === 0 ? [] : ["", `${title} (${entries.length})`, ...lines, ...(note === null ? [] : [note])];
    }),
    ...(hints.length === 0 ? [] : ["", ...hints]),
  ];
}

function formatEntry({ severity, title, impact, ownImpact = impact, members = [] }: RiskEntry): readonly string[] {
  return [`${severity}: ${title}. ${ownImpact}`, ...members.slice(1).map((risk) => `  ${risk.title}. ${risk.impact}`)];
}
