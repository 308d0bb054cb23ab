import type { ReactNode } from "react";
import type { DesignNode } from "#src/core/design/document.ts";
import { journeyName } from "#src/core/design/names.ts";
import type { MetricNameOf } from "#src/core/metrics/definitions/explain-metric.ts";
import { imbalanceMetrics } from "#src/core/metrics/definitions/imbalance-metrics.ts";
import { nodeMetrics, workloadMetrics } from "#src/core/metrics/definitions/node-metrics.ts";
import { peakBacklogMetrics } from "#src/core/metrics/definitions/peak-backlog-metrics.ts";
import { priorityMetrics, quotaMetrics } from "#src/core/metrics/definitions/priority-and-quota-metrics.ts";
import { rateLimitMetrics } from "#src/core/metrics/definitions/rate-limit-metrics.ts";
import { retryMetrics } from "#src/core/metrics/definitions/retry-metrics.ts";
import { isVendorScaled } from "#src/core/metrics/text/resource-text.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import type { PriorityReport, QuotaReport } from "#src/core/results/traffic-control-reports.ts";
import { findById } from "#src/core/util/collections.ts";
import { capitalize, formatMultiple } from "#src/core/util/format.ts";
import { MetricEntry } from "#src/editor/shared/metric-entry.tsx";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import styles from "./inspector.module.css";

const capacityMetricIds: readonly MetricNameOf<"node">[] = [
  "arrivalsPerSecond",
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
  "monthlyCost",
];
const basicMetricIds: readonly MetricNameOf<"node">[] = ["arrivalsPerSecond", "availability", "monthlyCost"];

/**
 * Renders the metrics that only some components have, such as active instances, imbalance, rate limits, and retry
 * limits.
 */
function renderOptionalMetrics(report: NodeReport, name: string): readonly ReactNode[] {
  const { id, imbalance, rateLimit, peakBacklog } = report;
  const work: readonly MetricNameOf<"work">[] = [
    ...(report.instances === null ? [] : (["instances"] as const)),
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
  return [
    ...work.map((metric) => (
      <MetricEntry
        key={metric}
        reference={{ of: "work", id, figure: metric }}
        definition={workloadMetrics[metric]}
        row={report}
        subject={name}
      />
    )),
    ...(peakBacklog === undefined
      ? []
      : (["maxBacklog", "maxDelayMs", "drainMs"] as const).map((metric) => (
          <MetricEntry
            key={metric}
            reference={{ of: "peak-backlog", id, figure: metric }}
            definition={peakBacklogMetrics[metric]}
            row={peakBacklog}
            subject={name}
          />
        ))),
    imbalance === null ? null : (
      <MetricEntry
        key="imbalance"
        reference={{ of: "imbalance", id, figure: "busiestOverMean" }}
        definition={imbalanceMetrics.busiestOverMean}
        row={imbalance}
        subject={name}
      />
    ),
    ...(rateLimit === null
      ? []
      : limit.map((metric) => (
          <MetricEntry
            key={`limit ${metric}`}
            reference={{ of: "rate-limit", id, figure: metric }}
            definition={rateLimitMetrics[metric]}
            row={rateLimit}
            subject={name}
          />
        ))),
    ...retries.map((metric) => (
      <MetricEntry
        key={metric}
        reference={{ of: "retries", id, figure: metric }}
        definition={retryMetrics[metric]}
        row={report}
        subject={name}
      />
    )),
  ];
}

export function NodeMetrics({ node, title }: { readonly node: DesignNode; readonly title?: string }) {
  const { id, name = id } = node;
  const report = useSession((state) => findById(state.report?.nodes, id));
  const load = useSession((state) => state.report?.load ?? 1);
  if (report === undefined) return null;
  const hasCapacity = report.capacityPerSecond !== null;
  const metricIds = capacityMetricIds.filter((metric) => metric !== "instancesNeeded" || !isVendorScaled(node));
  return (
    <section className={styles["section"]}>
      <h4>{title ?? `Steady state at ${formatMultiple(load)} load`}</h4>
      <dl className={styles["metrics"]}>
        {(hasCapacity ? metricIds : basicMetricIds).map((metric) => (
          <MetricEntry
            key={metric}
            reference={{ of: "node", id, figure: metric }}
            definition={nodeMetrics[metric]}
            row={report}
            subject={name}
          />
        ))}
        {renderOptionalMetrics(report, name)}
      </dl>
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
  return (
    <>
      <h4>{capitalize(priority)} priority</h4>
      <dl className={styles["metrics"]}>
        {(["arrivalsPerSecond", "completedPerSecond", "waitMs.mean", "waitMs.p99"] as const).map((metric) => (
          <MetricEntry
            key={metric}
            reference={{ of: "priority", id, priority, figure: metric }}
            definition={priorityMetrics[metric]}
            row={row}
            subject={`${priority} priority`}
          />
        ))}
      </dl>
    </>
  );
}

function QuotaMetricList({ id, row }: { readonly id: string; readonly row: QuotaReport }) {
  const { journey } = row;
  const name = useSession(({ design }) => journeyName(design, journey));
  return (
    <>
      <h4>Per-user rate limit for {name}</h4>
      <dl className={styles["metrics"]}>
        {(["refusedShare", "refusedPerSecond", "usersOver"] as const).map((metric) => (
          <MetricEntry
            key={metric}
            reference={{ of: "quota", id, journey, figure: metric }}
            definition={quotaMetrics[metric]}
            row={row}
            subject={name}
          />
        ))}
      </dl>
    </>
  );
}
