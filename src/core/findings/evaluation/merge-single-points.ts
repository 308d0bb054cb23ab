import type { Risk } from "#src/core/results/analysis-report.ts";
import { bySeverity } from "#src/core/results/finding.ts";
import { outageRules } from "../classify-risk.ts";

/**
 * Returns the risks with exactly one entry per single point of failure. If a more specific rule describes the same
 * outage, its risk becomes that entry. It keeps its ID and advice, and gets the common title.
 */
export function mergeSinglePoints(others: readonly Risk[], singlePoints: readonly Risk[]): readonly Risk[] {
  const unmerged = new Map(singlePoints.map((risk) => [risk.at[0], risk]));
  const merged = others.map((risk): Risk => {
    const general = outageRules.has(risk.rule) ? unmerged.get(risk.at[0]) : undefined;
    if (general?.singlePointOfFailure === undefined) return risk;
    unmerged.delete(risk.at[0]);
    return {
      ...risk,
      title: general.title,
      severity: bySeverity(general, risk) < 0 ? general.severity : risk.severity,
      waitsForReview: false,
      fix: risk.fix ?? general.fix,
      singlePointOfFailure: general.singlePointOfFailure,
    };
  });
  return [...merged, ...unmerged.values()];
}
