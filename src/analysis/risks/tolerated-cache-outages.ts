import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { failureOf } from "./risk-failure.ts";

/**
 * Returns the IDs of the single-instance caches whose outage fails no requests at this load.
 * @param findings the result of a complete risk search, including accepted risks
 */
export function toleratedCacheOutages(report: AnalysisReport, findings: readonly Risk[]): readonly string[] {
  if (report.isUnsolved === true || report.omitted !== undefined) return [];
  const hasOutageRisk = (id: string): boolean =>
    findings.some((risk) => risk.at[0] === id && !risk.trigger?.targets && failureOf(risk)?.type === "down");
  return report.nodes.flatMap(({ id, cache, units, availabilityFrom }) =>
    (cache?.readsPerSecond ?? 0) > 0 && units === 1 && availabilityFrom === "failures-and-repairs" && !hasOutageRisk(id)
      ? id
      : [],
  );
}
