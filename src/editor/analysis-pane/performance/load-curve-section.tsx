import { useEffect, useState } from "react";
import { bandLabel, curveOf, latencyCurves } from "#src/analysis/metrics/correct-curve.ts";
import { peakRateOf } from "#src/analysis/metrics/headline-metrics.ts";
import { formatLimitLoad, journeyLimitOf, limitRows } from "#src/analysis/metrics/limit-rows.ts";
import { truncateToWidth } from "#src/core/design/geometry/wrap-text.ts";
import { journeyPhrase } from "#src/core/design/names.ts";
import type { LoadCurvePoint } from "#src/core/results/analysis-report.ts";
import { saturationOf } from "#src/core/results/journey-saturation.ts";
import type { LikelyRanges } from "#src/core/results/likely-ranges.ts";
import { findById } from "#src/core/util/collections.ts";
import { formatDurationMs, formatNumber, formatRate } from "#src/core/util/format.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { LineChart } from "#src/editor/widgets/charts/line-chart.tsx";
import type { LineChartSpec } from "#src/editor/widgets/charts/line-chart-spec.ts";
import { labeledOptions } from "#src/editor/widgets/fields/options.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import type { JourneyViewProps } from "../journey-choice.tsx";
import { PaneSection } from "../pane-section.tsx";
import { PaneNote } from "../pane-text.tsx";
import { useLikelyRanges } from "../use-likely-ranges.ts";
import styles from "./performance.module.css";

const views = labeledOptions({ latency: "Latency", throughput: "Throughput" });

type View = (typeof views)[number]["value"];

/** The longest name that fits above the chart beside its load and the label of the current one, in pixels. */
const maxNameWidth = 150;

/** Charts a journey's latency or throughput as all traffic grows, and marks its row of the table of limits. */
export function LoadCurveSection(props: JourneyViewProps) {
  const { journey } = props;
  const session = useSessionCommands();
  const [view, setView] = useState<View>("latency");
  useEffect(() => session.subscribeToCurve(), [session]);
  const curve = useSession((state) => state.curve);
  // Only a whole journey has a likely range.
  const hasBand = view === "latency" && props.design.journeys.has(journey.id);
  const likely = useLikelyRanges(hasBand ? journey.id : null);
  return (
    <PaneSection
      id="load-curve"
      aside={<SegmentedControl label="Chart" value={view} options={views} onChange={setView} />}
    >
      <div className={styles["chart"]} aria-busy={curve === null}>
        {curve === null ? (
          <PaneNote>Computing the curve.</PaneNote>
        ) : (
          <Chart {...props} view={view} curve={curveOf(curve, journey.id)} likely={likely} />
        )}
      </div>
      {journey.services ? (
        <PaneNote>The curve covers all services of {journeyPhrase(props.design, journey.id)}.</PaneNote>
      ) : null}
    </PaneSection>
  );
}

interface ChartProps extends JourneyViewProps {
  readonly view: View;
  readonly curve: readonly LoadCurvePoint[];
  readonly likely: LikelyRanges | null;
}

function Chart({ design, report, journey, view, curve, likely }: ChartProps) {
  const name = journeyPhrase(design, journey.id);
  const peakRate = peakRateOf(report);
  const points = curve.map((point) => findById(point.journeys, journey.id));
  const shared = {
    height: 168,
    x: curve.map(({ load }) => load * peakRate),
    markers: [
      { x: report.load * peakRate, label: "Now", tone: "ink" as const },
      ...limitMarkers({ design, report, journey }),
    ],
  };
  const axisUpTo = (load = curve.at(-1)?.load ?? 0) => ({
    label: report.withScaling ? "total traffic, today's instances" : "total traffic",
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

function limitMarkers({ design, report, journey }: JourneyViewProps): NonNullable<LineChartSpec["markers"]> {
  const limit = journeyLimitOf(limitRows(design, report), journey);
  if (limit?.today == null) return [];
  const name = truncateToWidth(limit.name, { size: 11 }, maxNameWidth);
  const label = `${name}: ${formatLimitLoad(report, limit.today)}`;
  return [{ x: limit.today.load * peakRateOf(report), label, tone: "over" }];
}
