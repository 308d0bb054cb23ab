import { openRisks } from "#src/core/findings/open-risks.ts";
import { indexReports } from "#src/core/metrics/appearance/edge-appearance.ts";
import type { AnalysisReport, EdgeReport, NodeReport, Risk } from "#src/core/results/analysis-report.ts";

/**
 * The count and highest severity of a node's risks. It includes only risks that the metrics confirm at the current
 * load, not accepted or review-only ones. Each risk counts at the node that causes it, not at the nodes that it
 * affects.
 */
export interface RiskSummary {
  readonly count: number;
  readonly severity: Risk["severity"];
}

interface ReportById {
  readonly nodes: ReadonlyMap<string, NodeReport>;
  readonly edges: ReadonlyMap<string, EdgeReport>;
  readonly risks: ReadonlyMap<string, RiskSummary>;
}

const indexed = new WeakMap<AnalysisReport, ReportById>();

/** Indexes each report once and caches the result. */
function byId(report: AnalysisReport): ReportById {
  const cached = indexed.get(report);
  if (cached !== undefined) return cached;
  const index = { ...indexReports(report), risks: summarizeRisks(report) };
  indexed.set(report, index);
  return index;
}

export function nodeReport(report: AnalysisReport | null, id: string): NodeReport | undefined {
  return report === null ? undefined : byId(report).nodes.get(id);
}

export function edgeReport(report: AnalysisReport | null, id: string): EdgeReport | undefined {
  return report === null ? undefined : byId(report).edges.get(id);
}

export function getRiskSummary(report: AnalysisReport | null, id: string): RiskSummary | undefined {
  return report === null ? undefined : byId(report).risks.get(id);
}

/** Returns true if any open risk involves the node. */
export function hasFindings(report: AnalysisReport | null, id: string): boolean {
  return report !== null && openRisks(report.risks).some(({ nodes }) => nodes.includes(id));
}

const internedSummaries = new Map<string, RiskSummary>();

/** Returns one shared object per count and severity, so that an unchanged risk badge doesn't rerender its node. */
function internSummary(count: number, severity: Risk["severity"]): RiskSummary {
  const key = `${count} ${severity}`;
  const summary = internedSummaries.get(key) ?? { count, severity };
  internedSummaries.set(key, summary);
  return summary;
}

/** Risks are sorted by descending severity, so a node's first risk sets its severity. */
function summarizeRisks(report: AnalysisReport): ReadonlyMap<string, RiskSummary> {
  const summaries = new Map<string, RiskSummary>();
  for (const { nodes, severity } of openRisks(report.risks).filter((risk) => !risk.waitsForReview)) {
    const [id] = nodes;
    if (id === undefined) continue;
    const before = summaries.get(id);
    summaries.set(id, internSummary((before?.count ?? 0) + 1, before?.severity ?? severity));
  }
  return summaries;
}
