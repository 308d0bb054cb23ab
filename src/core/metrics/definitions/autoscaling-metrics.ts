import type { DataReport } from "#src/core/results/data-report.ts";
import { formatCount, formatDurationMs, formatPercent, formatRate } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { findReportedNode } from "./element-lookup.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import { approximate, buildExplanation, byDefinition, type MetricDefinition } from "./metric-definition.ts";

type Scaling = DataReport["autoscaling"][number];

const fluidLimit = approximate("Fluid limit of a load step", "Newell 1982, ch. 2");

export const autoscalingMetrics = {
  instances: {
    title: "active instances",
    shortTitle: "Active",
    unit: "count",
    read: ({ instances }) => instances,
    formula: "n = ⌈λS / (c · target)⌉, clamped to the min and max instances",
    substituted: ({ node, instances, minInstances, maxInstances, targetUtilization }, { report }) =>
      `${formatCount(instances)} (range ${formatCount(minInstances)} to ${formatCount(maxInstances)}) at ${formatPercent(itemById(report.nodes, node)?.demandUtilization)} utilization, with a target of ${formatPercent(targetUtilization)}`,
  },
  reactionMs: {
    title: "scale-up delay",
    shortTitle: "Scale-up delay",
    unit: "time",
    read: ({ reactionMs }) => reactionMs,
    formula: "D = detection time + instance startup time",
    exactness: byDefinition,
  },
  backlog: {
    title: "backlog if load doubles",
    unit: "rounded",
    read: ({ doubling }) => doubling.backlog,
    formula: "(2λ − nμ) · D, or 0 if the active instances handle the load",
    substituted: ({ doubling, reactionMs }) =>
      `${formatCount(Math.round(doubling.backlog))} requests queue in ${formatDurationMs(reactionMs)}, for a max queueing delay of ${formatDurationMs(doubling.longestWaitMs)}`,
    exactness: fluidLimit,
  },
  doubledInstances: {
    title: "instances if load doubles",
    unit: "count",
    read: ({ doubling }) => doubling.instances,
    formula: "n′ = ⌈2λS / (c · target)⌉, clamped to the min and max instances",
    substituted: ({ doubling, instances, targetUtilization }) =>
      `${formatCount(doubling.instances)} instead of ${formatCount(instances)}, with a utilization target of ${formatPercent(targetUtilization)}`,
  },
  longestWaitMs: {
    title: "max queueing delay if load doubles",
    unit: "time",
    read: ({ doubling }) => doubling.longestWaitMs,
    formula: "backlog / (n′μ), for a request that arrives as the n′ instances start",
    substituted: ({ doubling }) =>
      `${formatDurationMs(doubling.longestWaitMs)} for a peak backlog of ${formatCount(Math.round(doubling.backlog))} requests`,
    exactness: fluidLimit,
  },
  drainMs: {
    title: "drain time if load doubles",
    unit: "time",
    nullText: "never",
    read: ({ doubling }) => doubling.drainMs,
    formula: "backlog / (n′μ − 2λ), where n′ is the instance count at twice the load",
    substituted: ({ doubling }) =>
      doubling.drainMs === null
        ? `${formatCount(doubling.instances)} instances can't handle twice the load, so the backlog never drains.`
        : `${formatCount(Math.round(doubling.backlog))} requests with ${formatCount(doubling.instances)} instances`,
    exactness: fluidLimit,
  },
} as const satisfies Readonly<Record<string, MetricDefinition<Scaling>>>;

export function explainAutoscaling(
  context: ExplanationContext,
  id: string,
  name: keyof typeof autoscalingMetrics,
): Explanation | null {
  const component = findReportedNode(context, id);
  const scaling = context.report.data.autoscaling.find(({ node }) => node === id);
  if (component === null || scaling === undefined) return null;
  return buildExplanation<Scaling>(context, autoscalingMetrics[name], {
    ...component,
    row: scaling,
    values: [
      { symbol: "λ", meaning: "arrival rate", value: formatRate(component.report.arrivalsPerSecond) },
      { symbol: "n", meaning: "active instances", value: formatCount(scaling.instances) },
      { symbol: "D", meaning: "scale-up delay", value: formatDurationMs(scaling.reactionMs) },
    ],
    settings: [
      "minInstances",
      "maxInstances",
      "targetUtilization",
      "metricWindowMs",
      "startUpMs",
      "instances",
      "concurrency",
      "capacityPerSecond",
    ],
    exactness: approximate(
      "Steady state of a horizontal autoscaler",
      "Kubernetes documentation, Horizontal Pod Autoscaling; ignores tolerance and scale-down delays",
      10,
    ),
  });
}
