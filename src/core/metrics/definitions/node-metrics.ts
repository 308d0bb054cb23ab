import { nodeName } from "#src/core/design/names.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import { sumBy } from "#src/core/util/collections.ts";
import {
  formatCount,
  formatDurationMs,
  formatNumber,
  formatPercent,
  formatQueueDelay,
  formatRate,
  formatRateOf,
} from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { describeReplicatedArrivals } from "../replicated-arrivals.ts";
import { formatEdgeCondition } from "../text/format-condition.ts";
import { explainAutoscaling } from "./autoscaling-metrics.ts";
import { elementCostMetric } from "./cost-metrics.ts";
import { demandMetric, headroomMetric, substituteUtilization, utilizationMetric } from "./demand-metrics.ts";
import { findReportedNode } from "./element-lookup.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import {
  buildExplanation,
  byDefinition,
  type DisplayMetric,
  type DynamicText,
  type MetricDefinition,
  trafficEquations,
} from "./metric-definition.ts";
import { explainNodeAvailability, nodeAvailabilityMetric } from "./node-availability.ts";
import { explainRateLimitedNode } from "./rate-limit-metrics.ts";

const sizeSettings = [
  "instances",
  "concurrency",
  "capacityPerSecond",
  "latencyMs",
  "contention",
  "coherency",
  "cpuLimit",
  "processes",
  "cores",
];
const queueSettings = ["variability", "dispatch", "instanceWeights", "discipline", "queueLimit", "patienceMs"];
const queueDelaySettings = [...sizeSettings, ...queueSettings, "holdsWorkerWhileWaiting"];
const throughputSettings = ["instances", "concurrency", "capacityPerSecond", "queueLimit", "patienceMs"];

/** Returns a node's active server count and the mean time that a request occupies a server. */
function serversOf(report: NodeReport, { design, catalog }: ExplanationContext) {
  const node = design.nodes.get(report.id);
  const kind = catalog.get(node?.kind ?? "");
  const serving = kind?.serving(node?.settings) ?? null;
  const instances = report.instances ?? serving?.instances ?? 1;
  const servers = instances * (serving?.concurrency ?? kind?.cores(node?.settings) ?? 1);
  const { capacityPerSecond } = report;
  return { instances, servers, meanTimeMs: capacityPerSecond === null ? 0 : (servers * 1000) / capacityPerSecond };
}

type SymbolBuilder = (report: NodeReport, context: ExplanationContext) => Explanation["values"][number];

const arrivals: SymbolBuilder = ({ arrivalsPerSecond }) => ({
  symbol: "λ",
  meaning: "arrival rate",
  value: formatRate(arrivalsPerSecond),
});
const capacity: SymbolBuilder = ({ capacityPerSecond }) => ({
  symbol: "c",
  meaning: "capacity of all instances",
  value: formatRate(capacityPerSecond),
});
const meanTime: SymbolBuilder = (report, context) => ({
  symbol: "S",
  meaning: "mean time that a request occupies a server",
  value: formatDurationMs(serversOf(report, context).meanTimeMs),
});
const servers: SymbolBuilder = (report, context) => {
  const { instances, servers: serverCount } = serversOf(report, context);
  const meaning = `servers: ${formatCount(instances)} instances × ${formatCount(serverCount / instances)}`;
  return { symbol: "m", meaning, value: formatCount(serverCount) };
};
const utilization: SymbolBuilder = ({ offeredUtilization }) => ({
  symbol: "ρ",
  meaning: "arrival rate over capacity",
  value: formatPercent(offeredUtilization),
});
const meanQueueDelay: SymbolBuilder = ({ waitMs }) => ({
  symbol: "Wq",
  meaning: "mean queueing delay",
  value: formatQueueDelay(waitMs.mean),
});

const symbols =
  (...builders: readonly SymbolBuilder[]): NonNullable<MetricDefinition<NodeReport>["values"]> =>
  (report, context) =>
    builders.map((symbol) => symbol(report, context));

/** Replaces a formula with an overload message if the node is saturated and has no steady state. */
const unlessSaturated =
  (describe: (report: NodeReport, context: ExplanationContext) => string): DynamicText<NodeReport> =>
  (report, context) =>
    report.saturated
      ? "The arrival rate exceeds capacity at this load, so the queueing delay grows without bound."
      : describe(report, context);

const modelExactness = ({ exactness }: NodeReport) => exactness;
/** Throughput is exact if no requests are rejected. */
const unlessRejected = ({ rejectedPerSecond, exactness }: NodeReport) =>
  rejectedPerSecond > 0 || exactness.kind === "simulated" ? exactness : trafficEquations;

const queueDelayBase = {
  unit: "queueDelay",
  formula: ({ exactness: { kind, model } }) =>
    kind === "simulated"
      ? "Wq is measured over all simulated requests"
      : model === "M/M/c" || model === "M/M/1"
        ? "Wq = C(m, a) / (m/S − λ), where C is the Erlang C probability of queueing and a = λ · S"
        : `Wq and its distribution from ${model}`,
  substituted: unlessSaturated((report, context) => {
    const { meanTimeMs, servers: serverCount } = serversOf(report, context);
    return `${report.exactness.model} with ρ = ${formatPercent(report.offeredUtilization)}, S = ${formatDurationMs(meanTimeMs)}, m = ${formatCount(serverCount)}`;
  }),
  values: symbols(arrivals, meanTime, servers, utilization),
  settings: queueDelaySettings,
  exactness: modelExactness,
} as const satisfies Omit<MetricDefinition<NodeReport>, "title" | "read">;

const latencyBase = {
  unit: "time",
  substituted: unlessSaturated(
    ({ residenceMs, waitMs }) =>
      `${formatDurationMs(residenceMs.mean)} on average, including ${formatQueueDelay(waitMs.mean)} of queueing`,
  ),
  values: symbols(meanQueueDelay, meanTime, utilization),
  settings: queueDelaySettings,
  exactness: modelExactness,
} as const satisfies Omit<MetricDefinition<NodeReport>, "title" | "read" | "formula">;

const baseNodeMetrics = {
  arrivalsPerSecond: {
    title: "arrival rate",
    unit: "rate",
    read: ({ arrivalsPerSecond }) => arrivalsPerSecond,
    formula: "λ = Σ over journeys of rate × mean visits per request",
    substituted: (report, context) =>
      describeReplicatedArrivals(context.design, context.report, report) ??
      (arrivalsByJourney(report, context) || `${formatRateOf(report.arrivalsPerSecond)} over all incoming connections`),
    values: arrivalsByEdge,
    settings: [],
  },
  demandPerSecond: demandMetric,
  utilization: {
    ...utilizationMetric,
    substituted: (report, context) => {
      const { meanTimeMs, servers: serverCount } = serversOf(report, context);
      const work = `${formatRate(report.demandPerSecond)} × ${formatDurationMs(meanTimeMs)} / ${formatCount(serverCount)}`;
      return substituteUtilization(context.design, report, work);
    },
    values: (report, context) => [...utilizationMetric.values(report), ...symbols(meanTime, servers)(report, context)],
    settings: [...sizeSettings, "instanceWeights", "holdsWorkerWhileWaiting"],
  },
  capacityPerSecond: {
    title: "capacity",
    unit: "rate",
    read: ({ capacityPerSecond }) => capacityPerSecond,
    formula: "capacity = m / S, the throughput with all servers busy",
    substituted: (report, context) => {
      const { instances } = serversOf(report, context);
      return `${formatRate(report.capacityPerSecond)} = ${formatCount(instances)} × ${formatRate((report.capacityPerSecond ?? 0) / instances)}`;
    },
    values: symbols(servers, meanTime),
  },
  headroom: headroomMetric,
  queueLength: {
    title: "mean queue length",
    shortTitle: "Queue length",
    unit: "number",
    read: ({ queueLength }) => queueLength,
    formula: "Lq = λ · Wq (Little's law, accepted requests)",
    substituted: unlessSaturated(
      ({ queueLength, arrivalsPerSecond, rejectedPerSecond, abandonedPerSecond, waitMs }) =>
        `${formatNumber(queueLength)} = ${formatRate(arrivalsPerSecond - rejectedPerSecond + abandonedPerSecond)} × ${formatQueueDelay(waitMs.mean)}`,
    ),
    values: symbols(arrivals, meanQueueDelay),
    settings: queueDelaySettings,
    exactness: modelExactness,
  },
  "waitMs.mean": {
    ...queueDelayBase,
    title: "mean queueing delay",
    shortTitle: "Queueing (mean)",
    read: ({ waitMs }) => waitMs.mean,
  },
  "waitMs.p99": {
    ...queueDelayBase,
    title: "p99 queueing delay",
    shortTitle: "Queueing (p99)",
    read: ({ waitMs }) => waitMs.p99,
  },
  "residenceMs.mean": {
    ...latencyBase,
    title: "mean latency",
    shortTitle: "Latency (mean)",
    read: ({ residenceMs }) => residenceMs.mean,
    formula: "R = Wq + S + delay, excluding downstream calls",
  },
  "residenceMs.p99": {
    ...latencyBase,
    title: "p99 latency",
    shortTitle: "Latency (p99)",
    read: ({ residenceMs }) => residenceMs.p99,
    formula: "p99 of queueing delay + service time + delay",
  },
  rejectedPerSecond: {
    title: "rejected",
    unit: "rate",
    read: ({ rejectedPerSecond }) => rejectedPerSecond,
    formula: ({ abandonedPerSecond }) =>
      abandonedPerSecond > 0
        ? "rejected = λ · P(queue full) + Lq / patience, for queue overflows and queue timeouts"
        : "rejected = λ · P(queue full)",
    substituted: ({ rejectedPerSecond, arrivalsPerSecond, abandonedPerSecond }) =>
      `${formatRate(rejectedPerSecond)} of ${formatRate(arrivalsPerSecond)}${abandonedPerSecond > 0 ? `, including ${formatRate(abandonedPerSecond)} that time out in the queue` : ""}`,
    values: symbols(arrivals, utilization),
    settings: queueDelaySettings,
    exactness: modelExactness,
  },
  instancesNeeded: {
    title: "instances for 70% utilization",
    shortTitle: "Instances for 70%",
    unit: "count",
    read: ({ instancesNeeded }) => instancesNeeded,
    formula: `n = ⌈instances · ρ / ${formatNumber(utilizationTarget)}⌉, where ρ includes any per-instance limit. Memory, storage, and SLOs can require more, so use the planner before you remove instances.`,
    substituted: (report, context) =>
      report.instancesNeeded === null
        ? "More instances don't help, because the bottleneck is a quota, a model's memory, a shard, or the writes that every replica applies."
        : context.design.nodes.get(report.id)?.kind === "read-replica" || report.readsPerSecond !== undefined
          ? `${formatCount(report.instancesNeeded)}. More replicas spread only the reads, because each replica applies every write.`
          : `${formatCount(report.instancesNeeded)} = ⌈${formatCount(serversOf(report, context).instances)} × ${formatNumber(sizingUtilization(report, serversOf(report, context).instances))} / ${formatNumber(utilizationTarget)}⌉`,
    values: (report, context) => [
      utilization(report, context),
      { symbol: "instances", meaning: "current instances", value: formatCount(serversOf(report, context).instances) },
    ],
  },
} as const satisfies Readonly<Record<string, MetricDefinition<NodeReport>>>;

/** The node metrics that the canvas and tables show. */
export const nodeMetrics = {
  ...baseNodeMetrics,
  availability: nodeAvailabilityMetric,
  monthlyCost: elementCostMetric,
} as const satisfies Readonly<Record<string, DisplayMetric<NodeReport>>>;

/** Additional node metrics: busy servers, throughput, queue timeouts, backlog growth, and active instances. */
export const workloadMetrics = {
  utilization: {
    title: "busy servers",
    unit: "share",
    read: (report) => report.utilization,
    formula: "accepted λ · S / m, the fraction of servers that are busy, capped at 1",
    substituted: (report) =>
      `${formatPercent(report.utilization)} busy, ${formatPercent(report.offeredUtilization)} offered`,
    exactness: unlessRejected,
  },
  offeredUtilization: {
    title: "arrival rate over capacity",
    unit: "share",
    read: ({ offeredUtilization }) => offeredUtilization,
    formula: "λ / c, counting only the requests that get past upstream bottlenecks",
  },
  unclippedUtilization: {
    title: "utilization without upstream limits",
    unit: "share",
    read: ({ unclippedUtilization }) => unclippedUtilization,
    formula: "λ · S / m, where λ assumes that no upstream component limits traffic. Sizing uses this value.",
    substituted: ({ unclippedUtilization, offeredUtilization }) =>
      `${formatPercent(unclippedUtilization)} (${formatPercent(offeredUtilization)} with upstream limits)`,
  },
  completedPerSecond: {
    title: "throughput",
    unit: "rate",
    read: ({ completedPerSecond }) => completedPerSecond,
    formula: "throughput = λ − rejected − backlog growth",
    substituted: ({ completedPerSecond, arrivalsPerSecond, rejectedPerSecond, backlogGrowthPerSecond }) =>
      `${formatRate(completedPerSecond)} = ${formatRate(arrivalsPerSecond)} − ${formatRate(rejectedPerSecond)} − ${formatRate(backlogGrowthPerSecond)}`,
    exactness: unlessRejected,
  },
  abandonedPerSecond: {
    title: "queue timeouts",
    shortTitle: "Queue timeouts",
    unit: "rate",
    read: ({ abandonedPerSecond }) => abandonedPerSecond,
    formula: "Lq / patience, because each queued request times out at the rate 1 / patience",
    substituted: ({ abandonedPerSecond, arrivalsPerSecond, queueLength }) =>
      `${formatRate(abandonedPerSecond)} of ${formatRate(arrivalsPerSecond)}, with a mean queue length of ${formatNumber(queueLength)}`,
    exactness: modelExactness,
  },
  backlogGrowthPerSecond: {
    title: "backlog growth",
    shortTitle: "Backlog growth",
    unit: "rate",
    read: ({ backlogGrowthPerSecond }) => backlogGrowthPerSecond,
    formula: "growth = λ − c, or 0 below capacity",
    substituted: ({ backlogGrowthPerSecond, arrivalsPerSecond, capacityPerSecond }) =>
      `${formatRate(backlogGrowthPerSecond)} (arrivals: ${formatRate(arrivalsPerSecond)}, capacity: ${formatRate(capacityPerSecond)})`,
  },
  instances: {
    title: "active instances",
    unit: "count",
    read: ({ instances }) => instances,
    formula: "The configured count, limited to one per partition for consumers",
    substituted: ({ instances, arrivalsPerSecond }) =>
      `${formatCount(instances)} for ${formatRateOf(arrivalsPerSecond)}`,
    exactness: byDefinition,
  },
} as const satisfies Readonly<Record<string, MetricDefinition<NodeReport>>>;

export function explainNode(
  context: ExplanationContext,
  id: string,
  name: Exclude<keyof typeof nodeMetrics, "monthlyCost">,
): Explanation | null {
  const component = findReportedNode(context, id);
  if (component === null) return null;
  if (name === "availability") return explainNodeAvailability(context, component);
  const metric: MetricDefinition<NodeReport> = baseNodeMetrics[name];
  return (
    explainRateLimitedNode(context, component, name, metric) ??
    buildExplanation(context, metric, {
      ...component,
      row: component.report,
      settings: sizeSettings,
      exactness: trafficEquations,
    })
  );
}

export function explainWorkload(
  context: ExplanationContext,
  id: string,
  name: keyof typeof workloadMetrics,
): Explanation | null {
  const component = findReportedNode(context, id);
  if (component === null) return null;
  const scaling = name === "instances" ? explainAutoscaling(context, id, "instances") : null;
  return (
    scaling ??
    buildExplanation<NodeReport>(context, workloadMetrics[name], {
      ...component,
      row: component.report,
      values: symbols(arrivals, capacity)(component.report, context),
      settings: throughputSettings,
      exactness: trafficEquations,
    })
  );
}

/** Formats the arrival rate as a sum over journeys. Empty if they don't add up, as at an overloaded or async node. */
function arrivalsByJourney({ id, arrivalsPerSecond }: NodeReport, { report }: ExplanationContext): string {
  const terms = report.journeys.flatMap(({ breakdown, completedPerSecond }) => {
    const visits = breakdown.find(({ node }) => node === id)?.visits ?? 0;
    return visits === 0 ? [] : [{ rate: completedPerSecond ?? 0, visits }];
  });
  const sum = sumBy(terms, ({ rate, visits }) => rate * visits);
  // Allow 0.5%, because rates are shown with three digits.
  if (Math.abs(sum - arrivalsPerSecond) > 0.005 * arrivalsPerSecond) return "";
  return terms.map(({ rate, visits }) => `${formatRate(rate)} × ${formatNumber(visits)}`).join(" + ");
}

function arrivalsByEdge({ id }: NodeReport, context: ExplanationContext): Explanation["values"] {
  return [...context.design.edges.values()]
    .filter((edge) => edge.target === id)
    .map((edge) => {
      const report = itemById(context.report.edges, edge.id);
      const meaning = `from ${nodeName(context.design, edge.source)} (${report === undefined ? "always" : formatEdgeCondition(context.design, report)})`;
      return { symbol: "λ", meaning, value: formatRate(report?.callsPerSecond ?? 0) };
    });
}

/** Returns the utilization that determines the instance count: of capacity, or of a tighter per-instance limit. */
function sizingUtilization(
  { unclippedUtilization, rateLimit, instancesNeeded }: NodeReport,
  instances: number,
): number {
  const isByLimit =
    (instancesNeeded ?? 0) > Math.max(1, Math.ceil((instances * unclippedUtilization) / utilizationTarget));
  return isByLimit ? (rateLimit?.utilization ?? unclippedUtilization) : unclippedUtilization;
}
