import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { shardingMetrics } from "#src/core/metrics/definitions/sharding-metrics.ts";
import type { ShardingReport } from "#src/core/results/data-store-report.ts";
import { formatMultiple, formatPercent } from "#src/core/util/format.ts";
import { createMetricCells, ShardMetrics } from "#src/editor/shared/metric-cells.tsx";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import { NodeNamesButton } from "../node-names-button.tsx";
import styles from "./risk-tables.module.css";

/** Shows shard load balance, the keys moved by adding a shard, and the latency of scatter-gather reads. */
export function ShardingTable({ design, rows }: { readonly design: Design; readonly rows: readonly ShardingReport[] }) {
  const { cell } = createMetricCells(
    shardingMetrics,
    ({ node }: ShardingReport, metric) => ({ of: "sharding", id: node, figure: metric }),
    ({ node }) => nodeName(design, node),
  );
  const columns: readonly Column<ShardingReport>[] = [
    {
      id: "name",
      header: "Component",
      cell: (row) => (
        <span className={styles["name"]}>
          <NodeNamesButton design={design} nodes={[row.node]} />
          <span className={styles["secondary"]}>
            {cell(row, "shards")} shards
            {row.hottest !== null && row.hottestOverMean > 1.005 ? `, busiest: ${nodeName(design, row.hottest)}` : null}
          </span>
          {row.scattered === null ? null : (
            <span className={styles["secondary"]}>
              {cell(row, "scattered.shareOfReads")} of reads query {row.scattered.shardsAsked} shards in parallel: p99{" "}
              {cell(row, "scattered.slowestP99Ms")} instead of {cell(row, "scattered.oneP99Ms")}
            </span>
          )}
        </span>
      ),
    },
    {
      id: "hottest",
      header: "Busiest",
      align: "end",
      cell: (row) => (
        <span className={styles["pair"]}>
          {cell(row, "hottestUtilization")}
          {row.hottestOverMean > 1.005 ? (
            cell(row, "hottestOverMean", `${formatMultiple(row.hottestOverMean)} mean`)
          ) : (
            <span className={styles["nowrap"]}>balanced</span>
          )}
        </span>
      ),
    },
    {
      id: "moved",
      header: "Keys moved (+1)",
      align: "end",
      cell: (row) => {
        if (row.placement === "slots") return cell(row, "movedBySlots");
        if (row.placement === "modulo") return cell(row, "movedByModulo");
        return (
          <span className={styles["pair"]}>
            {cell(row, "movedBySlots", `${formatPercent(row.movedBySlots, { digits: 2 })} hash ring`)}
            {cell(row, "movedByModulo", `${formatPercent(row.movedByModulo, { digits: 2 })} modulo`)}
          </span>
        );
      },
    },
  ];
  return (
    <>
      <Table caption="Sharding by component" columns={columns} rows={rows} rowKey={(row) => row.node} />
      {rows.map((row) => (
        <ShardMetrics key={row.node} design={design} sharding={row} />
      ))}
    </>
  );
}
