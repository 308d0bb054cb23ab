import { useState } from "react";
import { nodeName } from "#src/core/design/names.ts";
import { descending, findById } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs } from "#src/core/util/format.ts";
import type { ReportViewProps } from "#src/editor/analysis-pane/journey-choice.tsx";
import { BlockView } from "#src/editor/shared/block-view.tsx";
import { LineChart } from "#src/editor/widgets/charts/line-chart.tsx";
import { optionsById } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { factTable } from "#src/io/report/tables/data-table.ts";
import { peakBacklogColumns } from "#src/io/report/tables/latency-tables.ts";
import { PaneSection } from "../pane-section.tsx";
import styles from "./performance.module.css";

/** Charts how a daily peak or a burst builds a backlog, starting with the component that has the longest delay. */
export function PeakBacklogSection({ design, report }: ReportViewProps) {
  const [selectedId, setSelectedId] = useState<string | null>(null);
  const rows = report.nodes
    .flatMap(({ id, peakBacklog }) => (peakBacklog === undefined ? [] : [{ id, ...peakBacklog }]))
    .sort(descending(({ maxDelayMs }) => maxDelayMs));
  const row = findById(rows, selectedId) ?? rows[0];
  if (row === undefined) return null;
  const name = nodeName(design, row.id);
  const peak = row.pattern === "daily" ? "daily peak" : "average burst";
  // Plot in hours or minutes, so that the axis has round ticks.
  const unitMs = [3_600_000, 60_000].find((ms) => (row.timeline.at(-1)?.atMs ?? 0) > 3 * ms) ?? 1;
  return (
    <PaneSection id="peak-backlog" aside={`${name}, ${peak}`}>
      {rows.length > 1 ? (
        <div className={styles["journey"]}>
          <span aria-hidden="true">Component</span>
          <SelectField
            label="Component with a backlog"
            hideLabel
            value={row.id}
            options={optionsById(rows, ({ id }) => nodeName(design, id))}
            onChange={setSelectedId}
          />
        </div>
      ) : null}
      <div className={styles["chart"]}>
        <LineChart
          label={`Backlog of ${name} during and after the ${peak}`}
          height={168}
          x={row.timeline.map(({ atMs }) => atMs / unitMs)}
          series={[{ label: "Backlog", tone: "load", values: row.timeline.map(({ backlog }) => backlog) }]}
          xAxis={{
            label: "time",
            format: (time) => (time === 0 ? "0" : formatDurationMs(time * unitMs)),
            min: 0,
          }}
          yAxis={{ label: `Backlog of ${name}`, format: (count) => formatCount(Math.round(count)), min: 0 }}
        />
      </div>
      <BlockView blocks={factTable(`Backlog of ${name}`, peakBacklogColumns(row))} />
    </PaneSection>
  );
}
