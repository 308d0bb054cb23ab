import type { Design } from "#src/core/design/document.ts";
import { nodeName, nodeNames } from "#src/core/design/names.ts";
import { autoscalingMetrics } from "#src/core/metrics/definitions/autoscaling-metrics.ts";
import { type Backlog, backlogMetrics } from "#src/core/metrics/definitions/backlog-metrics.ts";
import { volumeMetrics } from "#src/core/metrics/definitions/growth-metrics.ts";
import { metricTitle } from "#src/core/metrics/definitions/metric-definition.ts";
import type { AutoscalingReport, VolumeReport } from "#src/core/results/data-report.ts";
import { capitalize, formatCount } from "#src/core/util/format.ts";
import { createMetricCells } from "#src/editor/shared/metric-cells.tsx";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import styles from "./risk-tables.module.css";

interface BacklogRow extends Backlog {
  readonly id: string;
}

/** Shows each consumer's backlog growth, its backlog after a 1 min outage, and the time until messages are lost. */
export function BacklogsTable({ design, rows }: { readonly design: Design; readonly rows: readonly BacklogRow[] }) {
  const { cell } = createMetricCells(
    backlogMetrics,
    ({ id }: BacklogRow, metric) => ({ of: "backlog", id, figure: metric }),
    ({ id }) => nodeName(design, id),
  );
  const columns: readonly Column<BacklogRow>[] = [
    {
      id: "name",
      header: "Consumer",
      cell: (row) => (
        <span className={styles["name"]}>
          {nodeName(design, row.id)}
          <span className={styles["secondary"]}>
            reads from {nodeNames(design, row.brokers).join(", ")}
            {row.idleInstances > 0 ? (
              <>, {cell(row, "idleInstances", `${formatCount(row.idleInstances)} idle`)}</>
            ) : null}
          </span>
        </span>
      ),
    },
    {
      id: "growth",
      header: "Growth, dead letters",
      align: "end",
      cell: (row) => (
        <span className={styles["pair"]}>
          {cell(row, "growthPerSecond")}
          {cell(row, "deadLettersPerSecond")}
        </span>
      ),
    },
    {
      id: "outage",
      header: "1 min outage",
      align: "end",
      cell: (row) => (
        <span className={styles["pair"]}>
          {cell(row, "outageMinute.backlog")}
          {cell(row, "outageMinute.drainMs")}
        </span>
      ),
    },
    {
      id: "loses",
      header: "Time to loss",
      align: "end",
      cell: (row) => (
        <span className={styles["pair"]}>
          {cell(row, "losesAfterMs")}
          {cell(row, "losesAfterOutageMs")}
        </span>
      ),
    },
  ];
  return <Table caption="Backlog by consumer" columns={columns} rows={rows} rowKey={(row) => row.id} />;
}

/** Shows each autoscaled component's instances, scale-up delay, and backlog if the load doubles. */
export function AutoscalingTable({
  design,
  rows,
}: {
  readonly design: Design;
  readonly rows: readonly AutoscalingReport[];
}) {
  const { cell, column } = createMetricCells(
    autoscalingMetrics,
    ({ node }: AutoscalingReport, metric) => ({ of: "autoscaling", id: node, figure: metric }),
    ({ node }) => nodeName(design, node),
  );
  const columns: readonly Column<AutoscalingReport>[] = [
    {
      id: "name",
      header: "Component",
      cell: (row) => (
        <span className={styles["name"]}>
          {nodeName(design, row.node)}
          <span className={styles["secondary"]}>
            {formatCount(row.minInstances)} to {formatCount(row.maxInstances)} instances
          </span>
        </span>
      ),
    },
    column("instances"),
    column("reactionMs"),
    {
      id: "doubling",
      header: "At 2× load",
      align: "end",
      cell: (row) => (
        <span className={styles["pair"]}>
          {cell(row, "backlog")}
          {cell(row, "drainMs")}
        </span>
      ),
    },
  ];
  return <Table caption="Autoscaling by component" columns={columns} rows={rows} rowKey={(row) => row.node} />;
}

/** Shows the daily data volume, ingest bandwidth, and total storage that the requirements imply. */
export function VolumeTable({ volume }: { readonly volume: VolumeReport }) {
  const { cell } = createMetricCells(
    volumeMetrics,
    (_volume: VolumeReport, metric) => ({ of: "volume", figure: metric }),
    () => null,
  );
  const columns: readonly Column<keyof typeof volumeMetrics>[] = [
    { id: "name", header: "Metric", cell: (metric) => capitalize(metricTitle(volumeMetrics[metric], volume)) },
    { id: "amount", header: "Value", align: "end", cell: (metric) => cell(volume, metric) },
  ];
  const rows = ["bytesPerDay", "ingestBitsPerSecond", "bytesKept"] as const;
  return (
    <Table caption="Data volume from the requirements" columns={columns} rows={rows} rowKey={(metric) => metric} />
  );
}
