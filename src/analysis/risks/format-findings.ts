import { defaultAvailabilityTarget } from "#src/core/component-api/rules/failure-impact.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { formatMultiple, formatPercent } from "#src/core/util/format.ts";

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
