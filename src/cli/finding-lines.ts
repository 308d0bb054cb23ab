import { listedRisks, type RiskEntry, riskSections } from "#src/analysis/risks/listed-risks.ts";
import { formatRiskCount, openHints } from "#src/analysis/risks/open-risks.ts";
import { describeNoRisks } from "#src/analysis/risks/risk-notes.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";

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

function formatEntry(entry: RiskEntry): readonly string[] {
  const { severity, title, impact, ownImpact = impact, members = [], sharedFix } = entry;
  return [
    `${severity}: ${title}. ${ownImpact}`,
    ...members.slice(1).map((risk) => `  ${risk.title}. ${risk.impact}`),
    ...(sharedFix === undefined ? [] : [`  Fix: ${sharedFix.title}.`]),
  ];
}

export function formatTopRisk({ severity, title, assumption }: RiskEntry): string {
  const note = assumption === undefined ? "" : ` (depends on ${assumption})`;
  return `${severity}: ${title}${note}`;
}
