import { journeyName, nodeName } from "#src/core/design/names.ts";
import { latencyCurves } from "#src/core/metrics/correct-curve.ts";
import { isRaisedByScaling, peakRateOf } from "#src/core/metrics/headline-metrics.ts";
import { chartedJourneys } from "#src/core/metrics/rank-journeys.ts";
import { formatRateAtLoad } from "#src/core/metrics/text/format-verdict.ts";
import type { JourneyReport, LoadCurvePoint } from "#src/core/results/analysis-report.ts";
import { formatMultiple, formatRateOf } from "#src/core/util/format.ts";
import { formatLatency } from "#src/core/util/precision.ts";
import { type Blocks, heading, table } from "../document.ts";
import { drawLatencyChart, type LatencyPanel } from "../latency-chart.ts";
import type { ReportContext } from "../report-context.ts";

/** Charts latency against load. */
export function loadCurveSection(context: ReportContext): Blocks {
  const { design, report, curve = [] } = context;
  const peakRate = peakRateOf(report);
  const panels = chartedJourneys(context)
    .map((journey) => buildPanel(context, curve, journey))
    .filter(({ p99 }) => p99.some((ms) => ms !== null));
  if (panels.length === 0 || peakRate === 0) return [];
  const rates = curve.map(({ load }) => load * peakRate);
  const [first] = report.breakingLoads;
  const saturation =
    first === undefined ? null : { rate: first.load * peakRate, label: `${nodeName(design, first.node)} is saturated` };
  const label = report.load === 1 ? "Peak load" : `${formatMultiple(report.load)} peak load`;
  const image = drawLatencyChart(
    { rates, current: { rate: report.load * peakRate, label }, saturation, panels },
    `Latency by total traffic for ${panels.map(({ title }) => title).join(", ")}.${first === undefined ? "" : ` ${saturation?.label} at ${formatRateAtLoad(report, first.load)}.`}`,
  );
  const data = table(
    ["Total traffic", ...panels.map(({ title }) => `p99 latency of ${title}`)],
    rates.flatMap((rate, index) =>
      index % 3 === 1
        ? [
            [
              formatRateOf(rate),
              ...panels.map(({ p99 }) => (p99[index] == null ? "unbounded" : formatLatency(p99[index]))),
            ],
          ]
        : [],
    ),
  );
  return [
    heading(2, `Latency versus load${isRaisedByScaling(report) ? ", without scaling" : ""}`),
    { type: "chart", image, data },
  ];
}

function buildPanel(
  { design, likely }: ReportContext,
  curve: readonly LoadCurvePoint[],
  journey: JourneyReport,
): LatencyPanel {
  const slo = journey.targets.find(({ percentile }) => percentile === 99) ?? journey.targets[0];
  return {
    title: journeyName(design, journey.id),
    ...latencyCurves(curve, journey, likely ?? null),
    currentMs: journey.latencyMs.p99,
    slo: slo === undefined ? null : { ms: slo.ms, label: `p${slo.percentile} SLO` },
  };
}
