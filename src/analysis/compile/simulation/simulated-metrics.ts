import type { SimulationBehavior } from "#src/core/engine/simulation/plan.ts";
import {
  failureCauses,
  type NodeRecord,
  type ReplicationRecord,
  type SketchData,
} from "#src/core/engine/simulation/replication-record.ts";
import type {
  PooledMetric,
  PooledRecords,
  RecordSelector,
} from "#src/core/engine/simulation/results/pooled-records.ts";
import type {
  Measured,
  SimulatedEdge,
  SimulatedEdgeResource,
  SimulatedNode,
} from "#src/core/results/simulation-report.ts";
import { sum, sumBy, unique } from "#src/core/util/collections.ts";
import type { CompiledDesign } from "../compile-design.ts";
import { fansOutToInstances, skipsServers } from "../results/server-arrivals.ts";
import { byCause } from "./simulation-series.ts";

const unknown: Measured = { value: null, halfWidth95: null };

export function simulatedNodes(
  compiled: CompiledDesign,
  pooled: PooledRecords,
  behavior: SimulationBehavior,
): readonly SimulatedNode[] {
  const replicas = new Set(behavior.edges.filter(({ isReplication }) => isReplication).map(({ target }) => target));
  return compiled.resolved.nodes.map(({ index, node, kind }) => {
    const of = pooled.node(index);
    const { station, places: queues } = nodeStationsOf(compiled, pooled, index);
    const fanOutStation =
      station !== null && (kind.isContainer || fansOutToInstances(compiled, index) || skipsServers(compiled, index))
        ? station
        : null;
    // To match the analytic model, count each subrequest of a fan-out as an arrival, and all work sent to a shared
    // machine. Don't count a request that skips the servers.
    const arrivals = pooled.perSecond(
      fanOutStation === null
        ? (record) => of(record).arrivals
        : (record) => fanOutStation(record).arrivals + sumBy(preQueueCauses, (at) => of(record).failedByCause[at] ?? 0),
    );
    const completed = pooled.perSecond((record) =>
      fanOutStation === null ? of(record).completed : fanOutStation(record).departures,
    );
    const queue = pooled.timeAverage((record) =>
      sumBy(queues, (queueStation) => queueStation(record).waitingIntegralMs),
    );
    const rejected = pooled.perSecond((record) => sum(of(record).failedByCause));
    const utilization =
      station === null
        ? null
        : pooled.ratio(
            (record) => station(record).busyIntegralMs,
            (record) => station(record).serversIntegralMs,
          );
    return {
      id: node.id,
      arrivalsPerSecond: arrivals.value,
      completedPerSecond: completed.value,
      utilization: utilization?.value ?? 0,
      queueLength: queue.value,
      servers:
        station === null || compiled.resolved.nodes[index]?.isUnlimited
          ? null
          : pooled.timeAverage((record) => station(record).serversIntegralMs).value,
      waitMs: meanAndP99(pooled, (record) => of(record).waitMs),
      residenceMs: meanAndP99(pooled, (record) => of(record).residenceMs),
      rejectedPerSecond: rejected.value,
      rejectedPerSecondByCause: byCause(
        (cause) => pooled.perSecond((record) => of(record).failedByCause[cause] ?? 0).value,
      ),
      abandonedPerSecond: pooled.perSecond((record) => of(record).failedByCause[impatient] ?? 0).value,
      cache: cacheOf(pooled, of, behavior.nodes[index]?.cache != null),
      copies: replicaMetricsOf(pooled, of, replicas.has(index)),
      messages: messagesOf(pooled, of, behavior.nodes[index]?.delivery != null),
      rateLimit: rateLimitOf(compiled, pooled, index),
      intervals: {
        arrivalsPerSecond: arrivals.halfWidth95,
        completedPerSecond: completed.halfWidth95,
        utilization: utilization?.halfWidth95 ?? null,
        queueLength: queue.halfWidth95,
        rejectedPerSecond: rejected.halfWidth95,
      },
    };
  });
}

const impatient = failureCauses.indexOf("impatient");
/** Failure causes that reject a request before it queues. */
const preQueueCauses = [failureCauses.indexOf("limited"), failureCauses.indexOf("error")];

/** Returns simulation results for a node's server pool, and for each of its queues, including its rate limit. */
function nodeStationsOf(compiled: CompiledDesign, pooled: PooledRecords, node: number) {
  const station = compiled.stationOfNode[node] ?? null;
  const queues = compiled.model.stations.flatMap((candidate, index) =>
    candidate.node === node && candidate.edge === null ? [pooled.station(index)] : [],
  );
  return { station: station === null ? null : pooled.station(station), places: queues };
}

function meanAndP99(
  pooled: PooledRecords,
  sample: RecordSelector<SketchData>,
): { readonly mean: Measured; readonly p99: Measured } {
  const [p99 = unknown] = pooled.percentiles(sample, [0.99]);
  return { mean: pooled.mean(sample), p99 };
}

function cacheOf(pooled: PooledRecords, of: RecordSelector<NodeRecord>, hasKeys: boolean): SimulatedNode["cache"] {
  const lookups = (record: ReplicationRecord): number => of(record).hits + of(record).misses;
  const ratio = pooled.ratio((record) => of(record).hits, lookups);
  if (!hasKeys && ratio === null) return null;
  return {
    hitRatio: ratio?.value ?? null,
    hitsPerSecond: pooled.perSecond((record) => of(record).hits).value,
    missPerSecond: pooled.perSecond((record) => of(record).misses).value,
    coalescedPerSecond: pooled.perSecond((record) => of(record).coalesced).value,
    halfWidth95: ratio?.halfWidth95 ?? null,
  };
}

function replicaMetricsOf(
  pooled: PooledRecords,
  of: RecordSelector<NodeRecord>,
  isReplica: boolean,
): SimulatedNode["copies"] {
  const lost = pooled.average((record) => of(record).lostWrites).value;
  if (!isReplica && lost === 0) return null;
  return {
    readsPerSecond: pooled.perSecond((record) => of(record).reads).value,
    staleReadShare:
      pooled.ratio(
        (record) => of(record).staleReads,
        (record) => of(record).reads,
      )?.value ?? null,
    lagMs: meanAndP99(pooled, (record) => of(record).lagMs),
    lostWrites: lost,
  };
}

function messagesOf(
  pooled: PooledRecords,
  of: RecordSelector<NodeRecord>,
  isBroker: boolean,
): SimulatedNode["messages"] {
  if (!isBroker && pooled.observations((record) => of(record).messageAgeMs) === 0) return null;
  return {
    ageMs: meanAndP99(pooled, (record) => of(record).messageAgeMs),
    redeliveredPerSecond: pooled.perSecond((record) => of(record).redelivered).value,
    deadLetteredPerSecond: pooled.perSecond((record) => of(record).deadLettered).value,
    expiredPerSecond: pooled.perSecond((record) => of(record).expiredMessages).value,
  };
}

function rateLimitOf(
  { model, rateLimits }: CompiledDesign,
  pooled: PooledRecords,
  node: number,
): SimulatedNode["rateLimit"] {
  const index = model.limiters.findIndex((limiter) => limiter.node === node);
  if (index < 0) return null;
  const limit = rateLimits.get(node);
  const indexes = limit?.type === "limiter" && limit.byOperation ? unique(Object.values(limit.byOperation)) : [index];
  const rate = (count: "asked" | "passed"): PooledMetric =>
    pooled.perSecond(({ limiters }) => sumBy(indexes, (each) => limiters[each]?.[count] ?? 0));
  return { askedPerSecond: rate("asked").value, passedPerSecond: rate("passed").value };
}

export function simulatedEdges(compiled: CompiledDesign, pooled: PooledRecords): readonly SimulatedEdge[] {
  return compiled.resolved.edges.map(({ index, edge }) => {
    const of = pooled.edge(index);
    // Calls that a circuit breaker rejects are never sent, so they are reported separately.
    const attempts = pooled.perSecond((record) => of(record).attempts - of(record).rejectedByBreaker);
    const { pool = null, link = null } = compiled.stationsOfEdge.get(index) ?? {};
    return {
      id: edge.id,
      callsPerSecond: attempts.value,
      retriesPerSecond: pooled.perSecond((record) => of(record).retries).value,
      timeoutsPerSecond: pooled.perSecond((record) => of(record).timeouts).value,
      hedgesPerSecond: pooled.perSecond((record) => of(record).hedges).value,
      heldBackPerSecond: pooled.perSecond((record) => of(record).retriesOverBudget).value,
      circuitBreaker: breakerOf(pooled, index),
      connections: simulatedEdgeResource(pooled, pool),
      link: simulatedEdgeResource(pooled, link),
      intervals: { callsPerSecond: attempts.halfWidth95 },
    };
  });
}

function breakerOf(pooled: PooledRecords, index: number): SimulatedEdge["circuitBreaker"] {
  const ofEdge = ({ breakers }: ReplicationRecord) => breakers.filter(({ edge }) => edge === index);
  const count = pooled.records[0] === undefined ? 0 : ofEdge(pooled.records[0]).length;
  if (count === 0) return null;
  const sum = (record: ReplicationRecord, of: "openIntegralMs" | "opened"): number =>
    sumBy(ofEdge(record), (breaker) => breaker[of]);
  return {
    refusedPerSecond: pooled.perSecond((record) => pooled.edge(index)(record).rejectedByBreaker).value,
    openShare: pooled.timeAverage((record) => sum(record, "openIntegralMs")).value / count,
    opened: pooled.average((record) => sum(record, "opened")).value,
  };
}

function simulatedEdgeResource(pooled: PooledRecords, station: number | null): SimulatedEdgeResource | null {
  if (station === null) return null;
  const of = pooled.station(station);
  return {
    utilization:
      pooled.ratio(
        (record) => of(record).busyIntegralMs,
        (record) => of(record).serversIntegralMs,
      )?.value ?? 0,
    queueLength: pooled.timeAverage((record) => of(record).waitingIntegralMs).value,
    meanWaitMs:
      pooled.ratio(
        (record) => of(record).waitedMs,
        (record) => of(record).started,
      )?.value ?? null,
  };
}
