import type { Catalog } from "#src/core/compile/resolved-design.ts";
import { defaultAvailabilityTarget } from "#src/core/component-api/rules/failure-impact.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { formatCount, formatMultiple, formatPercent } from "#src/core/util/format.ts";
import type { CauseGroup } from "./group-by-cause.ts";
import { commonNodeRules } from "./rules/common-node-rules.ts";
import { structuralRules } from "./rules/structural-rules.ts";

export { severityTitles } from "#src/core/results/finding.ts";

/** Summarizes the severe risks, such as "2 critical and 1 high risk." */
export function formatRisksHeadline(open: readonly Risk[]): string {
  const severe = (["critical", "high"] as const)
    .map((severity) => ({ severity, count: open.filter((risk) => risk.severity === severity).length }))
    .filter(({ count }) => count > 0);
  if (severe.length === 0) return "No critical or high risks";
  const counts = severe.map(({ severity, count }) => `${formatCount(count)} ${severity}`).join(" and ");
  return `${counts} ${severe.at(-1)?.count === 1 ? "risk" : "risks"}`;
}

/** Describes a risk's budget use, such as "Uses 14% of the error budget." Assumes a default SLO if none is set. */
export function formatBudgetUse(
  { budgetShare, budget }: Pick<Risk, "budgetShare" | "budget">,
  { requirements, journeys }: Pick<Design, "requirements" | "journeys">,
): string {
  if (budget === "money") return `Exceeds the monthly budget by ${formatPercent(budgetShare, { digits: 2 })}`;
  const hasSlo =
    requirements.availabilityTarget !== undefined ||
    [...journeys.values()].some(({ availabilityTarget }) => availabilityTarget !== undefined);
  const budgetName = hasSlo
    ? "the error budget"
    : `an assumed ${formatPercent(1 - defaultAvailabilityTarget)} error budget (no SLO is set)`;
  if (budgetShare === 0) return `Uses none of ${budgetName}`;
  if (budgetShare < 0.001) return `Uses less than 0.1% of ${budgetName}`;
  return budgetShare < 1
    ? `Uses ${formatPercent(budgetShare, { digits: 2 })} of ${budgetName}`
    : `Uses ${formatMultiple(budgetShare, { digits: 2 })} ${budgetName}`;
}

const ruleTitleCache = new WeakMap<Catalog, ReadonlyMap<string, string>>();

function ruleTitles(catalog: Catalog): ReadonlyMap<string, string> {
  const cached =
    ruleTitleCache.get(catalog) ??
    new Map(
      [...structuralRules, ...commonNodeRules, ...[...catalog.values()].flatMap(({ rules }) => rules)].map(
        ({ id, title }) => [id, title],
      ),
    );
  ruleTitleCache.set(catalog, cached);
  return cached;
}

/** Returns the name of the component or rule that a group shares, or null for a group of one. */
export function formatCauseTitle(design: Design, catalog: Catalog, { common }: CauseGroup): string | null {
  if (common === null) return null;
  return common.type === "part" ? nodeName(design, common.id) : (ruleTitles(catalog).get(common.rule) ?? common.rule);
}
