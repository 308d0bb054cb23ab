import { closedJourneyMetrics } from "#src/analysis/metrics/definitions/closed-journey-metrics.ts";
import { journeyMetrics } from "#src/analysis/metrics/definitions/journey-metrics.ts";
import { metricHeading } from "#src/analysis/metrics/definitions/metric-definition.ts";
import { hopMetrics, latencyTargetMetric } from "#src/analysis/metrics/definitions/path-metrics.ts";
import { peakBacklogMetrics } from "#src/analysis/metrics/definitions/peak-backlog-metrics.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyLabel, journeyPhrase } from "#src/core/design/names.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import type { PeakBacklogReport } from "#src/core/results/traffic-control-reports.ts";
import { descending } from "#src/core/util/collections.ts";
import { formatDurationMs, formatNumber } from "#src/core/util/format.ts";
import type { Blocks } from "../document.ts";
import type { ReportContext } from "../report-context.ts";
import { dataTable, factTable, mergeByNode, metricCells, nodeCell, type TableRow } from "./data-table.ts";

const percentiles = ["mean", "p50", "p90", "p95", "p99", "p999"] as const;

/** Returns a journey's name and the given metrics. */
export function journeyColumns(
  design: Design,
  report: AnalysisReport,
  journey: JourneyReport,
  ...names: readonly (keyof typeof journeyMetrics)[]
): TableRow {
  const { columns } = metricCells(journeyMetrics, journey, { of: "journey", id: journey.id }, report);
  return { Journey: journeyLabel(design, journey.id), ...columns(...names) };
}

/** Shows one journey's latency distribution, its SLOs, and its throughput. */
export function journeyTable(
  { design, report }: Pick<ReportContext, "design" | "report">,
  journey: JourneyReport,
): Blocks {
  const { id, latencyMs, targets, closed } = journey;
  const { cell, columns } = metricCells(journeyMetrics, journey, { of: "journey", id }, report);
  const latencies = percentiles.flatMap((name) => {
    const ms = latencyMs[name];
    const meter = ms === null ? 0 : ms / (latencyMs.p999 || 1);
    return ms === null ? [] : [[metricHeading(journeyMetrics[name]), cell(name, { meter, isStrong: name === "p99" })]];
  });
  const checked = journey.offeredPerSecond > 0 ? targets : [];
  const slos = checked.map((slo, target) => [
    `p${formatNumber(slo.percentile, { digits: 6 })} SLO of ${formatDurationMs(slo.ms)}`,
    metricCells({ actualMs: latencyTargetMetric }, slo, { of: "target", id, target }).cell("actualMs", {
      note: slo.isNotEvaluated ? "Not evaluated" : slo.met ? "Met" : "Missed",
      tone: slo.met || slo.isNotEvaluated ? "info" : "missed",
    }),
  ]);
  const users = closed && metricCells(closedJourneyMetrics, closed, { of: "closed", id });
  return factTable(`Latency and throughput of ${journeyPhrase(design, id)}`, {
    ...Object.fromEntries([...latencies, ...slos]),
    ...columns("completedPerSecond", "failedShare", "availability"),
    "Retry amplification": journey.retryAmplification > 1 ? cell("retryAmplification") : "",
    ...users?.columns("users"),
    ...(closed?.bounds && users?.columns("saturationUsers", "maxPerSecond")),
  });
}

/** No model resolves a time below 10 µs, so all three are formatted like a queueing delay. */
const hopTimes = {
  ...hopMetrics,
  serviceMs: { ...hopMetrics.serviceMs, unit: "queueDelay" },
  networkMs: { ...hopMetrics.networkMs, unit: "queueDelay" },
} as const;

/** Breaks down a journey's mean latency by component, slowest first. Times are per request, summed over all calls. */
export function latencyTable(design: Design, { id, breakdown }: JourneyReport): Blocks {
  const hops = breakdown.map((hop) => ({
    ...hop,
    kind: design.nodes.get(hop.node)?.kind,
    totalMs: hop.waitMs === null ? Number.POSITIVE_INFINITY : hop.serviceMs + hop.waitMs + hop.networkMs,
  }));
  return dataTable(
    "Mean calls and time per request, by component",
    mergeByNode(hops.filter(({ totalMs }) => totalMs > 0))
      .toSorted(descending(({ totalMs, nodes }) => totalMs * nodes.length))
      .map((hop) => ({
        Component: nodeCell(design, hop.nodes),
        ...metricCells(hopTimes, hop, { of: "hop", journey: id, node: hop.node }).columns(
          "visits",
          "serviceMs",
          "waitMs",
          "networkMs",
        ),
      })),
  );
}

export function peakBacklogColumns(backlog: PeakBacklogReport & { readonly id: string }): TableRow {
  const { columns } = metricCells(peakBacklogMetrics, backlog, { of: "peak-backlog", id: backlog.id });
  return columns("overloadMs", "maxBacklog", "maxDelayMs", "drainMs", "cycleMs");
}
