import type { AnalysisReport, Risk } from "#src/core/results/analysis-report.ts";

export const slowRecoveryRuleId = "structure.late-return";

/**
 * Maps the ID of each failure that misses the RTO to its recovery time in ms, or to null if it needs manual recovery.
 */
export function findSlowRecoveries(risks: readonly Risk[]): ReadonlyMap<string, number | null> {
  return new Map(
    risks
      .filter(({ rule }) => rule === slowRecoveryRuleId)
      .map(({ at: [id = ""], evidence: { recoveryMs } }) => [id, typeof recoveryMs === "number" ? recoveryMs : null]),
  );
}

/** Adds risks to a report, and updates its data store and region rows with the full recovery time after an outage. */
export function withRisks(report: AnalysisReport, risks: readonly Risk[]): AnalysisReport {
  const slowRecoveries = findSlowRecoveries(risks);
  if (slowRecoveries.size === 0) return { ...report, risks };
  const stores = report.data.stores.map((store) => {
    const recoveryMs = slowRecoveries.get(store.node);
    return recoveryMs === undefined ? store : { ...store, oneLost: { ...store.oneLost, meetsTime: false, recoveryMs } };
  });
  const recovery = report.data.recovery.map((row) =>
    slowRecoveries.has(row.region ?? "") ? { ...row, meetsTime: false } : row,
  );
  return { ...report, risks, data: { ...report.data, stores, recovery } };
}
