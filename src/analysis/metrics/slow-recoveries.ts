import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { ascending, unique } from "#src/core/util/collections.ts";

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

/**
 * Adds risks to a report, with the results of the outages that they solved: the single points of failure of background
 * work, and the full recovery times of data stores and regions.
 */
export function withRisks(given: AnalysisReport, risks: readonly Risk[]): AnalysisReport {
  const stalls = risks.flatMap(({ at, singlePointOfFailure }) =>
    singlePointOfFailure?.journeys.length === 0 ? at : [],
  );
  const inDesignOrder = ascending((stall: string) => given.nodes.findIndex(({ id }) => id === stall));
  const outages = () => ({
    ...given.outages,
    singlePoints: unique([...given.outages.singlePoints, ...stalls.toSorted(inDesignOrder)]),
  });
  const report = stalls.length === 0 ? given : { ...given, outages: outages() };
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
