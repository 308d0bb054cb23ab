import { totalPeakRate } from "#src/core/compile/peak-rates.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyName } from "#src/core/design/names.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { formatDurationMs, formatMultiple, formatRate } from "#src/core/util/format.ts";
import { LineChart } from "#src/editor/widgets/line-chart.tsx";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import { useLoadCurve } from "./use-load-curve.ts";
import { findJourneysNearestSlo, findWorstSlo } from "../journeys/worst-slo.ts";
import charts from "./charts.module.css";

const maxJourneys = 3;

/** Charts p99 latency against traffic for the journeys closest to their SLOs. */
export function LatencyCurve({ design, report }: { readonly design: Design; readonly report: AnalysisReport }) {
  const curve = useLoadCurve();
  const total = totalPeakRate(design);
  const journeys = findJourneysNearestSlo(report.journeys, maxJourneys);
  const [nearest] = findJourneysNearestSlo(report.journeys, 1);
  const target = nearest === undefined ? null : findWorstSlo(nearest);
  if (curve === null || nearest === undefined) {
    return (
      <div className={charts["chart"]}>
        <ProgressBar label="Computing the load curve" value={null} />
      </div>
    );
  }
  const maxChartLoad = curve.at(-1)?.load ?? 1;
  const markers = [
    ...(report.load <= maxChartLoad ? [{ x: report.load, label: "current", tone: "ink" as const }] : []),
    ...(report.maxLoad === null ? [] : [{ x: report.maxLoad, label: "saturated", tone: "over" as const }]),
  ];
  return (
    <div className={charts["chart"]}>
      <LineChart
        label="p99 latency by traffic"
        height={190}
        x={curve.map(({ load }) => load)}
        series={[nearest, ...journeys.filter((journey) => journey !== nearest)].map(({ id }) => ({
          label: journeyName(design, id),
          tone: id === nearest.id ? ("load" as const) : ("muted" as const),
          values: curve.map((point) => point.journeys.find((journey) => journey.id === id)?.p99 ?? null),
        }))}
        xAxis={{
          label: "traffic",
          format: (load: number) => (total === 0 ? formatMultiple(load) : formatRate(load * total, { digits: 2 })),
        }}
        yAxis={{ label: "latency", scale: "log", format: (ms) => formatDurationMs(ms, { digits: 2 }) }}
        target={
          target === null || target.percentile !== 99
            ? undefined
            : { value: target.ms, label: `SLO ${formatDurationMs(target.ms)}` }
        }
        markers={markers}
      />
    </div>
  );
}
