import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { recoveryMetrics } from "#src/core/metrics/definitions/recovery-metrics.ts";
import { maxCostClass, recoveryStrategyTitles, suggestRecoveryStrategy } from "#src/core/metrics/text/data-text.ts";
import type { RecoveryReport } from "#src/core/results/data-store-report.ts";
import { formatCompactDuration } from "#src/core/util/format.ts";
import { createMetricCells } from "#src/editor/shared/metric-cells.tsx";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import { NodeNamesButton } from "../node-names-button.tsx";
import styles from "./risk-tables.module.css";

const objectiveLabels = { true: "meets objective", false: "misses objective", null: "" } as const;

/** Shows the recovery strategy, recovery time, data loss, and cost tier for each region outage. */
export function RecoveryTable({ design, rows }: { readonly design: Design; readonly rows: readonly RecoveryReport[] }) {
  const { cell } = createMetricCells(
    recoveryMetrics,
    ({ region }: RecoveryReport, metric) => ({ of: "recovery", id: region, figure: metric }),
    ({ region }) => (region === null ? "the whole design" : nodeName(design, region)),
  );
  const durationCell = (row: RecoveryReport, of: "downMs" | "lossMs", meets: boolean | null, unknown: string) => {
    const range = row[of];
    return (
      <span className={styles["pair"]}>
        {range === null ? (
          <span className={meets === false ? styles["warning"] : undefined}>{unknown}</span>
        ) : (
          cell(row, `${of}.most`, formatDurationRange(range))
        )}
        <span className={meets === false ? styles["warning"] : styles["secondary"]}>{objectiveLabels[`${meets}`]}</span>
      </span>
    );
  };
  const columns: readonly Column<RecoveryReport>[] = [
    {
      id: "name",
      header: "Failed region",
      cell: (row) => (
        <span className={styles["name"]}>
          {row.region === null ? "Single region" : <NodeNamesButton design={design} nodes={[row.region]} />}
          <span className={styles["secondary"]}>
            {row.strategy === "none" ? (
              "No backup or second region is configured."
            ) : (
              <>
                {recoveryStrategyTitles[row.strategy]} ({row.isStated ? "configured" : "inferred"}), cost tier{" "}
                {cell(row, "costClass", `${row.costClass} of ${maxCostClass}`)}
              </>
            )}
          </span>
          <StrategySuggestion row={row} />
        </span>
      ),
    },
    {
      id: "time",
      header: "Recovery time",
      align: "end",
      cell: (row) => durationCell(row, "downMs", row.meetsTime, "unknown"),
    },
    {
      id: "loss",
      header: "Data loss",
      align: "end",
      cell: (row) => durationCell(row, "lossMs", row.meetsLoss, row.strategy === "none" ? "all" : "unbounded"),
    },
  ];
  return (
    <Table
      caption="Recovery from a region outage"
      columns={columns}
      rows={rows}
      rowKey={(row) => row.region ?? "everything"}
    />
  );
}

function StrategySuggestion({ row }: { readonly row: RecoveryReport }) {
  const suggestion = suggestRecoveryStrategy(row);
  return suggestion === null ? null : <span className={styles["secondary"]}>{suggestion}.</span>;
}

function formatDurationRange({ least, most }: NonNullable<RecoveryReport["downMs"]>): string {
  const end = most === 0 ? "none" : formatCompactDuration(most, { digits: 2 });
  return least === most ? end : `${formatCompactDuration(least, { digits: 2 })} to ${end}`;
}
