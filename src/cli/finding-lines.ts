import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { missingSettingsRuleId } from "#src/core/findings/evaluation/missing-settings-risk.ts";
import { openRisks } from "#src/core/findings/open-risks.ts";
import {
  findingsByTier,
  groupByIssue,
  type IssueGroup,
  potentialRisksTitle,
  type RiskTier,
  topFindings,
} from "#src/core/findings/rank-findings.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";

/** Formats risks for `analyze`: the top risks by default, or every occurrence of every risk with `--all`. */
export function formatFindingLines(design: Design, risks: readonly Risk[], showAll: boolean): readonly string[] {
  if (showAll)
    return formatSections(groupByIssue(risks).map((group) => ({ ...group, lines: formatRiskGroup(design, group) })));
  const { aboutFile } = findingsByTier(risks);
  const reported = topFindings(risks);
  const hiddenCount = openRisks(risks).length - reported.length - aboutFile.length;
  return [
    ...formatSections(
      reported.map((first) => ({ tier: first.waitsForReview ? "waiting" : "proven", lines: [formatRisk(first)] })),
    ),
    ...(aboutFile.length === 0 ? [] : ["", `Design file notes: ${aboutFile.map(formatBrief).join(" ")}`]),
    ...(hiddenCount === 0 ? [] : [`Use --all to list ${hiddenCount} more ${hiddenCount === 1 ? "risk" : "risks"}.`]),
  ];
}

/** Returns the title. For skipped checks, adds the first sentence of the impact, which says what to set first. */
const formatBrief = ({ rule, title, impact }: Risk): string =>
  rule === missingSettingsRuleId ? `${title}. ${impact.split(". ")[0]}.` : `${title}.`;

const formatRisk = ({ severity, title, impact }: Risk): string => `${severity}: ${title}. ${impact}`;

const headings: Readonly<Record<RiskTier, readonly string[]>> = {
  proven: [],
  waiting: [potentialRisksTitle],
  slight: ["Low priority"],
  aboutFile: ["Low priority"],
};

function formatSections(
  groups: readonly { readonly tier: RiskTier; readonly lines: readonly string[] }[],
): readonly string[] {
  return groups.flatMap(({ tier, lines }, index) => {
    const previous = groups[index - 1];
    const isSameSection = previous !== undefined && headings[previous.tier][0] === headings[tier][0];
    return isSameSection ? lines : ["", ...headings[tier], ...lines];
  });
}

/**
 * Formats a group of related risks. Low-severity single points of failure share one line that lists only their names.
 */
function formatRiskGroup(design: Design, { first, others }: IssueGroup): readonly string[] {
  const isNameOnly = ({ rule, severity }: Risk) => rule === "structure.single-point-of-failure" && severity === "low";
  const names = others.filter(isNameOnly).map(({ nodes: [id = ""] }) => nodeName(design, id));
  return [
    formatRisk(first),
    ...others.filter((risk) => !isNameOnly(risk)).map((risk) => `  ${formatRisk(risk)}`),
    ...(names.length === 0 ? [] : [`  low: Other single points of failure: ${names.join("; ")}.`]),
  ];
}
