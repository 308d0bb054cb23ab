import type { Risk } from "#src/core/results/analysis-report.ts";
import { hangingDependencyKey, isCauseOf, isDesignGap, isMinorRisk, issueKeyOf } from "./classify-risk.ts";
import { openRisks } from "./open-risks.ts";

/** Maximum number of findings to list. The rest are only counted. */
export const maxListedFindings = 7;

export type RiskTier = "proven" | "waiting" | "slight" | "aboutFile";

function tierOf(risk: Risk): RiskTier {
  if (risk.waitsForReview && isDesignGap(risk)) return "aboutFile";
  if (isMinorRisk(risk)) return "slight";
  return risk.waitsForReview ? "waiting" : "proven";
}

const isSignificant = (tier: RiskTier): boolean => tier === "proven" || tier === "waiting";

/** Returns the open risks, excluding minor risks and design gaps. */
export function significantRisks(risks: readonly Risk[]): readonly Risk[] {
  return openRisks(risks).filter((risk) => isSignificant(tierOf(risk)));
}

interface IssueGroup {
  readonly tier: RiskTier;
  readonly first: Risk;
  readonly others: readonly Risk[];
}

/** Groups open risks by issue. Groups are ordered by their highest-ranked risk. */
export function groupByIssue(risks: readonly Risk[]): readonly IssueGroup[] {
  const issues = new Map<string, IssueGroup & { readonly others: Risk[] }>();
  for (const risk of openRisks(risks)) {
    const effect = issues.get(hangingDependencyKey);
    if (effect !== undefined && isCauseOf(risk, effect.first)) {
      effect.others.unshift(risk);
      continue;
    }
    const key = issueKeyOf(risk);
    const existing = issues.get(key);
    if (existing === undefined) issues.set(key, { tier: tierOf(risk), first: risk, others: [] });
    else existing.others.push(risk);
  }
  return [...issues.values()];
}

/** Returns the most important issues, with similar risks merged, for an interview's debrief. */
export function topFindings(risks: readonly Risk[]): readonly Risk[] {
  return groupByIssue(risks)
    .filter(({ tier }) => isSignificant(tier))
    .slice(0, maxListedFindings)
    .map(mergeIssue);
}

/** Maximum number of related findings to name in a merged finding. */
const maxNamedFindings = 2;

export function mergeIssue({ first, others }: IssueGroup): Risk {
  if (others.length === 0) return first;
  // Name related findings from other rules. For those from the same rule, give only a count.
  const rules = new Set([first.rule]);
  const named = others.filter(({ rule }) => !rules.has(rule) && rules.add(rule)).slice(0, maxNamedFindings);
  const similar = others.filter((other) => !isCauseOf(other, first));
  const subjectCount = new Set([first, ...similar].map(({ at }) => at[0])).size;
  const more = Math.max(subjectCount - 1, others.filter(({ rule }) => rule === first.rule).length);
  return {
    ...first,
    title: more === 0 ? first.title : `${first.title} (and ${more} similar)`,
    impact: [first.impact, ...named.map(({ title }) => `Also: ${title}.`)].join(" "),
  };
}
