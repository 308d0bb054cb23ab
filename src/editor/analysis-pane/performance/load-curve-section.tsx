import { useEffect, useState } from "react";
import { bandLabel, curveOf, latencyCurves } from "#src/analysis/metrics/correct-curve.ts";
import { formatThroughput, peakRateOf } from "#src/analysis/metrics/headline-metrics.ts";
import { journeyPhrase } from "#src/core/design/names.ts";
import type { LoadCurvePoint } from "#src/core/results/analysis-report.ts";
import { saturationOf } from "#src/core/results/journey-saturation.ts";
import type { LikelyRanges } from "#src/core/results/likely-ranges.ts";
import { findById, joinNonEmpty } from "#src/core/util/collections.ts";
import { formatDurationMs, formatNumber, formatRate } from "#src/core/util/format.ts";
import { BlockView } from "#src/editor/shared/block-view.tsx";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { LineChart } from "#src/editor/widgets/charts/line-chart.tsx";
import { labeledOptions } from "#src/editor/widgets/fields/options.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { metricColumn } from "#src/io/report/document.ts";
import { dataTable } from "#src/io/report/tables/data-table.ts";
import { useLikelyRanges } from "../assumptions/use-likely-ranges.ts";
import type { JourneyViewProps } from "../journey-choice.tsx";
import { PaneSection } from "../pane-section.tsx";
import { PaneNote } from "../pane-text.tsx";
import { describeChartScope, kneeText, type LoadThreshold, loadThresholds } from "./load-thresholds.ts";
import styles from "./performance.module.css";

const views = labeledOptions({ latency: "Latency", throughput: "Throughput" });

type View = (typeof views)[number]["value"];

/** Almost every curve has a knee, so reserving its row keeps the content below still. */
const pendingKneeRow = {
  [metricColumn]: { text: kneeText.label, note: kneeText.detail },
  "Total traffic": { text: "…" },
};

/** Charts a journey's latency or throughput as all traffic grows, and lists the loads at which behavior changes. */
export function LoadCurveSection(props: JourneyViewProps) {
  const { report, journey } = props;
  const session = useSessionCommands();
  const [view, setView] = useState<View>("latency");
  useEffect(() => session.subscribeToCurve(), [session]);
  const curve = useSession((state) => state.curve);
  // Only a whole journey has a likely range.
  const hasBand = view === "latency" && props.design.journeys.has(journey.id);
  const likely = useLikelyRanges(hasBand ? journey.id : null);
  const thresholds = loadThresholds(props, curve === null ? null : findKneeLoad(curve, journey.id));
  const peakRate = peakRateOf(report);
  const rows = thresholds.map(({ label, detail, load, metric }) => ({
    [metricColumn]: { text: label, note: detail },
    "Total traffic": {
      text: formatThroughput(report, load * peakRate),
      value: load,
      metric,
      metricTitle: label.toLowerCase(),
    },
  }));
  const scaling = report.withScaling ? "This chart shows the current instance counts, without scaling." : "";
  const total = journey.services ? `The curve covers all services of ${journeyPhrase(props.design, journey.id)}.` : "";
  const note = joinNonEmpty([total, describeChartScope(props), scaling], " ");
  return (
    <PaneSection
      id="load-curve"
      aside={<SegmentedControl label="Chart" value={view} options={views} onChange={setView} />}
    >
      <div className={styles["chart"]} aria-busy={curve === null}>
        {curve === null ? (
          <PaneNote>Computing the curve.</PaneNote>
        ) : (
          <Chart {...props} view={view} curve={curveOf(curve, journey.id)} likely={likely} thresholds={thresholds} />
        )}
      </div>
      <BlockView blocks={dataTable("Load thresholds", curve === null ? [pendingKneeRow, ...rows] : rows)} />
      {note === "" ? null : <PaneNote>{note}</PaneNote>}
    </PaneSection>
  );
}

interface ChartProps extends JourneyViewProps {
  readonly view: View;
  readonly curve: readonly LoadCurvePoint[];
  readonly likely: LikelyRanges | null;
  readonly thresholds: readonly LoadThreshold[];
}

function Chart({ design, report, journey, view, curve, likely, thresholds }: ChartProps) {
  const name = journeyPhrase(design, journey.id);
  const peakRate = peakRateOf(report);
  const points = curve.map((point) => findById(point.journeys, journey.id));
  const shared = {
    height: 168,
    x: curve.map(({ load }) => load * peakRate),
    markers: [
      { x: report.load * peakRate, label: "Now", tone: "ink" as const },
      ...thresholds.flatMap(({ load, marker }) => (marker === undefined ? [] : [{ ...marker, x: load * peakRate }])),
    ],
  };
  const axisUpTo = (load = curve.at(-1)?.load ?? 0) => ({
    label: "total traffic",
    format: (rate: number) => formatRate(rate),
    min: 0,
    max: 1.02 * Math.max(load, report.load) * peakRate,
  });
  if (view === "throughput") {
    const offered = curve.map(({ load }) => (load * journey.offeredPerSecond) / report.load);
    return (
      <LineChart
        {...shared}
        label={`Offered load and throughput of ${name} by total traffic`}
        series={[
          { label: "Completed", tone: "load", values: points.map((point) => point?.completedPerSecond ?? null) },
          // A fixed number of users slows down under load, so its offered rate equals its throughput.
          ...(journey.closed === null
            ? [{ label: "Offered", tone: "muted" as const, dash: true, values: offered }]
            : []),
        ]}
        xAxis={axisUpTo()}
        yAxis={{ label: `Throughput of ${name}`, format: (rate) => formatRate(rate) }}
      />
    );
  }
  const slo = journey.targets.find(({ percentile }) => percentile === 99) ?? journey.targets[0];
  // Latency is unbounded above saturation, so end the axis just after it, unless a rate limit keeps the curve going.
  const isCutOff = (points.at(-1)?.p99 ?? null) === null;
  const { p50, p99, band } = latencyCurves(curve, journey, likely);
  const [low, high] = band;
  return (
    <>
      <LineChart
        {...shared}
        label={`Latency of ${name} by total traffic`}
        series={[
          { label: "p99", tone: "load", values: p99 },
          { label: "p50", tone: "muted", values: p50 },
        ]}
        band={low && high && { label: "Likely p99", low, high }}
        xAxis={axisUpTo(isCutOff ? saturationOf(report, journey)?.load : undefined)}
        yAxis={{ label: `Latency of ${name}`, scale: "log", format: (ms) => formatDurationMs(ms, { digits: 2 }) }}
        target={
          slo === undefined
            ? undefined
            : {
                value: slo.ms,
                label: `p${formatNumber(slo.percentile, { digits: 6 })} SLO ${formatDurationMs(slo.ms)}`,
              }
        }
      />
      <div className={styles["likelyLegend"]}>{low === undefined ? likely?.note : <p>{bandLabel}</p>}</div>
    </>
  );
}

/**
 * Returns the load beyond which a journey's latency grows faster than its throughput (the knee). That's where
 * throughput / p99 latency, called power, peaks. Returns null if it's still rising at the end of the curve. Source: L.
 * Kleinrock, "Power and deterministic rules of thumb for probabilistic problems in computer communications", 1979.
 */
export function findKneeLoad(curve: readonly LoadCurvePoint[], journeyId: string): number | null {
  let best: { load: number; power: number; isLast: boolean } | null = null;
  for (const point of curve) {
    const journey = findById(point.journeys, journeyId);
    if (journey === undefined || journey.p99 === null || journey.p99 <= 0) continue;
    const power = journey.completedPerSecond / journey.p99;
    if (best === null || power > best.power) best = { load: point.load, power, isLast: true };
    else best.isLast = false;
  }
  return best === null || best.isLast ? null : best.load;
}
