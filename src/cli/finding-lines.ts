import type { Risk } from "#src/core/results/analysis-report.ts";
import { missingSettingsRuleId } from "#src/core/risks/evaluation/missing-settings-risk.ts";
import { listedRisks, type RiskEntry, riskSections } from "#src/core/risks/listed-risks.ts";
import { formatRiskCount, openHints } from "#src/core/risks/open-risks.ts";
import { maxListedFindings } from "#src/core/risks/rank-findings.ts";

/** Formats risks for `analyze`: the count and the top risks by section, or every risk with `--all`. */
export function formatFindingLines(findings: readonly Risk[], showAll: boolean): readonly string[] {
  const risks = listedRisks(findings);
  const listed = new Set(showAll ? risks : risks.slice(0, maxListedFindings));
  const hiddenCount = risks.length - listed.size;
  const hints = openHints(findings);
  return [
    "",
    risks.length === 0 ? "No open risks." : `${formatRiskCount(risks.length)}.`,
    ...riskSections(risks).flatMap(({ title, entries, note }) => {
      const lines = entries.filter((risk) => listed.has(risk)).flatMap((risk) => formatEntry(risk, showAll));
      return lines.length === 0 ? [] : ["", `${title} (${entries.length})`, ...lines, ...(note === null ? [] : [note])];
    }),
    ...(hiddenCount === 0 ? [] : [`Use --all to list ${hiddenCount} more ${hiddenCount === 1 ? "risk" : "risks"}.`]),
    ...(hints.length === 0 ? [] : ["", ...hints.map((hint) => `Hint: ${formatHint(hint, showAll)}`)]),
  ];
}

function formatEntry(
  { severity, title, impact, ownImpact = impact, members = [] }: RiskEntry,
  showAll: boolean,
): readonly string[] {
  const details = showAll ? members.slice(1).map((risk) => `  ${risk.title}. ${risk.impact}`) : [];
  return [`${severity}: ${title}. ${showAll ? ownImpact : impact}`, ...details];
}

/** For skipped checks, the first sentence of the impact says what to set first. */
function formatHint({ rule, title, impact }: Risk, showAll: boolean): string {
  if (showAll) return `${title}. ${impact}`;
  return rule === missingSettingsRuleId ? `${title}. ${impact.split(". ")[0]}.` : `${title}.`;
}
