import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { readSourceMetrics } from "#src/core/metrics/definitions/read-source-metrics.ts";
import { consistencyTitles, describeStaleSource } from "#src/core/metrics/text/data-text.ts";
import type { ReadReport } from "#src/core/results/data-report.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { formatRate } from "#src/core/util/format.ts";
import { groupSimilarRows } from "#src/core/util/group-similar-rows.ts";
import { createMetricCells } from "#src/editor/shared/metric-cells.tsx";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import { useHighlight } from "../use-highlight.ts";
import styles from "./risk-tables.module.css";

interface ConsistencyTableProps {
  readonly design: Design;
  readonly rows: readonly ReadReport[];
}

/** Shows each read journey's required and actual consistency, and what causes its stale reads. */
export function ConsistencyTable({ design, rows }: ConsistencyTableProps) {
  const columns: readonly Column<ReadReport>[] = [
    {
      id: "name",
      header: "Journey",
      cell: (row) => (
        <span className={styles["name"]}>
          {journeyName(design, row.id)}
          <StaleSources design={design} row={row} />
        </span>
      ),
    },
    {
      id: "asked",
      header: "Required, actual",
      align: "end",
      cell: (row) => (
        <span className={styles["pair"]}>
          <span className={styles["nowrap"]}>{consistencyTitles[row.consistency]}</span>
          <span className={row.keepsConsistency ? styles["nowrap"] : styles["warning"]}>
            {consistencyTitles[row.offered]}
          </span>
        </span>
      ),
    },
    {
      id: "stale",
      header: "Stale reads",
      align: "end",
      cell: (row) => <StaleReads design={design} row={row} />,
    },
  ];
  return <Table caption="Consistency by read journey" columns={columns} rows={rows} rowKey={(row) => row.id} />;
}

function StaleSources({ design, row }: { readonly design: Design; readonly row: ReadReport }) {
  const highlight = useHighlight();
  if (row.sources.length === 0) return <span className={styles["secondary"]}>never reads stale data</span>;
  return groupSimilarRows(row.sources, ["node"]).map(({ row: source, all }) => (
    <span key={source.node} className={styles["secondary"]}>
      <button type="button" className={styles["nodeLink"]} onClick={() => highlight(all.map(({ node }) => node))}>
        {describeStaleSource(design, source)}
        {all.length > 1 ? `, or ${all.length - 1} similar` : null}
      </button>
    </span>
  ));
}

/** Shows a journey's total stale read rate. The link explains only the first cause. */
function StaleReads({ design, row }: { readonly design: Design; readonly row: ReadReport }) {
  const measuredSources = row.sources.filter(({ staleReadsPerSecond }) => staleReadsPerSecond !== null);
  const [first] = measuredSources;
  if (first === undefined) return row.sources.length === 0 ? "none" : "unknown";
  const total = sumBy(measuredSources, ({ staleReadsPerSecond }) => staleReadsPerSecond ?? 0);
  const { cell } = createMetricCells(
    readSourceMetrics,
    ({ node }: typeof first, metric) => ({ of: "read-source", id: row.id, node, figure: metric }),
    ({ node }) => `${journeyName(design, row.id)} at ${nodeName(design, node)}`,
  );
  return cell(first, "staleReadsPerSecond", formatRate(total, { digits: 2 }));
}
