import { journeyRatePerSecond } from "#src/core/compile/journey-rates.ts";
import { journeyPeakRate } from "#src/core/compile/peak-rates.ts";
import type { Journey } from "#src/core/design/document.ts";
import { nodeName, nodeNames } from "#src/core/design/names.ts";
import { formatLoadMultiple } from "#src/core/metrics/headline-metrics.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { definedFields } from "#src/core/util/collections.ts";
import {
  formatDurationMs,
  formatMultiple,
  formatNumber,
  formatPercent,
  formatQueueDelay,
  formatRate,
} from "#src/core/util/format.ts";
import { digitsOfLimit } from "#src/core/util/format-limit.ts";
import { formatLatency, latencyDigits } from "#src/core/util/precision.ts";
import { formatJourneyAvailability } from "../text/format-verdict.ts";
import { closedJourneySymbols, closedRateFormulas, usersAssumption } from "./closed-journey-metrics.ts";
import { findReportedJourney } from "./element-lookup.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import { buildExplanation, byDefinition, exact, type MetricDefinition, utilizationLaw } from "./metric-definition.ts";
import { availabilityFormula, outageExactness } from "./outage-metrics.ts";
import { retryAssumptions } from "./retry-metrics.ts";

const peakRateOf = ({ id }: JourneyReport, { design }: ExplanationContext): number => {
  const journey = design.journeys.get(id);
  return journey === undefined ? 0 : journeyPeakRate(design, journey);
};
const peakRateSymbol: NonNullable<MetricDefinition<JourneyReport>["values"]> = (report, context) => [
  { symbol: "rate", meaning: "request rate at peak load", value: formatRate(peakRateOf(report, context)) },
];
const modelExactness = ({ exactness }: JourneyReport) => exactness;

const outcomeBase = {
  formula: "throughput = request rate − failures − backlog growth at saturated components",
  substituted: ({ completedPerSecond, offeredPerSecond, errorRate }) =>
    `${formatRate(completedPerSecond)} of ${formatRate(offeredPerSecond)} (error rate: ${formatPercent(errorRate)})`,
  values: peakRateSymbol,
  exactness: modelExactness,
} as const satisfies Omit<MetricDefinition<JourneyReport>, "title" | "unit" | "read">;

type LatencyContribution = JourneyReport["breakdown"][number];
const totalMs = ({ serviceMs, waitMs, networkMs }: LatencyContribution): number =>
  serviceMs + (waitMs ?? 0) + networkMs;

const latencyMetric = (
  title: string,
  percentile: keyof JourneyReport["latencyMs"],
  short?: string,
): MetricDefinition<JourneyReport> => ({
  title,
  ...definedFields({ shortTitle: short }),
  unit: "time",
  read: ({ latencyMs }) => latencyMs[percentile],
  precision: ({ latencyMs, targets }) => (percentile === "mean" ? 3 : latencyDigits(latencyMs[percentile], targets)),
  formula: ({ analyticLatencyMs }) =>
    analyticLatencyMs !== undefined
      ? `Measured over all simulated requests. The queueing formulas alone give ${formatLatency(analyticLatencyMs[percentile])}.`
      : percentile === "mean"
        ? "Σ over components of visits × (queueing delay + service time) + network time. Parallel calls count their slowest branch."
        : "Percentile of the combined latency distribution: convolution for sequential calls, mixture for branches, and maximum for parallel calls",
  substituted: ({ latencyMs, breakdown }, context) =>
    latencyMs[percentile] === null
      ? "A component on this journey is saturated, so latency grows without bound."
      : breakdown
          .map((entry) => `${nodeName(context.design, entry.node)} ${formatDurationMs(totalMs(entry))}`)
          .join(" + "),
  values: ({ breakdown }, context) =>
    breakdown.map((entry) => ({
      symbol: formatNumber(entry.visits),
      meaning: `visits to ${nodeName(context.design, entry.node)}: service ${formatDurationMs(entry.serviceMs)}, queueing ${formatQueueDelay(entry.waitMs)}, network ${formatDurationMs(entry.networkMs)}`,
      value: formatDurationMs(totalMs(entry)),
    })),
  exactness: modelExactness,
});

export const journeyMetrics = {
  offeredPerSecond: {
    title: "request rate",
    shortTitle: "Request rate",
    unit: "rate",
    read: ({ offeredPerSecond }) => offeredPerSecond,
    formula: "request rate = peak rate × load",
    substituted: (report, context) =>
      `${formatRate(report.offeredPerSecond)} = ${formatRate(peakRateOf(report, context))} × ${formatNumber(context.report.load)}`,
    values: (report, context) => [
      ...peakRateSymbol(report, context),
      { symbol: "load", meaning: "load slider", value: formatMultiple(context.report.load) },
    ],
    exactness: byDefinition,
  },
  completedPerSecond: {
    ...outcomeBase,
    title: "throughput",
    shortTitle: "Throughput",
    unit: "rate",
    read: ({ completedPerSecond }) => completedPerSecond,
  },
  errorRate: {
    ...outcomeBase,
    title: "error rate",
    shortTitle: "Error rate",
    unit: "share",
    read: ({ errorRate }) => errorRate,
  },
  mean: latencyMetric("mean latency", "mean", "Mean"),
  p50: latencyMetric("p50 latency", "p50", "p50"),
  p90: latencyMetric("p90 latency", "p90", "p90"),
  p95: latencyMetric("p95 latency", "p95", "p95"),
  p99: latencyMetric("p99 latency", "p99", "p99"),
  p999: latencyMetric("p99.9 latency", "p999", "p99.9"),
  availability: {
    title: "availability (outages only)",
    unit: "availability",
    read: ({ availability }) => availability,
    formula: availabilityFormula,
    substituted: ({ availability, cutSets }, { design }) =>
      [
        `${formatPercent(availability)} ≈ 1`,
        ...cutSets.map(
          ({ nodes, probability, failedFraction }) =>
            `${formatPercent(probability)} × ${formatPercent(failedFraction)} (${nodeNames(design, nodes).join(" and ")})`,
        ),
      ].join(" − "),
    values: () => [],
    settings: [],
    exactness: outageExactness,
  },
  answeredRatio: {
    title: "availability at this load",
    shortTitle: "Availability",
    unit: "availability",
    read: ({ answeredRatio }) => answeredRatio,
    replacement: (journey, report) => (report ? formatJourneyAvailability(report.verdict, journey) : null),
    formula: "availability (outages only) × success rate with all components up, excluding intentional rejections",
    substituted: ({ answeredRatio, availability, saturated }) =>
      `${formatPercent(answeredRatio)} (${formatPercent(availability)} counting only outages)${saturated ? ". Requests that reach an overloaded component eventually time out." : ""}`,
    values: peakRateSymbol,
    exactness: modelExactness,
  },
  maxPerSecond: {
    title: "journey rate at saturation",
    shortTitle: "Saturates at",
    unit: "maxRate",
    read: ({ maxPerSecond }) => maxPerSecond,
    precision: (row, report) =>
      digitsOfLimit(row.maxPerSecond, { digits: report?.limitDigits, loads: [row.offeredPerSecond] }),
    formula: "peak rate × the load at which the journey's bottleneck saturates, if all journeys scale together",
    substituted: (report, context) =>
      report.bottleneck === null
        ? "No component limits this journey"
        : `${nodeName(context.design, report.bottleneck)} saturates at ${formatLoadMultiple(context.report, (report.maxPerSecond ?? 0) / Math.max(peakRateOf(report, context), Number.MIN_VALUE))} peak load`,
    values: peakRateSymbol,
    exactness: utilizationLaw,
  },
  retryAmplification: {
    title: "retry amplification",
    unit: "multiple",
    read: ({ retryAmplification }) => retryAmplification,
    formula: "The maximum of Π (retries + 1) over any call chain, if every attempt fails",
    substituted: ({ retryAmplification }) =>
      retryAmplification === 1
        ? "This journey has no retries."
        : `One request can become ${formatNumber(retryAmplification)} downstream attempts`,
    values: () => [],
    exactness: exact(
      "Product of the attempts at each layer",
      "Beyer et al. 2016, Site Reliability Engineering, ch. 22",
    ),
  },
} as const satisfies Readonly<Record<string, MetricDefinition<JourneyReport>>>;

export function explainJourney(
  context: ExplanationContext,
  id: string,
  name: keyof typeof journeyMetrics,
): Explanation | null {
  const found = findReportedJourney(context, id);
  if (found === null) return null;
  const { journey, report } = found;
  const { closed } = report;
  const baseMetric: MetricDefinition<JourneyReport> = journeyMetrics[name];
  // With a fixed number of users, the rates depend on the user count.
  const closedFormula = closed === null ? undefined : closedRateFormulas[name];
  const metric: MetricDefinition<JourneyReport> =
    closedFormula === undefined
      ? baseMetric
      : { ...baseMetric, ...closedFormula, values: (row, rowContext) => closedJourneySymbols(row, rowContext) };
  return buildExplanation(context, metric, {
    row: report,
    name: found.name,
    assume: () => {
      if (name === "retryAmplification") return retryAssumptions(context);
      if (name === "availability") return [];
      return [closed === null ? rateAssumption(context, journey) : usersAssumption(closed)];
    },
    exactness: byDefinition,
  });
}

function rateAssumption({ design }: ExplanationContext, journey: Journey): Explanation["assumptions"][number] {
  const { ratePerSecond, arrivals } = journey;
  const isRecorded = arrivals?.pattern === "trace";
  return {
    setting: "Journey rate",
    value: formatRate(journeyRatePerSecond(design, journey)),
    source: isRecorded
      ? "this design's traffic trace"
      : ratePerSecond === undefined
        ? "derived from the requirements"
        : "set in this design",
    isDefault: ratePerSecond === undefined && !isRecorded,
  };
}
