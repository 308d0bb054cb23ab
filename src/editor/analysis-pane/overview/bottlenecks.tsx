import { ownerId } from "#src/core/design/replica-set-id.ts";
import {
  type BottleneckRow,
  bottleneckRows,
  busiestRows,
  describeBottlenecks,
} from "#src/core/metrics/bottleneck-rows.ts";
import { formatThroughput } from "#src/core/metrics/headline-metrics.ts";
import { formatCount, formatUtilization, NO_VALUE } from "#src/core/util/format.ts";
import { MetricLink } from "#src/editor/shared/metric-entry.tsx";
import { useHighlight } from "#src/editor/shared/use-highlight.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useSession } from "#src/editor/ui-store/use-session.ts";
import { Gauge } from "#src/editor/widgets/charts/gauge.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import { ComponentLabel } from "../component-label.tsx";
import { PaneSection } from "../pane-section.tsx";
import { PaneNote } from "../pane-text.tsx";
import styles from "./bottlenecks.module.css";

const maxRows = 3;

/** Lists the first components to saturate. During a simulation, lists the busiest ones at the playhead. */
export function Bottlenecks() {
  const design = useDesign();
  const headline = useSession((state) => state.headline);
  // A large design's utilization arrives well before its first report.
  const earlyLoads = useSession((state) => (state.headline === null ? state.nodeMetrics : null));
  const live = useUi(playbackSlice, (state) => state.live);
  const analysis = live === null ? headline : null;
  const rows =
    analysis === null
      ? busiestRows(design, live?.nodes ?? earlyLoads ?? new Map(), maxRows, live?.bottleneck)
      : bottleneckRows(design, analysis, maxRows);
  if (headline === null && rows.length === 0) return null;
  const notes = analysis === null ? [] : describeBottlenecks(design, analysis, maxRows);
  const columnTitles = (
    <span className={styles["titles"]} aria-hidden="true">
      Utilization<span>{live === null ? "Saturates at" : "Queued"}</span>
    </span>
  );
  return (
    <PaneSection id="bottlenecks" aside={rows.length === 0 ? undefined : columnTitles}>
      {analysis !== null && rows.length === 0 ? (
        notes.length === 0 && <PaneNote>No journey reaches a component with limited capacity.</PaneNote>
      ) : (
        <ol className={styles["rows"]}>
          {rows.map((row) => (
            <Row key={row.id} row={row} queueLength={live?.nodes.get(ownerId(row.id))?.queueLength} />
          ))}
        </ol>
      )}
      {notes.length === 0 ? null : <PaneNote>{notes.join(" ")}</PaneNote>}
    </PaneSection>
  );
}

function Row({ row, queueLength }: { readonly row: BottleneckRow; readonly queueLength: number | undefined }) {
  const highlight = useHighlight();
  const { id, name, utilization, state, blockedBy, saturatesAtPerSecond } = row;
  const limit = useSession(({ headline }) => headline && formatThroughput(headline, saturatesAtPerSecond));
  return (
    <li>
      <button type="button" className={styles["component"]} onClick={() => highlight([id])}>
        <ComponentLabel id={id} name={name} />
      </button>
      <Gauge utilization={utilization} state={state} />
      <b className={styles["utilization"]} data-state={state}>
        <VisuallyHidden> utilization </VisuallyHidden>
        {blockedBy === undefined ? formatUtilization(utilization) : "Blocked"}{" "}
      </b>
      <span className={styles["limit"]}>
        {saturatesAtPerSecond !== null ? (
          <MetricLink metric={{ of: "breaking-load", id, figure: "load" }} label={`saturation point of ${name}`}>
            {limit}
          </MetricLink>
        ) : queueLength === undefined ? (
          NO_VALUE
        ) : (
          <>
            {formatCount(Math.round(queueLength))}
            <VisuallyHidden> queued</VisuallyHidden>
          </>
        )}
      </span>
    </li>
  );
}
