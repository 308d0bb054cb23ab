import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { cacheMetrics } from "#src/core/metrics/definitions/cache-metrics.ts";
import type { UnflushedWrites } from "#src/core/metrics/unflushed-writes.ts";
import { formatCount } from "#src/core/util/format.ts";
import { formatCompactDuration } from "#src/core/util/format-compact.ts";
import { MetricLink } from "#src/editor/shared/metric-link.tsx";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import { NodeNamesButton } from "../node-names-button.tsx";
import styles from "./risk-tables.module.css";

/** Shows the acknowledged writes that each write-behind cache loses in a crash. */
export function UnflushedWritesTable({
  design,
  rows,
}: {
  readonly design: Design;
  readonly rows: readonly UnflushedWrites[];
}) {
  const columns: readonly Column<UnflushedWrites>[] = [
    {
      id: "name",
      header: "Cache",
      cell: ({ node, meetsRpo }) => (
        <span className={styles["name"]}>
          <NodeNamesButton design={design} nodes={[node]} />
          {meetsRpo === null ? null : (
            <span className={styles["secondary"]}>{meetsRpo ? "meets the RPO" : "misses the RPO"}</span>
          )}
        </span>
      ),
    },
    {
      id: "window",
      header: "Loss window",
      align: "end",
      cell: ({ node, windowMs, meetsRpo }) => (
        <MetricLink
          metric={{ of: "cache", id: node, figure: "storeLagMs" }}
          label={`${cacheMetrics.storeLagMs.title} of ${nodeName(design, node)}`}
        >
          <span className={meetsRpo === false ? styles["warning"] : undefined}>
            {formatCompactDuration(windowMs, { digits: 2 })}
          </span>
        </MetricLink>
      ),
    },
    {
      id: "writes",
      header: "Writes lost",
      align: "end",
      cell: ({ node, writes }) => (
        <MetricLink
          metric={{ of: "cache", id: node, figure: "unstoredWrites" }}
          label={`${cacheMetrics.unstoredWrites.title} of ${nodeName(design, node)}`}
        >
          {formatCount(Math.ceil(writes))}
        </MetricLink>
      ),
    },
  ];
  return <Table caption="Unflushed writes by cache" columns={columns} rows={rows} rowKey={({ node }) => node} />;
}
