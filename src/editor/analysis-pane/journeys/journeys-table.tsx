import type { ReactNode } from "react";
import type { Design } from "#src/core/design/document.ts";
import { journeyName } from "#src/core/design/names.ts";
import { journeyMetrics } from "#src/core/metrics/definitions/journey-metrics.ts";
import { formatMetricCompact, metricHeading } from "#src/core/metrics/definitions/metric-definition.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { formatDurationMs, formatNumber } from "#src/core/util/format.ts";
import { formatCompactDuration } from "#src/core/util/format-compact.ts";
import { MetricLink } from "#src/editor/shared/metric-link.tsx";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Chip } from "#src/editor/widgets/chip.tsx";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import styles from "../pane.module.css";
import { findWorstSlo } from "./worst-slo.ts";

interface JourneysTableProps {
  readonly design: Design;
  readonly rows: readonly JourneyReport[];
  /** Hides the p50 latency and availability columns. */
  readonly isCompact?: boolean;
}

/** Shows each journey's request rate, latency, SLO, and availability at the report's load. */
export function JourneysTable({ design, rows, isCompact = false }: JourneysTableProps) {
  const session = useSessionCommands();
  const metricColumn = (
    id: "offeredPerSecond" | "p50" | "p99" | "answeredRatio",
    text: (row: JourneyReport) => ReactNode = (row) => formatMetricCompact(journeyMetrics[id], row),
  ): Column<JourneyReport> => ({
    id,
    header: metricHeading(journeyMetrics[id]),
    align: "end",
    cell: (row) => (
      <MetricLink
        metric={{ of: "journey", id: row.id, figure: id }}
        label={`${journeyMetrics[id].title} of ${journeyName(design, row.id)}`}
      >
        {text(row)}
      </MetricLink>
    ),
  });
  const columns: readonly Column<JourneyReport>[] = [
    {
      id: "name",
      header: "Journey",
      cell: (row) => (
        <button
          type="button"
          className={styles["journey"]}
          title={`Show paths of ${journeyName(design, row.id)}`}
          onClick={() => {
            uiStore(session).set(selectedJourneySlice, row.id);
            session.showPage("paths");
          }}
        >
          {journeyName(design, row.id)}
        </button>
      ),
    },
    metricColumn("offeredPerSecond"),
    ...(isCompact ? [] : [metricColumn("p50", (row) => renderLatency(row, row.latencyMs.p50))]),
    metricColumn("p99", (row) => renderLatency(row, row.latencyMs.p99)),
    {
      id: "target",
      header: "SLO",
      align: "end",
      cell: (row) => (
        <span className={styles["target"]}>
          <LatencySlo journey={row} />
        </span>
      ),
    },
    ...(isCompact ? [] : [metricColumn("answeredRatio")]),
  ];
  return (
    <div className={styles["journeys"]}>
      <Table caption="Journeys" columns={columns} rows={rows} rowKey={(row) => row.id} />
    </div>
  );
}

/** The column is narrow, so the reason for an unbounded latency goes in a tooltip. */
function renderLatency(journey: JourneyReport, latencyMs: number | null): ReactNode {
  if (latencyMs !== null || !journey.saturated) return formatCompactDuration(latencyMs, { digits: 2 });
  return (
    <span className={styles["unbounded"]} title="A component on the path is saturated, so latency grows without bound.">
      unbounded
      <VisuallyHidden>, no steady state</VisuallyHidden>
    </span>
  );
}

function LatencySlo({ journey }: { readonly journey: JourneyReport }) {
  const target = findWorstSlo(journey);
  if (target === null) return "none";
  if (journey.targets.some(({ isNotEvaluated }) => isNotEvaluated)) return "not evaluated";
  const isClose = target.met && (target.actualMs ?? 0) > 0.9 * target.ms;
  const percentile = target.percentile === 99 ? "" : `p${formatNumber(target.percentile)} `;
  return (
    <Chip state={target.met ? (isClose ? "near" : "ok") : "over"}>
      {percentile}
      {formatDurationMs(target.ms)}
    </Chip>
  );
}
