import type { JSX, ReactNode } from "react";
import type { Design } from "#src/core/design/document.ts";
import type { MetricReference } from "#src/core/metrics/definitions/explain-metric.ts";
import {
  type DisplayMetric,
  formatMetricCompact,
  metricHeading,
  metricTitle,
} from "#src/core/metrics/definitions/metric-definition.ts";
import { shardMetrics } from "#src/core/metrics/definitions/shard-metrics.ts";
import { formatMissingMetric, formatShardNumbers, shardTable } from "#src/core/metrics/shard-table.ts";
import type { ShardingReport, ShardReport } from "#src/core/results/data-store-report.ts";
import { type Column, Table } from "../widgets/table.tsx";
import { MetricLink } from "./metric-entry.tsx";

interface MetricCells<Row, Id extends string> {
  /** Renders one clickable metric. If given, `text` replaces the number, for example with "never". */
  readonly cell: (row: Row, id: Id, text?: ReactNode, strong?: boolean) => ReactNode;
  /** Creates a table column for one metric, with the heading from its definition. */
  readonly column: (id: Id, overrides?: Partial<Column<Row>>) => Column<Row>;
}

/** Creates table cell and column renderers from metric definitions. */
export function createMetricCells<Row, Id extends string>(
  definitions: Readonly<Record<Id, DisplayMetric<Row>>>,
  referenceTo: (row: Row, id: Id) => MetricReference,
  /** Returns the name of a row's subject, such as "Redirect API", or null for the whole design. */
  ownerOf: (row: Row) => string | null,
): MetricCells<Row, Id> {
  const cell: MetricCells<Row, Id>["cell"] = (row, id, text, strong = false) => {
    const owner = ownerOf(row);
    const title = metricTitle(definitions[id], row);
    return (
      <MetricLink metric={referenceTo(row, id)} label={owner === null ? title : `${title} of ${owner}`} strong={strong}>
        {text ?? formatMetricCompact(definitions[id], row)}
      </MetricLink>
    );
  };
  const column: MetricCells<Row, Id>["column"] = (id, overrides) => ({
    id,
    header: metricHeading(definitions[id]),
    align: "end",
    cell: (row) => cell(row, id),
    ...overrides,
  });
  return { cell, column };
}

interface ShardMetricsProps {
  readonly design: Design;
  readonly sharding: ShardingReport;
}

export function ShardMetrics({ design, sharding }: ShardMetricsProps): JSX.Element | null {
  const table = shardTable(design, sharding);
  if (table === null) return null;
  const { cell, column } = createMetricCells(
    shardMetrics,
    ({ node, index }: ShardReport, metric) => ({ of: "shard", id: node, index, figure: metric }),
    ({ index }) => `shard ${index + 1}`,
  );
  const columns: readonly Column<ShardReport>[] = [
    { id: "shard", header: "Shard", cell: formatShardNumbers },
    ...table.metrics.map((metric) =>
      column(metric, { cell: (row) => formatMissingMetric(row, metric) ?? cell(row, metric) }),
    ),
  ];
  return <Table caption={table.caption} columns={columns} rows={table.rows} rowKey={({ index }) => String(index)} />;
}
