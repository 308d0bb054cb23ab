import type { ShardReport } from "#src/core/results/data-store-report.ts";
import { findReportedNode } from "./element-lookup.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import {
  approximate,
  buildExplanation,
  exact,
  type MetricDefinition as Metric,
  trafficEquations,
} from "./metric-definition.ts";

export const shardMetrics = {
  utilization: {
    title: "primary utilization",
    shortTitle: "Primary",
    unit: "utilization",
    read: ({ utilization }) => utilization,
    formula: "(the shard's writes + its reads from the primary) / capacity of one machine",
  },
  replicaUtilization: {
    title: "replica utilization",
    shortTitle: "Replica",
    unit: "utilization",
    read: ({ replicaUtilization }) => replicaUtilization,
    formula: "(the shard's writes + reads per replica) / capacity of one machine",
  },
  replicationLagMs: {
    title: "p99 replication lag",
    shortTitle: "p99 lag",
    unit: "time",
    digits: 2,
    read: ({ replicationLagMs }) => replicationLagMs,
    formula: "RTT / 2 + queueing delay + time to apply a write",
    exactness: approximate("Writes are applied like any other request", "Bailis et al. 2012, section 3"),
  },
  failoverMs: {
    title: "failover time",
    shortTitle: "Failover",
    unit: "time",
    read: ({ failoverMs }) => failoverMs,
    formula: "failure detection + promotion",
    settings: ["failureDetectionMs", "promotionMs"],
    exactness: exact("Definition", "Database settings"),
  },
  monthlyCost: {
    title: "monthly cost",
    shortTitle: "Cost",
    unit: "money",
    read: ({ monthlyCost }) => monthlyCost,
    formula: "cost of the primaries, standbys, and replicas / shards",
    exactness: exact("Definition", "Database cost"),
  },
} as const satisfies Readonly<Record<string, Metric<ShardReport>>>;

export type ShardMetric = keyof typeof shardMetrics;

export function explainShard(
  context: ExplanationContext,
  id: string,
  index: number,
  name: ShardMetric,
): Explanation | null {
  const component = findReportedNode(context, id);
  const row = context.report.data.sharding
    .flatMap(({ perShard }) => perShard)
    .find((shard) => shard.node === id && shard.index === index);
  if (component === null || row === undefined || shardMetrics[name].read(row) === null) return null;
  return buildExplanation<ShardReport>(context, shardMetrics[name], {
    ...component,
    row,
    settings: ["shards", "hotShardShare", "replicasPerShard", "readFrom", "capacityPerSecond"],
    exactness: trafficEquations,
  });
}
