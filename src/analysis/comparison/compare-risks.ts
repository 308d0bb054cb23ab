import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { bySeverity, severities } from "#src/core/results/finding.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { diffFindings, type FindingChange, mergeDuplicateChanges } from "./finding-diff.ts";
import type { ChangedRisk, EvaluatedOption, RiskChanges, RiskSummary } from "./option-comparison.ts";

/** Returns null if either design has no risks yet. */
export function compareRisks(baseline: EvaluatedOption, option: EvaluatedOption, catalog: Catalog): RiskChanges | null {
  const [before, after] = [baseline, option].map(
    ({ design, report, hasPendingRisks }) => report && !hasPendingRisks && { design, report, whatIfEffects: [] },
  );
  const diff = before && after && diffFindings(before, after, catalog);
  if (!diff) return null;
  const { went, came, masked } = diff;
  const changed = came.flatMap((change): ChangedRisk | [] => {
    const previousSeverity = counterpartOf(change, went)?.severity;
    if (previousSeverity === undefined || previousSeverity === change.risk.severity) return [];
    return { ...toSummary(change), previousSeverity };
  });
  return {
    resolved: summarizeUnpaired(went, came),
    changed,
    added: summarizeUnpaired(came, went),
    maskedCount: masked.length,
  };
}

export function isWorsened({ previousSeverity, severity }: ChangedRisk): boolean {
  return severities.indexOf(severity) < severities.indexOf(previousSeverity);
}

/** Different rules can report one risk, such as the outage of a database and of its managed replacement. */
function counterpartOf({ risk }: FindingChange, others: readonly FindingChange[]): Risk | undefined {
  const isSameOutage = (other: Risk): boolean =>
    Boolean(risk.singlePointOfFailure && other.singlePointOfFailure) && risk.at[0] === other.at[0];
  return others.find(({ risk: other }) => other.title === risk.title || isSameOutage(other))?.risk;
}

function summarizeUnpaired(
  changes: readonly FindingChange[],
  others: readonly FindingChange[],
): readonly RiskSummary[] {
  const unpaired = changes.filter((change) => counterpartOf(change, others) === undefined);
  // The risk list folds a data risk into the overload that it causes. Here, it tells removing the cause from scaling.
  const byGroup = Map.groupBy(unpaired, ({ risk }) => "entity" in risk.evidence);
  return [...byGroup.values()].flatMap(mergeDuplicateChanges).map(toSummary).sort(bySeverity);
}

function toSummary({ risk: { title, severity }, reason }: FindingChange): RiskSummary {
  return { title, severity, reason };
}
