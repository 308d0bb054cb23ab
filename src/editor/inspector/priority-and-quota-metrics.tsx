import { journeyName } from "#src/core/design/names.ts";
import { priorityMetrics, quotaMetrics } from "#src/core/metrics/definitions/priority-and-quota-metrics.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import type { PriorityReport, QuotaReport } from "#src/core/results/priority-quota-reports.ts";
import { capitalize } from "#src/core/util/format.ts";
import { MetricEntry } from "#src/editor/shared/metric-entry.tsx";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import styles from "./inspector.module.css";

/** Shows a component's metrics for each priority, and its rejections for each journey with a per-user rate limit. */
export function PriorityAndQuotaMetrics({
  report: { id, priorities = [], quotas = [] },
}: {
  readonly report: NodeReport;
}) {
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
