import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { replicaMetrics, staleReadMetric } from "#src/core/metrics/definitions/replication-metrics.ts";
import type { QuorumReport, ReplicaReport } from "#src/core/results/data-report.ts";
import { unique } from "#src/core/util/collections.ts";
import { groupSimilarRows, summarizeNames } from "#src/core/util/group-similar-rows.ts";
import { createMetricCells } from "#src/editor/shared/metric-cells.tsx";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import { NodeNamesButton } from "../node-names-button.tsx";
import styles from "./risk-tables.module.css";

/** Builds columns for the probability of a stale read 1, 10, and 100 ms after a write. */
function staleColumns<Row extends { readonly node: string; readonly staleAfter: ReplicaReport["staleAfter"] | null }>(
  design: Design,
  idOf: (row: Row) => string,
): readonly Column<Row>[] {
  return [1, 10, 100].map((afterMs) =>
    createMetricCells(
      { probability: staleReadMetric(afterMs) },
      (row: Row, metric) => ({ of: "stale-read", id: idOf(row), figure: metric, afterMs }),
      ({ node }) => nodeName(design, node),
    ).column("probability", { id: `stale-${afterMs}` }),
  );
}

export function ReplicasTable({ design, rows }: { readonly design: Design; readonly rows: readonly ReplicaReport[] }) {
  const { cell } = createMetricCells(
    replicaMetrics,
    ({ edge }: ReplicaReport, metric) => ({ of: "copy", id: edge, figure: metric }),
    ({ node }) => nodeName(design, node),
  );
  const groups = groupSimilarRows(rows, ["node", "primary", "edge"]);
  const similarByEdge = new Map(groups.map(({ row, all }) => [row.edge, all]));
  const columns: readonly Column<ReplicaReport>[] = [
    {
      id: "name",
      header: "Replica",
      cell: (row) => {
        const all = similarByEdge.get(row.edge) ?? [row];
        const primaries = unique(all.map(({ primary }) => nodeName(design, primary)));
        return (
          <span className={styles["name"]}>
            <NodeNamesButton design={design} nodes={all.map(({ node }) => node)} />
            <span className={styles["secondary"]}>
              {row.mode === "synchronous" ? "sync replica of" : "async replica of"} {summarizeNames(primaries)}
            </span>
          </span>
        );
      },
    },
    {
      id: "lag",
      header: "Lag (mean, p99)",
      align: "end",
      cell: (row) => (
        <span className={styles["pair"]}>
          {cell(row, "lag.mean")}
          {cell(row, "lag.p99")}
        </span>
      ),
    },
    ...staleColumns<ReplicaReport>(design, (row) => row.edge),
  ];
  return (
    <Table
      caption="Replication lag and stale reads by replica"
      columns={columns}
      rows={groups.map(({ row }) => row)}
      rowKey={(row) => row.edge}
    />
  );
}

/** Shows each quorum-replicated data store's quorum sizes and stale read probability. */
export function QuorumsTable({ design, rows }: { readonly design: Design; readonly rows: readonly QuorumReport[] }) {
  const columns: readonly Column<QuorumReport>[] = [
    {
      id: "name",
      header: "Data store",
      cell: (row) => (
        <span className={styles["name"]}>
          {nodeName(design, row.node)}
          <span className={styles["secondary"]}>
            {`N ${row.replicas}, W ${row.writeQuorum}, R ${row.readQuorum}: `}
            {row.overlaps ? "W + R > N, no stale reads" : "W + R ≤ N"}
          </span>
        </span>
      ),
    },
    ...staleColumns<QuorumReport>(design, (row) => row.node),
  ];
  return <Table caption="Quorums and stale reads" columns={columns} rows={rows} rowKey={(row) => row.node} />;
}
