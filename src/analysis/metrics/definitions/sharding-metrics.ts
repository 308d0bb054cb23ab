import { approximation, exact } from "#src/core/engine/model/accuracy.ts";
import type { ShardingReport } from "#src/core/results/data-store-report.ts";
import { metricsOf, trafficEquations } from "./metric-definition.ts";

export const shardingMetrics = metricsOf<ShardingReport>()({
  shards: {
    title: "shards",
    unit: "count",
    formula: "The router's targets, or the data store's instances",
  },
  hottestOverMean: {
    title: "peak-to-mean shard load",
    shortTitle: "Peak/mean",
    unit: "multiple",
    formula: "max utilization / mean utilization",
    exactness: trafficEquations,
  },
  hottestUtilization: {
    title: "utilization of the busiest shard",
    shortTitle: "Busiest",
    unit: "utilization",
    formula: "the shard's arrival rate / its capacity",
    exactness: trafficEquations,
  },
  movedByModulo: {
    title: "keys moved by adding a shard (modulo hashing)",
    unit: "share",
    formula: "shards / (shards + 1)",
    exactness: exact("Uniformly distributed hashes", "Definition"),
  },
  movedBySlots: {
    title: "keys moved by adding a shard (consistent hashing or slots)",
    unit: "share",
    formula: "1 / (shards + 1)",
    exactness: exact("Consistent hashing, expected value", "Karger et al. 1997"),
  },
  "scattered.shareOfReads": {
    title: "scatter-gather reads",
    unit: "share",
    read: ({ scattered }) => scattered?.shareOfReads ?? null,
    formula: "Reads without the shard key, plus range reads on hash-partitioned data",
  },
  "scattered.shardsAsked": {
    title: "shards per scatter-gather read",
    unit: "count",
    read: ({ scattered }) => scattered?.shardsAsked ?? null,
    formula: "All shards, unless a number is set",
  },
  "scattered.extraPerSecond": {
    title: "extra shard calls from scatter-gather reads",
    unit: "rate",
    read: ({ scattered }) => scattered?.extraPerSecond ?? null,
    formula: "read rate × scatter-gather fraction × (shards queried − 1)",
    exactness: trafficEquations,
  },
  "scattered.oneP99Ms": {
    title: "p99 latency of one shard",
    unit: "time",
    digits: 2,
    read: ({ scattered }) => scattered?.oneP99Ms ?? null,
    formula: "p99 latency of one shard, excluding the network",
    exactness: exact("Response time of the shard", "The shard's queueing model"),
  },
  "scattered.slowestP99Ms": {
    title: "p99 scatter-gather latency",
    unit: "time",
    digits: 2,
    read: ({ scattered }) => scattered?.slowestP99Ms ?? null,
    formula: "p99 of the time until all queried shards respond",
    exactness: approximation(
      "Maximum of independent latencies",
      "Dean and Barroso 2013. Queues with correlated arrivals are slightly faster",
    ),
  },
});
