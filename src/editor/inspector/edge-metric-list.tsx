import { circuitBreakerMetrics } from "#src/analysis/metrics/definitions/circuit-breaker-metrics.ts";
import { edgeMetrics } from "#src/analysis/metrics/definitions/edge-metrics.ts";
import { edgeResourceMetrics, edgeResourceUsage } from "#src/analysis/metrics/definitions/edge-resource-metrics.ts";
import type { MetricNameOf } from "#src/analysis/metrics/definitions/explain-metric.ts";
import type { EdgeReport } from "#src/core/results/analysis-report.ts";
import { isOverloadedOrBlocked } from "#src/core/results/loads-report.ts";
import { metricEntries } from "#src/editor/shared/metric-entry.tsx";
import styles from "./inspector.module.css";
import { MetricGroup } from "./metric-group.tsx";

interface EdgeMetricListProps {
  readonly report: EdgeReport;
  /** The connection's display name, such as "Links API → Link store". */
  readonly edgeName: string;
}

/** Shows a connection's traffic, and the metrics of its connection pool, network link, and circuit breaker. */
export function EdgeMetricList({ report, edgeName }: EdgeMetricListProps) {
  const metricIds = ["demandPerSecond", "unansweredPerSecond", "bytesPerSecond", "networkMs", "hitRatio"] as const;
  const keys = metricIds.filter((metric) => report[metric] !== undefined);
  return (
    <>
      <dl className={styles["metrics"]}>
        {metricEntries(edgeMetrics, report, edgeName, keys, { of: "edge", id: report.id })}
      </dl>
      <ResourceMetricList report={report} edgeName={edgeName} resource="connections" title="Connection pool" />
      <ResourceMetricList report={report} edgeName={edgeName} resource="link" title="Network link" />
      <CircuitBreakerMetricList report={report} edgeName={edgeName} />
    </>
  );
}

interface ResourceMetricListProps extends EdgeMetricListProps {
  readonly resource: "connections" | "link";
  readonly title: string;
}

function ResourceMetricList({ report, edgeName, resource, title }: ResourceMetricListProps) {
  const row = edgeResourceUsage(report, resource);
  if (row === null) return null;
  const hasBacklog = isOverloadedOrBlocked(row) && row.waitMs.mean === null;
  const metricIds: readonly MetricNameOf<"link">[] = [
    resource === "link" ? "transmissionMs" : "size",
    "utilization",
    "capacityPerSecond",
    "waitMs.mean",
    "waitMs.p99",
    hasBacklog ? "backlogGrowthPerSecond" : "queueLength",
  ];
  const backlogText: Partial<Record<MetricNameOf<"link">, string>> = {
    "waitMs.mean": "unbounded",
    "waitMs.p99": "unbounded",
  };
  return (
    <MetricGroup title={title}>
      {metricEntries(
        edgeResourceMetrics,
        row,
        edgeName,
        metricIds,
        { of: resource, id: report.id },
        hasBacklog ? backlogText : {},
      )}
    </MetricGroup>
  );
}

function CircuitBreakerMetricList({ report, edgeName }: EdgeMetricListProps) {
  const { id, circuitBreaker } = report;
  if (circuitBreaker === null) return null;
  return (
    <MetricGroup title="Circuit breaker">
      {metricEntries(
        circuitBreakerMetrics,
        circuitBreaker,
        edgeName,
        ["refusedShare", "rejectedPerSecond", "failureRatio", "meanClosedMs"],
        { of: "circuit-breaker", id },
        circuitBreaker.refusedShare === 0 ? { meanClosedMs: "always" } : {},
      )}
    </MetricGroup>
  );
}
