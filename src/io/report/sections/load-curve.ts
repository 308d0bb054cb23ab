import { curveOf, latencyCurves } from "#src/analysis/metrics/correct-curve.ts";
import { formatThroughput, peakRateOf, throughputDigits } from "#src/analysis/metrics/headline-metrics.ts";
import { journeyLimitOf, type LimitRow, limitRows } from "#src/analysis/metrics/limit-rows.ts";
import { chartedJourneys } from "#src/analysis/metrics/rank-journeys.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import type { AnalysisReport, JourneyReport, LoadCurvePoint } from "#src/core/results/analysis-report.ts";
import { unique } from "#src/core/util/collections.ts";
import { formatMultiple, formatRateOf } from "#src/core/util/format.ts";
import { roundRateDown } from "#src/core/util/format-limit.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { formatLatency } from "#src/core/util/precision.ts";
import { type Blocks, heading, table } from "../document.ts";
import { drawLatencyChart, type LatencyPanel } from "../latency-chart.ts";
import type { ReportContext } from "../report-context.ts";

/** Charts latency against load. */
export function loadCurveSection(context: ReportContext): Blocks {
  const { report, curve = [] } = context;
  const peakRate = peakRateOf(report);
  // The chart shades the range above saturation, and draws an SLO as a line.
  const saturations = limitRows(context.design, report).filter(({ cause }) => cause === "saturation");
  const panels = chartedJourneys(context)
    .map((journey) => buildPanel(context, curveOf(curve, journey.id), journey, journeyLimitOf(saturations, journey)))
    .filter(({ p99 }) => p99.some((ms) => ms !== null));
  if (panels.length === 0 || peakRate === 0) return [];
  const titles = panels.map(({ title }) => title).join(", ");
  const limits = panels.flatMap(({ saturation }) =>
    saturation === null ? [] : `${saturation.label} at ${formatThroughput(report, saturation.rate)}.`,
  );
  const label = report.load === 1 ? "Peak load" : `${formatMultiple(report.load)} peak load`;
  const image = drawLatencyChart(
    { current: { rate: report.load * peakRate, label }, panels },
    [`Latency by total traffic for ${titles}.`, ...unique(limits)].join(" "),
  );
  const rows = panels.flatMap((panel) => sampleRows(report, panel));
  const data = table(["Journey", "Total traffic", "p99 latency"], rows);
  return [
    heading(2, `Latency versus load${report.withScaling !== undefined ? ", with today's instances" : ""}`),
    { type: "chart", image, data },
  ];
}

function sampleRows(report: AnalysisReport, { title, rates, p99, saturation }: LatencyPanel): readonly string[][] {
  // The saturation point is rounded down, so a sample just below it can look larger.
  const limit = saturation
    ? roundRateDown(saturation.rate, throughputDigits(report, saturation.rate))
    : Number.MAX_VALUE;
  const rows = rates.flatMap((rate, index) => {
    const isShown = index % 3 === 1 && p99[index] != null && roundToDigits(rate, 3) < limit;
    return isShown ? [[title, formatRateOf(rate), formatLatency(p99[index] ?? null)]] : [];
  });
  return saturation ? [...rows, [title, formatThroughput(report, saturation.rate), saturation.label]] : rows;
}

function buildPanel(
  { design, report, likely }: ReportContext,
  curve: readonly LoadCurvePoint[],
  journey: JourneyReport,
  limit: LimitRow | undefined,
): LatencyPanel {
  const slo = journey.targets.find(({ percentile }) => percentile === 99) ?? journey.targets[0];
  const peakRate = peakRateOf(report);
  return {
    title: journeyLabel(design, journey.id),
    rates: curve.map(({ load }) => load * peakRate),
    saturation: limit?.today ? { rate: limit.today.load * peakRate, label: formatSaturated(limit) } : null,
    ...latencyCurves(curve, journey, likely ?? null),
    currentMs: journey.latencyMs.p99,
    slo: slo === undefined ? null : { ms: slo.ms, label: `p${slo.percentile} SLO` },
  };
}

function formatSaturated({ name, members }: LimitRow): string {
  return `${name} ${members.length === 1 ? "is" : "are"} saturated`;
}
