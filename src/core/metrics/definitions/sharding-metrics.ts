import type { ShardingReport } from "#src/core/results/data-store-report.ts";
import {
  formatCount,
  formatDurationMs,
  formatMultiple,
  formatPercent,
  formatRateOf,
  formatUtilization,
} from "#src/core/util/format.ts";
import { findReportedNode } from "./element-lookup.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import { approximate, buildExplanation, exact, type MetricDefinition, trafficEquations } from "./metric-definition.ts";

const fromSettings = exact("Definition", "Router or data store settings");

export const shardingMetrics = {
  shards: {
    title: "shards",
    unit: "count",
    read: ({ shards }) => shards,
    formula: "The router's targets, or the data store's instances",
    substituted: ({ shards }) => `${formatCount(shards)} in the diagram`,
    exactness: exact("Definition", "Diagram"),
  },
  hottestOverMean: {
    title: "peak-to-mean shard load",
    shortTitle: "Peak/mean",
    unit: "multiple",
    read: ({ hottestOverMean }) => hottestOverMean,
    formula: "max utilization / mean utilization",
    substituted: ({ hottestOverMean, hottestUtilization, meanUtilization }) =>
      meanUtilization > 0
        ? `${formatMultiple(hottestOverMean)} = ${formatUtilization(hottestUtilization)} / ${formatUtilization(meanUtilization)}`
        : `${formatMultiple(hottestOverMean)} (no traffic)`,
  },
  hottestUtilization: {
    title: "utilization of the busiest shard",
    shortTitle: "Busiest",
    unit: "utilization",
    read: ({ hottestUtilization }) => hottestUtilization,
    formula: "the shard's arrival rate / its capacity",
    substituted: ({ hottestUtilization, hottestOverMean }) =>
      `${formatUtilization(hottestUtilization)}, ${formatMultiple(hottestOverMean)} the mean`,
  },
  meanUtilization: {
    title: "mean shard utilization",
    unit: "share",
    read: ({ meanUtilization }) => meanUtilization,
    formula: "The mean of arrival rate / capacity over all shards",
  },
  movedByModulo: {
    title: "keys moved by adding a shard (modulo hashing)",
    unit: "share",
    read: ({ movedByModulo }) => movedByModulo,
    formula: "n / (n + 1)",
    substituted: ({ movedByModulo, shards }) => `${formatPercent(movedByModulo)} = ${shards} / ${shards + 1}`,
    exactness: exact("Uniformly distributed hashes", "Only n of every n(n + 1) hashes map to the same shard"),
  },
  movedBySlots: {
    title: "keys moved by adding a shard (consistent hashing or slots)",
    unit: "share",
    read: ({ movedBySlots }) => movedBySlots,
    formula: "1 / (n + 1)",
    substituted: ({ movedBySlots, shards }) => `${formatPercent(movedBySlots)} = 1 / ${shards + 1}`,
    exactness: exact("Consistent hashing, expected value", "Karger et al. 1997"),
  },
  "scattered.shareOfReads": {
    title: "scatter-gather reads",
    unit: "share",
    read: ({ scattered }) => scattered?.shareOfReads ?? null,
    formula: "Reads without the shard key, plus range reads on hash-partitioned data",
    substituted: ({ scattered }) =>
      `${formatPercent(scattered?.shareOfReads)} of reads query ${formatCount(scattered?.shardsAsked)} shards`,
    exactness: fromSettings,
  },
  "scattered.shardsAsked": {
    title: "shards per scatter-gather read",
    unit: "count",
    read: ({ scattered }) => scattered?.shardsAsked ?? null,
    formula: "All shards, unless a number is set",
    substituted: ({ scattered }) => `${formatCount(scattered?.shardsAsked)} shards`,
    exactness: fromSettings,
  },
  "scattered.extraPerSecond": {
    title: "extra shard calls from scatter-gather reads",
    unit: "rate",
    read: ({ scattered }) => scattered?.extraPerSecond ?? null,
    formula: "read rate × scatter-gather fraction × (shards queried − 1)",
    substituted: ({ scattered }) =>
      `${formatRateOf(scattered?.extraPerSecond, "calls")} (${formatCount((scattered?.shardsAsked ?? 1) - 1)} extra per scatter-gather read)`,
  },
  "scattered.oneP99Ms": {
    title: "p99 latency of one shard",
    unit: "time",
    digits: 2,
    read: ({ scattered }) => scattered?.oneP99Ms ?? null,
    formula: "p99 latency of one shard, excluding the network",
    substituted: ({ scattered }) =>
      scattered === null || scattered.oneP99Ms === null
        ? "A shard is overloaded."
        : formatDurationMs(scattered.oneP99Ms),
    exactness: exact("Response time of the shard", "The shard's queueing model"),
  },
  "scattered.slowestP99Ms": {
    title: "p99 scatter-gather latency",
    unit: "time",
    digits: 2,
    read: ({ scattered }) => scattered?.slowestP99Ms ?? null,
    formula: "p99 of the time until all queried shards respond",
    substituted: ({ scattered }) =>
      scattered === null || scattered.slowestP99Ms === null
        ? "A shard is overloaded."
        : `${formatDurationMs(scattered.slowestP99Ms)} for ${formatCount(scattered.shardsAsked)} shards, compared with ${formatDurationMs(scattered.oneP99Ms)} for one`,
    exactness: approximate(
      "Maximum of independent latencies, F₁(t) · F₂(t) · …",
      "Dean and Barroso 2013. Queues with correlated arrivals are slightly faster",
    ),
  },
} as const satisfies Readonly<Record<string, MetricDefinition<ShardingReport>>>;

/** Explains shard balance, resharding, or scatter-gather reads. Returns null if the node isn't sharded. */
export function explainSharding(
  context: ExplanationContext,
  id: string,
  name: keyof typeof shardingMetrics,
): Explanation | null {
  const component = findReportedNode(context, id);
  const sharding = context.report.data.sharding.find(({ node }) => node === id);
  if (sharding === undefined || component === null) return null;
  if (name.startsWith("scattered") && sharding.scattered === null) return null;
  return buildExplanation<ShardingReport>(context, shardingMetrics[name], {
    ...component,
    row: sharding,
    values: [{ symbol: "n", meaning: "shards", value: formatCount(sharding.shards) }],
    settings: [
      "policy",
      "partitioning",
      "keyPlacement",
      "virtualNodes",
      "keys",
      "keySkew",
      "scatterRatio",
      "rangeReadRatio",
      "shardsAsked",
    ],
    exactness: trafficEquations,
  });
}
