import { useState } from "react";
import { edgeName } from "#src/analysis/what-if/format-effect.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { SimulatedTrace } from "#src/core/results/simulation-report.ts";
import { linearTicks } from "#src/core/util/axis-ticks.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { formatCompactDuration, formatQueueDelay } from "#src/core/util/format.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import { type TraceRow, traceRows } from "./trace-rows.ts";
import styles from "./trace-waterfall.module.css";

const legend = [
  ["network", "Network"],
  ["waiting", "Queueing"],
  ["service", "Service"],
  ["delay", "Delay"],
  ["below", "Downstream calls"],
] as const;

const maxRows = 60;

/** Shows one request's spans on a shared time axis, with queueing delay separate from service time. */
export function TraceWaterfall({ design, trace }: { readonly design: Design; readonly trace: SimulatedTrace }) {
  const [isTable, setTable] = useState(false);
  const rows = traceRows(trace);
  const totalMs = Math.max(Number.MIN_VALUE, ...rows.map(({ endMs }) => endMs), (trace.endedMs ?? 0) - trace.arrivedMs);
  return (
    <div className={styles["trace"]}>
      <div className={styles["head"]}>
        <p>
          All spans: <b>{formatQueueDelay(sumBy(rows, (row) => row.waitingMs))}</b> queueing,{" "}
          <b>{formatCompactDuration(sumBy(rows, (row) => row.serviceMs))}</b> service time.
        </p>
        <Button size="small" variant="quiet" onClick={() => setTable(!isTable)}>
          {isTable ? "Show as waterfall" : "Show as table"}
        </Button>
      </div>
      {isTable ? (
        <Table caption="Request spans" columns={columnsOf(design)} rows={rows} rowKey={({ key }) => String(key)} />
      ) : (
        <>
          <ul className={styles["legend"]} aria-label="Legend">
            {legend.map(([type, text]) => (
              <li key={type}>
                <span className={classNames(styles["swatch"], styles[type])} aria-hidden="true" />
                {text}
              </li>
            ))}
          </ul>
          <ol className={styles["rows"]} aria-label="Request spans">
            {rows.slice(0, maxRows).map((row) => (
              <Row key={row.key} design={design} row={row} totalMs={totalMs} />
            ))}
            <li className={styles["row"]} aria-hidden="true">
              <span />
              <span className={styles["axis"]}>
                {linearTicks(0, totalMs * 0.94, 3).map((tick) => (
                  <span key={tick} style={{ left: `${(tick / totalMs) * 100}%` }}>
                    {tick === 0 ? "0" : formatCompactDuration(tick)}
                  </span>
                ))}
              </span>
              <span />
            </li>
          </ol>
          {rows.length > maxRows ? <p>and {rows.length - maxRows} more spans in the table</p> : null}
        </>
      )}
    </div>
  );
}

function Row({ design, row, totalMs }: { readonly design: Design; readonly row: TraceRow; readonly totalMs: number }) {
  const toPercent = (ms: number) => `${(ms / totalMs) * 100}%`;
  const positionStyle = (startMs: number, endMs: number) => ({
    left: toPercent(startMs),
    width: toPercent(endMs - startMs),
  });
  const label = labelOf(design, row);
  return (
    <li className={classNames(styles["row"], row.failed && styles["failed"])}>
      <span className={styles["label"]} style={{ paddingLeft: row.depth * 10 }} title={label}>
        {row.failed ? "× " : ""}
        {label}
      </span>
      <span className={styles["plot"]} aria-hidden="true">
        <span
          className={row.kind === "visit" ? styles["below"] : styles["attempt"]}
          style={positionStyle(row.startMs, row.endMs)}
        />
        {row.segments.map((segment, index) => (
          <span
            // biome-ignore lint/suspicious/noArrayIndexKey: Segments have no ID and never change.
            key={index}
            className={classNames(styles[segment.type], segment.failed && styles["pieceFailed"])}
            style={positionStyle(segment.startMs, segment.endMs)}
          />
        ))}
      </span>
      <span className={styles["value"]}>
        {formatCompactDuration(row.endMs - row.startMs, { digits: 2 })}
        <VisuallyHidden>
          {row.kind === "visit"
            ? `, queueing ${formatQueueDelay(row.waitingMs)}, service ${formatCompactDuration(row.serviceMs)}`
            : ""}
          {row.failed ? ", failed" : ""}
        </VisuallyHidden>
      </span>
    </li>
  );
}

function labelOf(design: Design, { kind, node, edge, attempt, failed }: TraceRow): string {
  if (kind === "visit" || edge === null) return nodeName(design, node);
  const target = nodeName(design, design.edges.get(edge)?.target ?? edge);
  if (kind === "message") return `message to ${target}`;
  return attempt === 1 && failed ? `call to ${target}` : `attempt ${attempt} to ${target}`;
}

function columnsOf(design: Design): readonly Column<TraceRow>[] {
  const time = (
    header: string,
    of: (row: TraceRow) => number | null,
    format = formatCompactDuration,
  ): Column<TraceRow> => ({
    header,
    align: "end",
    cell: (row) => format(of(row)),
  });
  return [
    {
      header: "Span",
      cell: (row) =>
        row.edge === null ? labelOf(design, row) : `${labelOf(design, row)} (${edgeName(design, row.edge)})`,
    },
    time("Start", (row) => row.startMs),
    time("End", (row) => row.endMs),
    time("Queueing", (row) => (row.kind === "visit" ? row.waitingMs : null), formatQueueDelay),
    time("Service", (row) => (row.kind === "visit" ? row.serviceMs : null)),
    { header: "", cell: (row) => (row.failed ? "failed" : row.isOpen ? "in progress" : "") },
  ];
}
