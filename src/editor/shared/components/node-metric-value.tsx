import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { componentCost } from "#src/analysis/metrics/definitions/cost-metrics.ts";
import type { MetricNameOf } from "#src/analysis/metrics/definitions/explain-metric.ts";
import { formatMetricCompact } from "#src/analysis/metrics/definitions/metric-definition.ts";
import { nodeMetrics } from "#src/analysis/metrics/definitions/node-metrics.ts";
import { loadStateOf } from "#src/analysis/metrics/text/utilization-text.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { MetricLink } from "../metric-entry.tsx";
import styles from "./node-metric-value.module.css";

interface NodeMetricValueProps {
  readonly metric: MetricNameOf<"node">;
  readonly row: NodeReport | undefined;
  readonly node: DesignNode;
}

/** Shows one summary metric of a component. If the design has no traffic, only the cost has a value. */
export function NodeMetricValue({ metric, row, node: { id, name = id } }: NodeMetricValueProps) {
  const designHasTraffic = useSession((state) => hasTraffic(state.design));
  const monthlyCost = useSession(({ report }) =>
    report && metric === "monthlyCost" ? componentCost(report, id) : null,
  );
  const isMissing =
    row === undefined || !(isMetricApplicable(row, metric) && (designHasTraffic || metric === "monthlyCost"));
  if (isMissing) return <span className={styles["quiet"]}>–</span>;
  return (
    <span className={styles["figure"]} data-state={metric === "utilization" ? loadStateOf(row) : undefined}>
      <MetricLink
        metric={
          metric === "monthlyCost" ? { of: "component-cost", id, figure: metric } : { of: "node", id, figure: metric }
        }
        label={`${nodeMetrics[metric].title} of ${name}`}
        strong
      >
        {formatMetricCompact(nodeMetrics[metric], { ...row, monthlyCost })}
      </MetricLink>
    </span>
  );
}

/** A component with no capacity limit has no utilization or latency. */
function isMetricApplicable({ capacityPerSecond }: NodeReport, metric: MetricNameOf<"node">): boolean {
  return capacityPerSecond !== null || metric === "demandPerSecond" || metric === "monthlyCost";
}
