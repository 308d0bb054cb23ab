import type { CompiledDesign } from "#src/analysis/compile/compile-design.ts";
import { normalize } from "#src/analysis/compile/resolve/partitions.ts";
import { replicasOf } from "#src/analysis/compile/resolve/replica-reads.ts";
import { isShardReplica } from "#src/analysis/compile/resolve/replica-sets.ts";
import type { ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { instancesOf } from "#src/analysis/compile/resolve/resolved-design.ts";
import { quantile } from "#src/core/engine/latency/quantile.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { solveStation } from "#src/core/engine/queueing/solve-station.ts";
import { replicationLagDistribution } from "#src/core/engine/replication/replication-lag.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import type { ReplicaReport } from "#src/core/results/data-report.ts";
import type { ShardReport } from "#src/core/results/data-store-report.ts";
import { maxOf, sum, sumBy } from "#src/core/util/collections.ts";
import { stationResultOf } from "../solved-design.ts";
import { applyTimeAtInstance } from "./replication-lag.ts";

export interface ShardContext {
  readonly compiled: CompiledDesign;
  readonly solution: Solution;
  readonly nodes: readonly NodeReport[];
  readonly replicas: readonly ReplicaReport[];
}

/** Reports each shard of a primary node with its replicas. Consecutive shards with equal metrics share one entry. */
export function shardReports(context: ShardContext, primary: ResolvedNode, shards: number): readonly ShardReport[] {
  const { compiled, nodes } = context;
  const replicas = replicasOf(compiled.resolved, primary);
  const replicaCount = sumBy(replicas, (node) => instancesOf(node) / (isShardReplica(node) ? shards : 1));
  const failover = primary.kind.failover(primary.rawSettings, replicas.length);
  const costs = [primary, ...replicas].flatMap(({ index }) => nodes[index]?.monthlyCost ?? []);
  const ofPrimary = shardUtilizations(context, primary, shards);
  const ofReplicas = replicas.map((node) => shardUtilizations(context, node, isShardReplica(node) ? shards : 1));
  const reports: ShardReport[] = [];
  for (const [shard, utilization] of ofPrimary.entries()) {
    const loads = ofReplicas.map((each) => each[Math.min(shard, each.length - 1)] ?? null);
    const replicaUtilization = loads.every((load) => load === null) ? null : maxOf(loads, (load) => load ?? 0);
    const last = reports.at(-1);
    if (
      last !== undefined &&
      isSame(last.utilization, utilization) &&
      isSame(last.replicaUtilization, replicaUtilization)
    ) {
      reports[reports.length - 1] = { ...last, count: last.count + 1 };
      continue;
    }
    const lags = replicas.map((node, index) => lagP99Ms(context, node, loads[index] ?? 0));
    const knownLags = lags.filter((lag) => lag !== undefined);
    reports.push({
      node: primary.node.id,
      index: shard,
      count: 1,
      utilization,
      replicas: replicaCount,
      replicaUtilization,
      replicationLagMs: knownLags.length === 0 || knownLags.includes(null) ? null : maxOf(knownLags, Number),
      failoverMs: failover === null ? null : failover.detectionMs + failover.promotionMs,
      monthlyCost: costs.length === 0 ? null : sum(costs) / shards,
    });
  }
  return reports;
}

function isSame(first: number | null, second: number | null): boolean {
  return first === null || second === null ? first === second : Math.abs(first - second) <= 1e-9 * first;
}

/** Returns the utilization of each shard's busiest instance. Null for a shard that is down. */
function shardUtilizations(
  { compiled, nodes }: ShardContext,
  node: ResolvedNode,
  shards: number,
): readonly (number | null)[] {
  if (compiled.state.down.has(node.node.id)) return new Array<null>(shards).fill(null);
  const busiest = nodes[node.index]?.demandUtilization ?? 0;
  const failed = compiled.state.failedInstances?.get(node.node.id) ?? 0;
  const stationFractions = compiled.model.stations[compiled.stationOfNode[node.index] ?? -1]?.queueFractions;
  const shares = normalize(stationFractions ?? new Array<number>(instancesOf(node) - failed).fill(1));
  const largest = maxOf(shares, (share) => share, 0);
  // A zone outage that takes one of several replicas from each shard leaves all shards up.
  const loss = compiled.state.zoneLosses?.get(node.node.id);
  if (loss !== undefined && loss.replicasLost > 0 && !loss.isStopped) return new Array<number>(shards).fill(busiest);
  const size = instancesOf(node) / shards;
  return Array.from({ length: shards }, (_, shard) => {
    const up = shares.slice(Math.max(0, shard * size - failed), Math.max(0, (shard + 1) * size - failed));
    return up.length === 0 ? null : (busiest * maxOf(up, (share) => share, 0)) / largest;
  });
}

/**
 * Returns the p99 lag of a replica instance at this utilization. Null if the lag is unbounded, and undefined if it gets
 * no writes.
 */
function lagP99Ms(context: ShardContext, replica: ResolvedNode, utilization: number): number | null | undefined {
  const { compiled, solution } = context;
  const overall = context.replicas.find(({ node }) => node === replica.node.id);
  const station = stationResultOf(compiled, solution, replica.index);
  const { serving } = replica;
  if (overall === undefined || station === undefined || serving === null) return undefined;
  if (!isShardReplica(replica) || overall.mode === "synchronous") return overall.lagMs.p99;
  const { waitDistribution, saturated } = solveStation({
    arrivalRatePerSecond: (1000 * utilization * serving.concurrency) / station.meanServiceMs,
    serviceTimeMs: station.meanServiceMs,
    serviceVariability: serving.variability,
    servers: serving.concurrency,
    queues: 1,
    dispatch: "shared-queue",
    queueLimit: serving.queueLimit,
  });
  const write = compiled.model.routines.find(({ node, operation }) => node === replica.index && operation === "write");
  const networkMs =
    compiled.resolved.incoming[replica.index]?.find(({ mode }) => mode === "replication")?.networkMs ?? 0;
  const lag = replicationLagDistribution(
    networkMs,
    applyTimeAtInstance(replica, write, saturated ? null : waitDistribution),
    null,
  );
  return lag === null ? null : quantile(lag, 0.99);
}
