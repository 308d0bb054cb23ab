import type { ReactNode } from "react";
import { circuitBreakerMetrics } from "#src/core/metrics/definitions/circuit-breaker-metrics.ts";
import { edgeMetrics } from "#src/core/metrics/definitions/edge-metrics.ts";
import { edgeResourceMetrics, edgeResourceUsage } from "#src/core/metrics/definitions/edge-resource-metrics.ts";
import type { MetricNameOf } from "#src/core/metrics/definitions/explain-metric.ts";
import type { EdgeReport } from "#src/core/results/analysis-report.ts";
import { MetricEntry } from "#src/editor/shared/metric-entry.tsx";
import styles from "./inspector.module.css";

interface EdgeMetricListProps {
  readonly report: EdgeReport;
  /** The connection's display name, such as "Links API → Link store". */
  readonly edgeName: string;
}

/** Shows a connection's traffic, and the metrics of its connection pool, network link, and circuit breaker. */
export function EdgeMetricList({ report, edgeName }: EdgeMetricListProps) {
  const metricIds = ["callsPerSecond", "unansweredPerSecond", "bytesPerSecond", "networkMs", "hitRatio"] as const;
  return (
    <>
      <dl className={styles["metrics"]}>
        {metricIds
          .filter((metric) => report[metric] !== undefined)
          .map((metric) => (
            <MetricEntry
              key={metric}
              reference={{ of: "edge", id: report.id, figure: metric }}
              definition={edgeMetrics[metric]}
              row={report}
              subject={edgeName}
            />
          ))}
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
  const metricIds: readonly MetricNameOf<"link">[] = [
    resource === "link" ? "transmissionMs" : "size",
    "utilization",
    "capacityPerSecond",
    "waitMs.mean",
    "waitMs.p99",
    row.saturated ? "backlogGrowthPerSecond" : "queueLength",
  ];
  const saturatedText: Partial<Record<MetricNameOf<"link">, string>> = {
    utilization: "saturated",
    "waitMs.mean": "unbounded",
    "waitMs.p99": "unbounded",
  };
  return (
    <MetricGroup title={title}>
      {metricIds.map((metric) => (
        <MetricEntry
          key={metric}
          reference={{ of: resource, id: report.id, figure: metric }}
          definition={edgeResourceMetrics[metric]}
          row={row}
          subject={edgeName}
          text={row.saturated ? saturatedText[metric] : undefined}
        />
      ))}
    </MetricGroup>
  );
}

function CircuitBreakerMetricList({ report, edgeName }: EdgeMetricListProps) {
  const { id, circuitBreaker } = report;
  if (circuitBreaker === null) return null;
  return (
    <MetricGroup title="Circuit breaker">
      {(["refusedShare", "rejectedPerSecond", "failureRatio", "meanClosedMs"] as const).map((metric) => (
        <MetricEntry
          key={metric}
          reference={{ of: "circuit-breaker", id, figure: metric }}
          definition={circuitBreakerMetrics[metric]}
          row={circuitBreaker}
          subject={edgeName}
          text={metric === "meanClosedMs" && circuitBreaker.refusedShare === 0 ? "always" : undefined}
        />
      ))}
    </MetricGroup>
  );
}

function MetricGroup({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <>
      <h4>{title}</h4>
      <dl className={styles["metrics"]}>{children}</dl>
    </>
  );
}
