import type { ReactNode } from "react";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { dataStoreMetrics } from "#src/core/metrics/definitions/data-store-metrics.ts";
import {
  describeFullRecovery,
  describePartitionBehavior,
  splitBrainDescriptions,
} from "#src/core/metrics/text/data-text.ts";
import type { StoreReport } from "#src/core/results/data-store-report.ts";
import { formatCompactDuration, formatCount } from "#src/core/util/format.ts";
import { groupSimilarRows, type SimilarRowGroup } from "#src/core/util/group-similar-rows.ts";
import { formatCountOf } from "#src/core/util/plurals.ts";
import { createMetricCells } from "#src/editor/shared/metric-cells.tsx";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import { NodeNamesButton } from "../node-names-button.tsx";
import styles from "./risk-tables.module.css";

type Row = SimilarRowGroup<StoreReport>;

/** Shows how each data store handles a network partition, one replica failure, and the failure of all replicas. */
export function StoreFailureTable({
  design,
  rows,
}: {
  readonly design: Design;
  readonly rows: readonly StoreReport[];
}) {
  const { cell } = createMetricCells(
    dataStoreMetrics,
    ({ node }: StoreReport, metric) => ({ of: "store", id: node, figure: metric }),
    ({ node }) => nodeName(design, node),
  );
  const columns: readonly Column<Row>[] = [
    {
      id: "name",
      header: "Data store",
      cell: ({ row, all }) => (
        <span className={styles["name"]}>
          <NodeNamesButton design={design} nodes={all.map(({ node }) => node)} />
          <span className={styles["secondary"]}>
            In a network partition, it{" "}
            {row.underPartition === "consistent" ? "stays consistent (CP)" : "stays available (AP)"}:{" "}
            {describePartitionBehavior(row)}.
          </span>
          {row.splitBrain === null ? null : (
            <span className={styles["secondary"]} data-warning={row.splitBrain !== "even-members"}>
              {splitBrainDescriptions[row.splitBrain]}
            </span>
          )}
        </span>
      ),
    },
    {
      id: "tolerates",
      header: "Failures tolerated",
      align: "end",
      cell: ({ row }) => (
        <span className={styles["pair"]}>
          {cell(row, "tolerates.writes", `writes: ${formatCount(row.tolerates.writes)}`)}
          {cell(row, "tolerates.reads", `reads: ${formatCount(row.tolerates.reads)}`)}
        </span>
      ),
    },
    {
      id: "one",
      header: "One fails",
      align: "end",
      cell: ({ row }) => {
        const { downMs, lostWrites, meetsTime, meetsLoss } = row.oneLost;
        const recoveryText = describeFullRecovery(row.oneLost);
        return (
          <span className={styles["pair"]}>
            {cell(
              row,
              "oneLost.downMs",
              highlightIfMissed(formatDowntime(downMs), recoveryText === "" ? meetsTime : null),
            )}
            {recoveryText === "" ? null : highlightIfMissed(recoveryText, meetsTime)}
            {cell(row, "oneLost.lostWrites", highlightIfMissed(formatLostWrites(lostWrites), meetsLoss))}
          </span>
        );
      },
    },
    {
      id: "all",
      header: "All fail",
      align: "end",
      cell: ({ row }) => {
        const { allLost } = row;
        if (allLost === null) return "–";
        const dataLossText =
          allLost.lossMs === null ? "all data" : `last ${formatCompactDuration(allLost.lossMs, { digits: 2 })}`;
        return (
          <span className={styles["pair"]}>
            {cell(row, "allLost.downMs", highlightIfMissed(formatDowntime(allLost.downMs), allLost.meetsTime))}
            {cell(row, "allLost.lossMs", highlightIfMissed(dataLossText, allLost.meetsLoss))}
          </span>
        );
      },
    },
  ];
  return (
    <Table
      caption="Failure behavior by data store"
      columns={columns}
      rows={groupSimilarRows(rows, ["node"])}
      rowKey={({ row }) => row.node}
    />
  );
}

/** Highlights a value that misses the RTO or RPO, and adds a note for screen readers. */
function highlightIfMissed(text: string, meets: boolean | null): ReactNode {
  if (meets !== false) return text;
  return (
    <span className={styles["warning"]}>
      {text}
      <VisuallyHidden>, misses the recovery objective</VisuallyHidden>
    </span>
  );
}

function formatDowntime(downMs: number): string {
  return downMs === 0 ? "no downtime" : formatCompactDuration(downMs, { digits: 2 });
}

function formatLostWrites(lostWrites: number | null): string {
  if (lostWrites === null) return "unbounded";
  if (lostWrites === 0) return "0 writes";
  if (lostWrites < 1) return "< 1 write";
  const count = Math.round(lostWrites);
  return formatCountOf(count, "write");
}
