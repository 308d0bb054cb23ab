import type { Risk } from "#src/core/results/risk.ts";
import { isSubset } from "#src/core/util/collections.ts";

/**
 * Returns the risks that have no match in `known`. Two risks match if they have the same rule and one affects a subset
 * of the other's elements.
 */
export function risksMissingFrom(known: readonly Risk[], risks: readonly Risk[]): readonly Risk[] {
  const byRule = Map.groupBy(known, (risk) => risk.rule);
  return risks.filter(
    (risk) => !byRule.get(risk.rule)?.some(({ at }) => isSubset(at, risk.at) || isSubset(risk.at, at)),
  );
}

/** Whether two rules report one fact: the same single point of failure, or the same calls without a timeout. */
export function isRestatedBy(risk: Risk, other: Risk): boolean {
  if (risk.rule === other.rule) return false;
  if (risk.singlePointOfFailure && other.singlePointOfFailure)
    return risk.at[0] === other.at[0] && risk.severity === other.severity;
  return risk.topic === "timeouts" && other.topic === "timeouts" && risk.edges.some((id) => other.edges.includes(id));
}

/** Like `risksMissingFrom`, but also leaves out each risk that another rule reports in `known`. */
export function factsMissingFrom(known: readonly Risk[], risks: readonly Risk[]): readonly Risk[] {
  return risksMissingFrom(known, risks).filter((risk) => !known.some((other) => isRestatedBy(risk, other)));
}
