import type { ReactNode } from "react";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import type { MetricNameOf } from "#src/analysis/metrics/definitions/explain-metric.ts";
import { imbalanceMetrics } from "#src/analysis/metrics/definitions/imbalance-metrics.ts";
import { formatInstancesNeeded, nodeMetrics, workloadMetrics } from "#src/analysis/metrics/definitions/node-metrics.ts";
import { peakBacklogMetrics } from "#src/analysis/metrics/definitions/peak-backlog-metrics.ts";
import { priorityMetrics, quotaMetrics } from "#src/analysis/metrics/definitions/priority-and-quota-metrics.ts";
import { rateLimitMetrics } from "#src/analysis/metrics/definitions/rate-limit-metrics.ts";
import { retryMetrics } from "#src/analysis/metrics/definitions/retry-metrics.ts";
import { isVendorScaled } from "#src/analysis/metrics/text/resource-text.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import type { PriorityReport, QuotaReport } from "#src/core/results/traffic-control-reports.ts";
import { findById } from "#src/core/util/collections.ts";
import { capitalize, formatMultiple } from "#src/core/util/format.ts";
import { metricEntries } from "#src/editor/shared/metric-entry.tsx";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import styles from "./inspector.module.css";
import { MetricGroup } from "./metric-group.tsx";
import { hasUtilizationBar, NodeResources } from "./node-usage.tsx";

const capacityMetricIds: readonly MetricNameOf<"node">[] = [
  "demandPerSecond",
  "utilization",
  "residenceMs.p99",
  "residenceMs.mean",
  "waitMs.p99",
  "waitMs.mean",
  "capacityPerSecond",
  "headroom",
  "queueLength",
  "rejectedPerSecond",
  "instancesNeeded",
  "availability",
];
const basicMetricIds: readonly MetricNameOf<"node">[] = ["demandPerSecond", "availability"];

/**
 * Renders the metrics that only some components have, such as active instances, imbalance, rate limits, and retry
 * limits.
 */
function renderOptionalMetrics(report: NodeReport, name: string, hasInstances: boolean): ReactNode {
  const { id, imbalance, rateLimit, peakBacklog } = report;
  const work: readonly MetricNameOf<"work">[] = [
    ...(report.slaAvailability === undefined ? [] : (["sla"] as const)),
    ...(report.instances === null || !hasInstances ? [] : (["instances"] as const)),
    ...(report.abandonedPerSecond > 0 ? (["abandonedPerSecond"] as const) : []),
    ...(report.backlogGrowthPerSecond > 0 ? (["backlogGrowthPerSecond"] as const) : []),
  ];
  const limit: readonly MetricNameOf<"rate-limit">[] = [
    "ratePerSecond",
    "utilization",
    "rejectedPerSecond",
    ...(rateLimit?.policy === "leaky-bucket" ? (["waitMs.mean"] as const) : []),
    "mostAtOnce.requests",
  ];
  const retries = (["safeUpToLoad", "stableUpToLoad", "timeToCollapse"] as const).filter(
    (metric) => retryMetrics[metric].read(report) !== null,
  );
  const peak = ["maxBacklog", "maxDelayMs", "drainMs"] as const;
  const skew = ["busiestOverMean"] as const;
  return (
    <>
      {metricEntries(workloadMetrics, report, name, work, { of: "work", id })}
      {peakBacklog && metricEntries(peakBacklogMetrics, peakBacklog, name, peak, { of: "peak-backlog", id })}
      {imbalance && metricEntries(imbalanceMetrics, imbalance, name, skew, { of: "imbalance", id })}
      {rateLimit && metricEntries(rateLimitMetrics, rateLimit, name, limit, { of: "rate-limit", id })}
      {metricEntries(retryMetrics, report, name, retries, { of: "retries", id })}
    </>
  );
}

export function NodeMetrics({ node, title }: { readonly node: DesignNode; readonly title?: string }) {
  const { id, name = id } = node;
  const report = useSession((state) => findById(state.report?.nodes, id));
  const load = useSession((state) => state.report?.load ?? 1);
  const hasLoad = useSession((state) => hasTraffic(state.design));
  if (report === undefined) return null;
  const hasCapacity = report.capacityPerSecond !== null || report.instances !== null;
  const hasInstances = !isVendorScaled(node);
  const omitted = [!hasInstances && "instancesNeeded", hasLoad && hasUtilizationBar(report) && "utilization"];
  const metricIds = capacityMetricIds.filter((metric) => !omitted.includes(metric));
  const keys = hasCapacity ? metricIds : basicMetricIds;
  const texts = { instancesNeeded: formatInstancesNeeded(report) };
  return (
    <section className={styles["section"]}>
      <MetricGroup
        title={title ?? `Steady state at ${formatMultiple(load)} load`}
        lead={hasLoad && <NodeResources row={report} name={name} />}
      >
        {metricEntries(nodeMetrics, report, name, keys, { of: "node", id }, texts)}
        {renderOptionalMetrics(report, name, hasInstances)}
      </MetricGroup>
      <PriorityAndQuotaMetrics report={report} />
    </section>
  );
}

/** Shows a component's metrics for each priority, and its rejections for each journey with a per-user rate limit. */
function PriorityAndQuotaMetrics({ report: { id, priorities = [], quotas = [] } }: { readonly report: NodeReport }) {
  return [
    ...priorities.map((row) => <PriorityMetricList key={row.priority} id={id} row={row} />),
    ...quotas.map((row) => <QuotaMetricList key={`quota ${row.journey}`} id={id} row={row} />),
  ];
}

function PriorityMetricList({ id, row }: { readonly id: string; readonly row: PriorityReport }) {
  const { priority } = row;
  const name = `${priority} priority`;
  const keys = ["arrivalsPerSecond", "completedPerSecond", "waitMs.mean", "waitMs.p99"] as const;
  return (
    <MetricGroup title={capitalize(name)}>
      {metricEntries(priorityMetrics, row, name, keys, { of: "priority", id, priority })}
    </MetricGroup>
  );
}

function QuotaMetricList({ id, row }: { readonly id: string; readonly row: QuotaReport }) {
  const { journey } = row;
  const keys = ["refusedShare", "refusedPerSecond", "usersOver"] as const;
  const name = useSession(({ design }) => journeyLabel(design, journey));
  return (
    <MetricGroup title={`Per-user rate limit: ${name}`}>
      {metricEntries(quotaMetrics, row, name, keys, { of: "quota", id, journey })}
    </MetricGroup>
  );
}
