import { withGuessedMachines } from "#src/core/compile/guess-machines.ts";
import { sizedFor } from "#src/core/compile/sizing-load.ts";
import type { Priority } from "#src/core/design/document.ts";
import type { PricedResource } from "#src/core/design/prices.ts";
import type { GrowthLimitReport } from "#src/core/results/data-store-report.ts";
import { type autoscalingMetrics, explainAutoscaling } from "./autoscaling-metrics.ts";
import { type backlogMetrics, explainBacklog } from "./backlog-metrics.ts";
import { type CacheMetricName, explainCache } from "./cache-metrics.ts";
import { type circuitBreakerMetrics, explainCircuitBreaker } from "./circuit-breaker-metrics.ts";
import { type closedJourneyMetrics, explainClosedJourney } from "./closed-journey-metrics.ts";
import {
  type costLineMetrics,
  type costMetrics,
  explainCost,
  explainCostLine,
  explainElementCost,
  explainJourneyCost,
  type journeyCostMetrics,
} from "./cost-metrics.ts";
import { type dataStoreMetrics, explainDataStore } from "./data-store-metrics.ts";
import { type designMetrics, explainDesign, explainSaturationLoad } from "./design-metrics.ts";
import { type edgeMetrics, explainEdge } from "./edge-metrics.ts";
import { type edgeResourceMetrics, explainEdgeResource } from "./edge-resource-metrics.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import {
  explainGrowth,
  explainGrowthLimit,
  explainVolume,
  type growthLimitMetrics,
  type growthMetrics,
  type volumeMetrics,
} from "./growth-metrics.ts";
import { explainImbalance, type imbalanceMetrics } from "./imbalance-metrics.ts";
import {
  explainImportance,
  explainImprovement,
  type importanceMetrics,
  type improvementMetrics,
} from "./importance-metrics.ts";
import { explainJourney, type journeyMetrics } from "./journey-metrics.ts";
import { explainNode, explainWorkload, type nodeMetrics, type workloadMetrics } from "./node-metrics.ts";
import { type cutSetMetrics, explainCutSet, explainOutages, type outageMetrics } from "./outage-metrics.ts";
import { explainHop, explainLatencyTarget, explainPath, type hopMetrics, type pathMetrics } from "./path-metrics.ts";
import { explainPeakBacklog, type peakBacklogMetrics } from "./peak-backlog-metrics.ts";
import {
  explainPriority,
  explainQuota,
  type priorityMetrics,
  type quotaMetrics,
} from "./priority-and-quota-metrics.ts";
import { explainRateLimit, type rateLimitMetrics } from "./rate-limit-metrics.ts";
import { explainReadSource, type readSourceMetrics } from "./read-source-metrics.ts";
import { explainRecovery, type recoveryMetrics } from "./recovery-metrics.ts";
import { explainQuorum, explainReplication, explainStaleRead, type replicaMetrics } from "./replication-metrics.ts";
import { explainRetries, type retryMetrics } from "./retry-metrics.ts";
import { explainShard, type ShardMetric } from "./shard-metrics.ts";
import { explainSharding, type shardingMetrics } from "./sharding-metrics.ts";

interface WithId {
  readonly id: string;
}
interface WithOptionalId {
  /** Null for a design-wide metric. */
  readonly id: string | null;
}

/** For each group of metrics, the fields that identify one: its name and the element that it describes. */
interface MetricFamilies {
  readonly design: { readonly figure: keyof typeof designMetrics | "breaksFirst" };
  readonly "breaking-load": WithId & { readonly figure: "load" };
  readonly retries: WithOptionalId & { readonly figure: keyof typeof retryMetrics };
  readonly node: WithId & { readonly figure: keyof typeof nodeMetrics };
  readonly work: WithId & { readonly figure: keyof typeof workloadMetrics };
  readonly imbalance: WithId & { readonly figure: keyof typeof imbalanceMetrics };
  readonly "rate-limit": WithId & { readonly figure: keyof typeof rateLimitMetrics };
  readonly priority: WithId & { readonly priority: Priority; readonly figure: keyof typeof priorityMetrics };
  readonly quota: WithId & { readonly journey: string; readonly figure: keyof typeof quotaMetrics };
  readonly path: { readonly journey: string; readonly path: number; readonly figure: keyof typeof pathMetrics };
  readonly hop: { readonly journey: string; readonly node: string; readonly figure: keyof typeof hopMetrics };
  readonly journey: WithId & { readonly figure: keyof typeof journeyMetrics };
  readonly outages: WithOptionalId & { readonly figure: keyof typeof outageMetrics | "requestAvailability" };
  readonly "cut-set": WithOptionalId & { readonly cutSet: number; readonly figure: keyof typeof cutSetMetrics };
  readonly importance: WithId & { readonly figure: keyof typeof importanceMetrics };
  readonly improvement: WithId & { readonly figure: keyof typeof improvementMetrics };
  readonly cost: { readonly figure: keyof typeof costMetrics };
  /** `resource` is null for a custom cost. */
  readonly "cost-line": WithId & {
    /** Selects among lines with the same resource. */
    readonly label?: string | undefined;
    readonly resource: PricedResource | null;
    readonly figure: keyof typeof costLineMetrics;
  };
  readonly "journey-cost": WithId & { readonly figure: keyof typeof journeyCostMetrics };
  /** Unlike the cost of a node, this includes a database's replicas. */
  readonly "component-cost": WithId & { readonly figure: "monthlyCost" };
  readonly "edge-cost": WithId & { readonly figure: "monthlyCost" };
  readonly closed: WithId & { readonly figure: keyof typeof closedJourneyMetrics };
  readonly target: WithId & { readonly target: number; readonly figure: "actualMs" };
  /** `id` is the replication edge. */
  readonly copy: WithId & { readonly figure: keyof typeof replicaMetrics };
  /** `id` is a replication edge or a node that uses quorums. */
  readonly "stale-read": WithId & { readonly figure: "probability"; readonly afterMs: number };
  readonly quorum: WithId & { readonly figure: "missProbability" };
  /** `id` is the journey, and `node` is the node that it reads from. */
  readonly "read-source": WithId & { readonly node: string; readonly figure: keyof typeof readSourceMetrics };
  /** `id` is the consumer node. */
  readonly backlog: WithId & { readonly figure: keyof typeof backlogMetrics };
  readonly "peak-backlog": WithId & { readonly figure: keyof typeof peakBacklogMetrics };
  readonly autoscaling: WithId & { readonly figure: keyof typeof autoscalingMetrics };
  readonly cache: WithId & { readonly figure: CacheMetricName };
  readonly store: WithId & { readonly figure: keyof typeof dataStoreMetrics };
  readonly shard: WithId & { readonly index: number; readonly figure: ShardMetric };
  readonly sharding: WithId & { readonly figure: keyof typeof shardingMetrics };
  readonly recovery: WithOptionalId & { readonly figure: keyof typeof recoveryMetrics };
  readonly growth: WithId & { readonly figure: keyof typeof growthMetrics };
  readonly limit: WithId & {
    readonly resource: GrowthLimitReport["resource"];
    readonly figure: keyof typeof growthLimitMetrics;
  };
  readonly volume: { readonly figure: keyof typeof volumeMetrics };
  readonly edge: WithId & { readonly figure: keyof typeof edgeMetrics };
  readonly connections: WithId & { readonly figure: keyof typeof edgeResourceMetrics };
  readonly link: WithId & { readonly figure: keyof typeof edgeResourceMetrics };
  readonly "circuit-breaker": WithId & { readonly figure: keyof typeof circuitBreakerMetrics };
}

export type MetricReference = {
  readonly [Family in keyof MetricFamilies]: { readonly of: Family } & MetricFamilies[Family];
}[keyof MetricFamilies];

export type MetricNameOf<Family extends MetricReference["of"]> = Extract<
  MetricReference,
  { readonly of: Family }
>["figure"];

const explainers: {
  readonly [Family in keyof MetricFamilies]: (
    context: ExplanationContext,
    reference: MetricFamilies[Family],
  ) => Explanation | null;
} = {
  design: (context, { figure: metric }) => explainDesign(context, metric),
  "breaking-load": (context, { id }) => explainSaturationLoad(context, id),
  retries: (context, { id, figure: metric }) => explainRetries(context, id, metric),
  node: (context, { id, figure: metric }) =>
    metric === "monthlyCost" ? explainElementCost(context, "node", id) : explainNode(context, id, metric),
  work: (context, { id, figure: metric }) => explainWorkload(context, id, metric),
  imbalance: (context, { id, figure: metric }) => explainImbalance(context, id, metric),
  "rate-limit": (context, { id, figure: metric }) => explainRateLimit(context, id, metric),
  priority: (context, { id, priority, figure: metric }) => explainPriority(context, id, priority, metric),
  quota: (context, { id, journey, figure: metric }) => explainQuota(context, id, journey, metric),
  path: (context, { journey, path, figure: metric }) => explainPath(context, journey, path, metric),
  hop: (context, { journey, node, figure: metric }) => explainHop(context, journey, node, metric),
  journey: (context, { id, figure: metric }) => explainJourney(context, id, metric),
  outages: (context, { id, figure: metric }) => explainOutages(context, id, metric),
  "cut-set": (context, { id, cutSet, figure: metric }) => explainCutSet(context, id, cutSet, metric),
  importance: (context, { id, figure: metric }) => explainImportance(context, id, metric),
  improvement: (context, { id, figure: metric }) => explainImprovement(context, id, metric),
  cost: (context, { figure: metric }) => explainCost(context, metric),
  "cost-line": (context, line) => explainCostLine(context, line, line.figure),
  "journey-cost": (context, { id, figure: metric }) => explainJourneyCost(context, id, metric),
  "component-cost": (context, { id }) => explainElementCost(context, "node", id, true),
  "edge-cost": (context, { id }) => explainElementCost(context, "edge", id),
  closed: (context, { id, figure: metric }) => explainClosedJourney(context, id, metric),
  target: (context, { id, target }) => explainLatencyTarget(context, id, target),
  copy: (context, { id, figure: metric }) => explainReplication(context, id, metric),
  "stale-read": (context, { id, afterMs }) => explainStaleRead(context, id, afterMs),
  quorum: (context, { id }) => explainQuorum(context, id),
  "read-source": (context, { id, node, figure: metric }) => explainReadSource(context, id, node, metric),
  backlog: (context, { id, figure: metric }) => explainBacklog(context, id, metric),
  "peak-backlog": (context, { id, figure: metric }) => explainPeakBacklog(context, id, metric),
  autoscaling: (context, { id, figure: metric }) => explainAutoscaling(context, id, metric),
  cache: (context, { id, figure: metric }) => explainCache(context, id, metric),
  store: (context, { id, figure: metric }) => explainDataStore(context, id, metric),
  shard: (context, { id, index, figure: metric }) => explainShard(context, id, index, metric),
  sharding: (context, { id, figure: metric }) => explainSharding(context, id, metric),
  recovery: (context, { id, figure: metric }) => explainRecovery(context, id, metric),
  growth: (context, { id, figure: metric }) => explainGrowth(context, id, metric),
  limit: (context, { id, resource, figure: metric }) => explainGrowthLimit(context, id, resource, metric),
  volume: (context, { figure: metric }) => explainVolume(context, metric),
  edge: (context, { id, figure: metric }) => explainEdge(context, id, metric),
  connections: (context, { id, figure: metric }) => explainEdgeResource(context, id, "connections", metric),
  link: (context, { id, figure: metric }) => explainEdgeResource(context, id, "link", metric),
  "circuit-breaker": (context, { id, figure: metric }) => explainCircuitBreaker(context, id, metric),
};

/** Explains how a metric was computed. Returns null if its component or journey no longer exists. */
export function explainMetric(context: ExplanationContext, reference: MetricReference): Explanation | null {
  // The cast is safe because each explainer receives only references to its own group of metrics.
  const explain = explainers[reference.of] as (
    context: ExplanationContext,
    reference: MetricReference,
  ) => Explanation | null;
  const sized = withGuessedMachines(sizedFor(context.design, context.report.sizingLoad ?? 1), context.catalog);
  return explain(sized.nodes === context.design.nodes ? context : { ...context, design: sized }, reference);
}
