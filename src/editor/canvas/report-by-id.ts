import { indexReports } from "#src/analysis/appearance/edge-appearance.ts";
import type { EdgeReport } from "#src/core/results/analysis-report.ts";
import type { HeadlineReport, NodeHeadline } from "#src/core/results/headline-report.ts";
import { memoize } from "#src/core/util/memoize.ts";

const byId = memoize((report: HeadlineReport) => indexReports(report));

export function nodeReport(report: HeadlineReport | null, id: string): NodeHeadline | undefined {
  return report === null ? undefined : byId(report).nodes.get(id);
}

export function edgeReport(report: HeadlineReport | null, id: string): EdgeReport | undefined {
  return report === null ? undefined : byId(report).edges.get(id);
}
