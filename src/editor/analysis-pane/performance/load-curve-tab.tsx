import { journeyPeakRate } from "#src/core/compile/peak-rates.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import type { AnalysisReport, JourneyReport, LoadCurvePoint } from "#src/core/results/analysis-report.ts";
import { formatDurationMs, formatMultiple, formatNumber, formatRate } from "#src/core/util/format.ts";
import { formatLimit } from "#src/core/util/format-limit.ts";
import { MetricLink } from "#src/editor/shared/metric-link.tsx";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import { LineChart } from "#src/editor/widgets/line-chart.tsx";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import { findKneeLoad } from "./find-knee-load.ts";
import { JourneySelect, useSelectedJourney } from "./journey-select.tsx";
import styles from "../pane.module.css";
import { useLoadCurve } from "./use-load-curve.ts";
import { findWorstSlo } from "../journeys/worst-slo.ts";

export function LoadCurveTab() {
  const design = useSession((state) => state.design);
  const report = useSession((state) => state.report);
  const curve = useLoadCurve();
  const journey = useSelectedJourney(report);
  if (report === null || journey === null) {
    return <EmptyState title="No journeys yet">Add a journey to chart its latency against load.</EmptyState>;
  }
  return (
    <div className={styles["page"]}>
      <JourneySelect design={design} report={report} selectedId={journey.id} />
      {curve === null ? (
        <>
          <ProgressBar label="Computing the load curve" value={null} />
          <p className={styles["note"]}>Computing the load curve.</p>
        </>
      ) : (
        <Curves design={design} report={report} curve={curve} journey={journey} />
      )}
    </div>
  );
}

interface CurvesProps {
  readonly design: Design;
  readonly report: AnalysisReport;
  readonly curve: readonly LoadCurvePoint[];
  readonly journey: JourneyReport;
}

function Curves({ design, report, curve, journey }: CurvesProps) {
  const designJourney = design.journeys.get(journey.id);
  const peakRate = designJourney === undefined ? 0 : journeyPeakRate(design, designJourney);
  const loads = curve.map((point) => point.load);
  const points = curve.map((point) => point.journeys.find(({ id }) => id === journey.id));
  const maxChartLoad = loads.at(-1) ?? 1;
  const knee = findKneeLoad(curve, journey.id);
  const target = findWorstSlo(journey);
  const name = journeyName(design, journey.id);
  const currentMarkers =
    report.load <= maxChartLoad ? [{ x: report.load, label: "current", tone: "ink" as const }] : [];
  const saturationMarkers =
    report.maxLoad === null ? [] : [{ x: report.maxLoad, label: "saturated", tone: "over" as const }];
  const zones = retryMarkers(report, maxChartLoad);
  const kneeMarkers = knee === null ? [] : [{ x: knee, label: "knee", tone: "muted" as const }];
  const xAxis = { label: "load", format: (load: number) => formatMultiple(load) };
  const bottleneck = report.breakingLoads[0];
  return (
    <>
      <section className={styles["section"]}>
        <h3>Latency of {name}</h3>
        <LineChart
          label={`Latency of ${name} by load`}
          height={230}
          x={loads}
          series={[
            { label: "p99", tone: "load", values: points.map((point) => point?.p99 ?? null) },
            { label: "p50", tone: "muted", values: points.map((point) => point?.p50 ?? null) },
          ]}
          xAxis={xAxis}
          yAxis={{ label: "latency", scale: "log", format: (ms) => formatDurationMs(ms, { digits: 2 }) }}
          target={
            target === null
              ? undefined
              : {
                  value: target.ms,
                  label: `p${formatNumber(target.percentile)} SLO ${formatDurationMs(target.ms)}`,
                }
          }
          markers={[...currentMarkers, ...kneeMarkers, ...zones, ...saturationMarkers]}
        />
        <KneeNote
          knee={knee}
          bottleneck={bottleneck === undefined ? null : nodeName(design, bottleneck.node)}
          report={report}
        />
        <RetriesNote report={report} />
      </section>
      <section className={styles["section"]}>
        <h3>Throughput of {name}</h3>
        <LineChart
          label={`Offered load and throughput of ${name} by load`}
          height={190}
          x={loads}
          series={[
            { label: "completed", tone: "load", values: points.map((point) => point?.completedPerSecond ?? null) },
            ...(designJourney?.users === undefined
              ? [{ label: "offered", tone: "muted" as const, dash: true, values: loads.map((load) => load * peakRate) }]
              : []),
          ]}
          xAxis={xAxis}
          yAxis={{ label: "requests per second", format: (rate) => formatRate(rate) }}
          markers={[...currentMarkers, ...saturationMarkers]}
        />
      </section>
    </>
  );
}

/** Returns markers for the loads at which retries become a risk and become unstable. */
function retryMarkers(report: AnalysisReport, maxChartLoad: number) {
  const { retrySafeUpToLoad: safe, retryStableUpToLoad: stable, maxLoad } = report;
  const isBeforeSaturation = stable !== null && (maxLoad === null || stable < maxLoad * 0.999);
  return [
    ...(safe !== null && safe <= maxChartLoad ? [{ x: safe, label: "retry storm risk", tone: "near" as const }] : []),
    ...(isBeforeSaturation && stable <= maxChartLoad
      ? [{ x: stable, label: "retry storm", tone: "over" as const }]
      : []),
  ];
}

/**
 * Describes two thresholds: the load above which a disruption can start a retry storm, and the load above which one
 * starts by itself.
 */
function RetriesNote({ report }: { readonly report: AnalysisReport }) {
  const { retrySafeUpToLoad: safe, retryStableUpToLoad: stable, maxLoad } = report;
  if (safe === null) return null;
  return (
    <p className={styles["note"]}>
      Retries are safe up to{" "}
      <MetricLink metric={{ of: "retries", id: null, figure: "safeUpToLoad" }} label="retry-safe load">
        {formatLimit(safe)}
      </MetricLink>{" "}
      peak load. Above that, a brief stall can trigger a sustained retry storm.
      {stable !== null && (maxLoad === null || stable < maxLoad * 0.999) ? (
        <>
          {" Above "}
          <MetricLink
            metric={{ of: "retries", id: null, figure: "stableUpToLoad" }}
            label="max stable load with retries"
          >
            {formatLimit(stable)}
          </MetricLink>{" "}
          peak load, retries overload a component even without a stall.
        </>
      ) : null}
    </p>
  );
}

/** Describes the load at which latency starts to outgrow throughput (the knee), and the saturation point. */
function KneeNote({
  knee,
  bottleneck,
  report,
}: {
  readonly knee: number | null;
  readonly bottleneck: string | null;
  readonly report: AnalysisReport;
}) {
  const kneeText =
    knee === null
      ? "The curve has no knee in this range."
      : `Above the knee at ${formatMultiple(knee)} peak load, latency grows faster than throughput.`;
  return (
    <p className={styles["note"]}>
      {kneeText}{" "}
      {bottleneck === null ? (
        "No component saturates at any load."
      ) : (
        <>
          At{" "}
          <MetricLink metric={{ of: "design", figure: "maxLoad" }} label="max throughput">
            {formatLimit(report.maxLoad)}
          </MetricLink>{" "}
          peak load, {bottleneck} saturates and latency is unbounded.
        </>
      )}
    </p>
  );
}
