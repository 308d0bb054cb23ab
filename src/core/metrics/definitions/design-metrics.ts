import { journeyName, nodeName, nodeNames } from "#src/core/design/names.ts";
import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { formatDurationMs, formatMultiple, formatNumber, formatPercent, formatRate } from "#src/core/util/format.ts";
import { formatLimit, roundDown } from "#src/core/util/format-limit.ts";
import { formatLatency } from "#src/core/util/precision.ts";
import {
  formatLoadMultiple,
  isLimitPending,
  limitsOf,
  maxLoadOf,
  maxThroughputOf,
  peakRateOf,
  throughputDigits,
} from "../headline-metrics.ts";
import { formatLimitCause, formatLoadLimit } from "../text/format-verdict.ts";
import { formatLimitingResource, formatNodeUtilization } from "../text/utilization-text.ts";
import { findReportedNode, nodeAssumptions } from "./element-lookup.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import { buildExplanation, formatMetric, type MetricDefinition, utilizationLaw } from "./metric-definition.ts";
import { retryMetrics } from "./retry-metrics.ts";

const sizeSettings = ["instances", "concurrency", "capacityPerSecond", "latencyMs", "holdsWorkerWhileWaiting"];

const saturationSymbols = (report: AnalysisReport, context: ExplanationContext): Explanation["values"] =>
  limitsOf(report).breakingLoads.map(({ node, load }) => ({
    symbol: "1/ρ",
    meaning: `${nodeName(context.design, node)} saturates at`,
    value: formatLoadMultiple(context.report, load),
  }));

const ejectionModel: Accuracy = {
  kind: "approximation",
  model: "Birth-death process in the number of ejected instances",
  source: "Kleinrock 1975, Queueing Systems I",
  typicalErrorPercent: null,
};

const loadLimitExactness = (report: AnalysisReport): Explanation["exactness"] => {
  const [{ journeys }, { loadLimit }] = [report, limitsOf(report)];
  if (loadLimit?.cause === "retry-storm") return retryMetrics.timeToCollapse.exactness;
  if (loadLimit?.cause === "ejection") return ejectionModel;
  return atOtherLoads(journeys.find(({ id }) => id === loadLimit?.journey)?.exactness);
};

/** A simulation covers only the current load, so a load limit that builds on one is an approximation. */
function atOtherLoads(exactness: Accuracy = utilizationLaw): Accuracy {
  if (exactness.kind !== "simulated") return exactness;
  return {
    kind: "approximation",
    model: "Queueing formulas, corrected by a short simulation at the current load",
    source: "Most accurate if the current load is near the limit",
    typicalErrorPercent: null,
  };
}

export const designMetrics = {
  maxThroughput: {
    title: "max throughput",
    unit: "maxRate",
    read: maxThroughputOf,
    precision: (report) => throughputDigits(report, maxThroughputOf(report)),
    formula:
      "The peak request rate × the highest load without saturation, a missed latency SLO, or a retry storm, rounded down. Auto-sized counts follow the load",
    substituted: (report, { design }): string => {
      const { loadLimit } = limitsOf(report);
      if (loadLimit === null || !maxLoadOf(report)) return formatLoadLimit(design, report);
      const product = `${formatRate(peakRateOf(report))} × ${formatNumber(roundDown(maxLoadOf(report) ?? 0))}`;
      return `${formatMetric(designMetrics.maxThroughput, report)} ≈ ${product}, set by ${formatLimitCause(design, report, loadLimit)}`;
    },
    values: saturationSymbols,
    exactness: loadLimitExactness,
  },
  maxLoad: {
    title: "saturation point",
    shortTitle: "Saturates at",
    unit: "limit",
    read: (report) => limitsOf(report).maxLoad,
    formula:
      "The highest multiple of peak load with every utilization below 100%: the minimum of 1 / ρ over all components at peak load",
    substituted: (report, { design }): string => {
      const [bottleneck] = limitsOf(report).breakingLoads;
      if (bottleneck === undefined) return formatLoadLimit(design, report);
      return `${nodeName(design, bottleneck.node)} saturates at ${formatLoadMultiple(report, bottleneck.load)} peak load`;
    },
    values: saturationSymbols,
  },
  maxLoadWithinTargets: {
    title: "highest load within latency SLOs",
    unit: "limit",
    read: ({ maxLoadWithinTargets }) => maxLoadWithinTargets,
    formula: "The highest multiple of peak load at which every journey meets its latency SLOs, found by bisection",
    substituted: ({ journeys, load }, { design }) =>
      journeys
        .flatMap(({ id, targets }) =>
          targets.map(
            ({ percentile, actualMs, ms }) =>
              `${journeyName(design, id)}: p${formatNumber(percentile)} is ${formatLatency(actualMs, targets)} at ${formatMultiple(load)} load (SLO: ${formatDurationMs(ms)})`,
          ),
        )
        .join("; ") || "No journey has a latency SLO.",
    values: ({ nodes }, context) =>
      nodes
        .filter(({ utilization }) => utilization > 0)
        .map((node) => ({
          symbol: "ρ",
          meaning: `utilization of ${nodeName(context.design, node.id)}`,
          value: formatNodeUtilization(context.design, node),
        })),
    exactness: ({ journeys }) => atOtherLoads(journeys.find(({ exactness }) => exactness.kind !== "exact")?.exactness),
  },
} as const satisfies Readonly<Record<string, MetricDefinition<AnalysisReport>>>;

export function explainDesign(
  context: ExplanationContext,
  name: keyof typeof designMetrics | "breaksFirst",
): Explanation {
  const { report } = context;
  const { breakingLoads } = limitsOf(report);
  const bottleneck = breakingLoads[0]?.node ?? "";
  if (name === "breaksFirst")
    return {
      title: "Bottlenecks",
      value:
        nodeNames(
          context.design,
          breakingLoads.map(({ node }) => node),
        ).join(", then ") || "none",
      formula: "Components ordered by the load at which they reach 100% utilization, assuming no upstream limits",
      substituted:
        breakingLoads
          .map(({ node, load }) => `${nodeName(context.design, node)} at ${formatLoadMultiple(context.report, load)}`)
          .join(", ") || "No component limits this design.",
      values: saturationSymbols(report, context),
      assumptions: nodeAssumptions(context, bottleneck, sizeSettings),
      exactness: utilizationLaw,
    };
  const metric: MetricDefinition<AnalysisReport> = designMetrics[name];
  const explanation = buildExplanation(context, metric, {
    row: report,
    name: null,
    settings: sizeSettings,
    assume: (settings) => nodeAssumptions(context, bottleneck, settings),
    exactness: utilizationLaw,
  });
  const isPending =
    name !== "maxLoad" &&
    (name === "maxThroughput" ? isLimitPending(report) : report.isMaxLoadWithinTargetsPending === true);
  return isPending ? { ...explanation, value: "computing" } : explanation;
}

type SaturationLoad = AnalysisReport["breakingLoads"][number];

export const saturationLoadMetric = {
  title: "saturation load",
  shortTitle: "Saturates at",
  unit: "limit",
  read: ({ load }) => load,
  formula: (_bottleneck, { report }) =>
    report.journeys.some(({ closed }) => closed !== null)
      ? "The load at which ρ would be 1 without queueing: 1 / ρ at peak load, with a user request rate of N / (D + Z)"
      : "1 / ρ at peak load, assuming no upstream limits and that all journeys scale together",
  substituted: (bottleneck, { design }) =>
    `${formatLimit(bottleneck.load, { digits: 3 })} = 1 / ${formatPercent(1 / bottleneck.load)} utilization of ${formatLimitingResource(design, bottleneck) ?? "servers"}`,
} as const satisfies MetricDefinition<SaturationLoad>;

/** Explains the load at which a node saturates. Returns null if it never does. */
export function explainSaturationLoad(context: ExplanationContext, id: string): Explanation | null {
  const component = findReportedNode(context, id);
  const found = [...limitsOf(context.report).breakingLoads, ...context.report.breakingLoads].find(
    ({ node }) => node === id,
  );
  if (found === undefined || component === null) return null;
  const { arrivalsPerSecond, capacityPerSecond } = component.report;
  return buildExplanation<SaturationLoad>(context, saturationLoadMetric, {
    ...component,
    row: found,
    values: [
      {
        symbol: "λ",
        meaning: `arrival rate at ${formatMultiple(context.report.load)} load`,
        value: formatRate(arrivalsPerSecond),
      },
      { symbol: "capacity", meaning: "capacity of all instances", value: formatRate(capacityPerSecond) },
    ],
    settings: [...sizeSettings, "rateLimitPerSecond"],
    exactness: utilizationLaw,
  });
}
