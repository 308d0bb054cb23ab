import type { DesignEdit } from "#src/core/design/design-edit.ts";
import type { CostReport } from "#src/core/results/cost-report.ts";

/** Returns the price of a fix: the monthly cost after it, minus the cost before. Null if what it buys has no price. */
export function addedCost(edits: readonly DesignEdit[], before: CostReport, after: CostReport): number | null {
  if (before.monthlyTotal === null || after.monthlyTotal === null) return null;
  const costsOf = (id: string): readonly (number | null)[] =>
    after.lines.filter((line) => line.of === "node" && line.id === id).map(({ monthlyCost }) => monthlyCost);
  const added = edits.flatMap(({ newNodes = [] }) => newNodes);
  if (added.some(({ id }) => !costsOf(id).some(Boolean))) return null;
  const changed = edits.flatMap(({ nodeSettings = {} }) => Object.keys(nodeSettings));
  const difference = after.monthlyTotal - before.monthlyTotal;
  const seemsFree = Math.round(difference) === 0;
  return seemsFree && changed.some((id) => costsOf(id).includes(null)) ? null : difference;
}
