import type { Risk } from "#src/core/results/analysis-report.ts";
import { groupBy } from "#src/core/util/collections.ts";

/**
 * Returns the risks that have no match in `known`. Two risks match if they have the same rule and one affects a subset
 * of the other's elements.
 */
export function risksMissingFrom(known: readonly Risk[], risks: readonly Risk[]): readonly Risk[] {
  const byRule = groupBy(known, (risk) => risk.rule);
  return risks.filter(
    (risk) => !byRule.get(risk.rule)?.some(({ at }) => isSubset(at, risk.at) || isSubset(risk.at, at)),
  );
}

function isSubset(ids: readonly string[], others: readonly string[]): boolean {
  return ids.every((id) => others.includes(id));
}
