import { indexReports } from "#src/core/appearance/edge-appearance.ts";
import type { EdgeReport } from "#src/core/results/analysis-report.ts";
import type { HeadlineReport, NodeHeadline } from "#src/core/results/headline-report.ts";
import { getOrCreate } from "#src/core/util/collections.ts";

interface ReportById {
  readonly nodes: ReadonlyMap<string, NodeHeadline>;
  readonly edges: ReadonlyMap<string, EdgeReport>;
}

const indexed = new WeakMap<HeadlineReport, ReportById>();

/** Indexes each report once and caches the result. */
function byId(report: HeadlineReport): ReportById {
  return getOrCreate(indexed, report, () => indexReports(report));
}

export function nodeReport(report: HeadlineReport | null, id: string): NodeHeadline | undefined {
  return report === null ? undefined : byId(report).nodes.get(id);
}

export function edgeReport(report: HeadlineReport | null, id: string): EdgeReport | undefined {
  return report === null ? undefined : byId(report).edges.get(id);
}
