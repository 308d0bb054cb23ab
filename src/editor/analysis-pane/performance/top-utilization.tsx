import { totalPeakRate } from "#src/core/compile/peak-rates.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { loadStateOf } from "#src/core/metrics/appearance/node-appearance.ts";
import { nodeMetrics } from "#src/core/metrics/definitions/node-metrics.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { formatLimit, formatMaxRate } from "#src/core/util/format-limit.ts";
import { createMetricCells } from "#src/editor/shared/metric-cells.tsx";
import { Gauge } from "#src/editor/widgets/gauge.tsx";
import { useHighlight } from "../use-highlight.ts";
import charts from "./charts.module.css";
import styles from "../tabs.module.css";

const maxNodes = 3;

/** Lists the components with the highest utilization, and the total traffic at which each saturates. */
export function TopUtilization({ design, report }: { readonly design: Design; readonly report: AnalysisReport }) {
  const highlight = useHighlight();
  const total = totalPeakRate(design);
  const busiest = report.nodes
    .filter(({ capacityPerSecond }) => capacityPerSecond !== null)
    .sort((one, other) => other.offeredUtilization - one.offeredUtilization)
    .slice(0, maxNodes);
  const { cell } = createMetricCells(
    nodeMetrics,
    ({ id }: AnalysisReport["nodes"][number], metric) => ({ of: "node", id, figure: metric }),
    ({ id }) => nodeName(design, id),
  );
  if (busiest.length === 0) return <p className={styles["quiet"]}>No components handle requests yet.</p>;
  return (
    <ol className={charts["gauges"]} aria-label="Components with the highest utilization">
      {busiest.map((node) => {
        const saturation = report.breakingLoads.find((entry) => entry.node === node.id);
        return (
          <li key={node.id}>
            <button type="button" data-part={node.id} onClick={() => highlight([node.id])}>
              {nodeName(design, node.id)}
            </button>
            <Gauge utilization={node.offeredUtilization} state={loadStateOf(node)} />
            <span data-state={loadStateOf(node)}>{cell(node, "utilization", undefined, true)}</span>
            <span className={styles["quiet"]}>
              {saturation === undefined
                ? ""
                : `max ${total === 0 ? formatLimit(saturation.load) : formatMaxRate(saturation.load * total)}`}
            </span>
          </li>
        );
      })}
    </ol>
  );
}
