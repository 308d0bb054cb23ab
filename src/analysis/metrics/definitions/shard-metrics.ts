import { approximation } from "#src/core/engine/model/accuracy.ts";
import type { ShardReport } from "#src/core/results/data-store-report.ts";
import { metricsOf, trafficEquations } from "./metric-definition.ts";

export const shardMetrics = metricsOf<ShardReport>()({
  utilization: {
    title: "primary utilization",
    shortTitle: "Primary",
    unit: "utilization",
    formula: "(the shard's writes + its reads from the primary) / capacity of one machine",
    exactness: trafficEquations,
  },
  replicaUtilization: {
    title: "replica utilization",
    shortTitle: "Replica",
    unit: "utilization",
    formula: "(the shard's writes + reads per replica) / capacity of one machine",
    exactness: trafficEquations,
  },
  replicationLagMs: {
    title: "p99 replication lag",
    shortTitle: "p99 lag",
    unit: "time",
    digits: 2,
    formula: "half the network round trip + queueing delay + time to apply a write",
    exactness: approximation("Writes are applied like any other request", "Bailis et al. 2012, section 3"),
  },
  failoverMs: {
    title: "failover time",
    shortTitle: "Failover",
    unit: "time",
    formula: "failure detection + promotion",
  },
  monthlyCost: {
    title: "monthly cost",
    shortTitle: "Cost",
    unit: "money",
    formula: "cost of the primaries, standbys, and replicas / shards",
  },
});
