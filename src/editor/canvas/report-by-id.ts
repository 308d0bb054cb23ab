import { indexReports } from "#src/core/appearance/edge-appearance.ts";
import type { AnalysisReport, EdgeReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { openRisksOf } from "#src/core/risks/open-risks.ts";
import { getOrCreate } from "#src/core/util/collections.ts";

interface ReportById {
  readonly nodes: ReadonlyMap<string, NodeReport>;
  readonly edges: ReadonlyMap<string, EdgeReport>;
}

const indexed = new WeakMap<AnalysisReport, ReportById>();

/** Indexes each report once and caches the result. */
function byId(report: AnalysisReport): ReportById {
  return getOrCreate(indexed, report, () => indexReports(report));
}

export function nodeReport(report: AnalysisReport | null, id: string): NodeReport | undefined {
  return report === null ? undefined : byId(report).nodes.get(id);
}

export function edgeReport(report: AnalysisReport | null, id: string): EdgeReport | undefined {
  return report === null ? undefined : byId(report).edges.get(id);
}

/** Returns true if the node has an open risk. */
export function hasFindings(report: AnalysisReport | null, id: string): boolean {
  return openRisksOf(report?.risks, id).length > 0;
}
