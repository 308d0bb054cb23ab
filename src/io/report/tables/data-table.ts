import type { MetricReference } from "#src/analysis/metrics/definitions/explain-metric.ts";
import {
  type DisplayMetric,
  formatMetricCompact,
  metricHeading,
  metricTitle,
} from "#src/analysis/metrics/definitions/metric-definition.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeNames } from "#src/core/design/names.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { groupSimilarRows } from "#src/core/util/group-similar-rows.ts";
import {
  type Blocks,
  type Cell,
  caption,
  heading,
  metricColumn,
  type RichCell,
  type TableBlock,
  table,
} from "../document.ts";
import { formatNameList } from "../group-identical-nodes.ts";

/** A table row, with its cells by column title. */
export type TableRow = Readonly<Record<string, Cell>>;

/** Creates a table, or no block if there are no rows. `label` is its name for screen readers. */
export function dataTable(label: string, rows: readonly TableRow[]): readonly TableBlock[] {
  return table(Object.keys(rows[0] ?? {}), rows.map(Object.values)).map((block) => ({ ...block, label }));
}

/** Creates a table with a heading and a caption, or no block if there are no rows. */
export function titledTable(title: string, rows: readonly TableRow[], ...sentences: readonly string[]): Blocks {
  return rows.length === 0 ? [] : [heading(3, title), ...dataTable(title, rows), ...caption(...sentences)];
}

/** Creates a table with a row for each cell. Omits the empty ones. */
export function factTable(label: string, facts: TableRow): readonly TableBlock[] {
  return dataTable(
    label,
    Object.entries(facts).flatMap(([name, value]) => (value === "" ? [] : { [metricColumn]: name, Value: value })),
  );
}

export type MetricOwner<Reference = MetricReference> = Reference extends unknown ? Omit<Reference, "figure"> : never;

/** Creates the cells for one element's metrics. In the editor, each cell opens its explanation. */
export function metricCells<Row, Name extends string>(
  definitions: Readonly<Record<Name, DisplayMetric<Row>>>,
  row: Row,
  subject: MetricOwner,
  report?: AnalysisReport,
) {
  const cell = (name: Name, overrides?: Partial<RichCell>): RichCell => ({
    text: formatMetricCompact(definitions[name], row, report),
    value: definitions[name].read(row),
    // TypeScript can't relate the names of the definitions to the subject's group of metrics.
    metric: { ...subject, figure: name } as MetricReference,
    metricTitle: metricTitle(definitions[name], row),
    ...overrides,
  });
  /** Returns the cells by the titles in their definitions. */
  const columns = (...names: readonly Name[]): TableRow =>
    Object.fromEntries(names.map((name) => [metricHeading(definitions[name]), cell(name)]));
  return { cell, columns };
}

/** Names the components that a row describes. In the editor, the row selects them. */
export function nodeCell(design: Design, nodes: readonly string[], note = ""): RichCell {
  return { text: `${formatNameList(nodeNames(design, nodes))}${nodes.length > 1 ? " (each)" : ""}`, nodes, note };
}

/** Merges rows that differ only in their component, such as those of 16 shards. */
export function mergeByNode<Row extends { readonly node: string }>(
  rows: readonly Row[],
  ...ignoredFields: readonly (keyof Row & string)[]
): readonly (Row & { readonly nodes: readonly string[] })[] {
  return groupSimilarRows(rows, ["node", ...ignoredFields]).map(({ row, all }) => ({
    ...row,
    nodes: all.map(({ node }) => node),
  }));
}

export const loadTones = { ok: "info", near: "near", over: "missed" } as const;

/** A value that's colored if it got better or worse. */
export function changeCell(text: string, change?: "better" | "worse"): RichCell {
  return {
    text,
    value: null,
    tone: change === undefined ? "info" : change === "better" ? "met" : "missed",
    toneLabel: change,
  };
}
