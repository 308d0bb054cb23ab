import { instancesOf } from "#src/analysis/compile/resolve/resolved-design.ts";
import { serviceTimeMs } from "#src/core/component-api/serving-settings.ts";
import { distributionOfTime } from "#src/core/engine/latency/service-time-distribution.ts";
import { tailProbability } from "#src/core/engine/latency/tail-sampler.ts";
import type { Station } from "#src/core/engine/model/analysis-model.ts";
import { callerWaits } from "../resolve/caller-waits.ts";
import type { ResolvedDesign, ResolvedEdge, ResolvedNode } from "../resolve/resolved-design.ts";
import { maxInstancesOf } from "../resolve/resolved-design.ts";
import { upstreamPolicyOf } from "./upstreams.ts";

// The analytic solver applies a proxy's connection limit at the target's station if a request occupies a server there
// for as long as its connection. Otherwise, it treats the limit as a connection pool.

/** A pure delay of less than this fraction of the latency doesn't count as time away from the server. */
const MAX_DELAY_FRACTION = 0.1;

interface Limit {
  /** Connections per target instance, from all proxy instances together. */
  readonly connections: number;
  readonly queueLimit: number | null;
  readonly queueTimeoutMs: number | null;
}

function limitOf(edge: ResolvedEdge): Limit | null {
  const policy = upstreamPolicyOf(edge);
  if (policy === null || policy.maxConnections === null) return null;
  const proxies = instancesOf(edge.source);
  const queueLimit = policy.queueLimit === null ? null : policy.queueLimit * proxies;
  return { connections: policy.maxConnections * proxies, queueLimit, queueTimeoutMs: policy.queueTimeoutMs };
}

/** Returns the limit on a node's only incoming edge, if it has one. */
function soleLimitAt({ incoming }: ResolvedDesign, node: ResolvedNode): Limit | null {
  const [edge, other] = incoming[node.index] ?? [];
  return edge === undefined || other !== undefined ? null : limitOf(edge);
}

function hasSyncCalls({ outgoing }: ResolvedDesign, node: ResolvedNode): boolean {
  return (outgoing[node.index] ?? []).some((edge) => callerWaits(edge));
}

function stationLimitAt(resolved: ResolvedDesign, node: ResolvedNode): Limit | null {
  const { serving, kind, rawSettings } = node;
  const limit = soleLimitAt(resolved, node);
  if (limit === null || serving === null || kind.partitioning(rawSettings) !== null) return null;
  const isAway = hasSyncCalls(resolved, node) || serviceTimeMs(serving) < (1 - MAX_DELAY_FRACTION) * serving.latencyMs;
  return serving.holdsWorkerWhileWaiting || !isAway ? limit : null;
}

/** Whether a proxy sends each instance no more requests than it has servers, so that all waiting is in one queue. */
function queuesOnlyInProxy(resolved: ResolvedDesign, node: ResolvedNode): boolean {
  return (soleLimitAt(resolved, node)?.connections ?? Number.POSITIVE_INFINITY) <= (node.serving?.concurrency ?? 0);
}

function withSharedQueue(station: Station): Station {
  const { servers, queues, scalability } = station;
  const pooled = scalability === null && { servers: servers * queues, queues: 1 };
  return { ...station, ...pooled, dispatch: "shared-queue", queueFractions: null, queueLimit: null, patienceMs: null };
}

/** Applies a proxy's connection limit to its target's station. A queue timeout becomes the equivalent queue length. */
export function withConnectionLimit(resolved: ResolvedDesign, node: ResolvedNode, configured: Station): Station {
  const station = queuesOnlyInProxy(resolved, node) ? withSharedQueue(configured) : configured;
  const limit = stationLimitAt(resolved, node);
  const { serving } = node;
  if (limit === null || serving === null) return station;
  const { connections, queueTimeoutMs } = limit;
  const [instances, servers] = [maxInstancesOf(node), Math.min(connections, serving.concurrency)];
  const positions = connections - servers;
  // The target rejects requests before they reach the limit.
  if (positions > (station.queueLimit ?? positions)) return station;
  const servedInTimeout = Math.floor(
    ((queueTimeoutMs ?? Number.POSITIVE_INFINITY) * instances * servers) / station.nominalServiceMs,
  );
  const waiting = instances * positions + Math.min(limit.queueLimit ?? servedInTimeout, servedInTimeout);
  const queueLimit = waiting <= 1e9 ? waiting : null;
  const connectionLimit = { ratio: connections / serving.concurrency, queueLimit };
  if (positions > 0)
    return {
      ...station,
      connectionLimit,
      queueLimit: queueLimit === null ? null : Math.ceil(queueLimit / station.queues),
    };
  const shared = { ...station, queueLimit };
  if (servers === serving.concurrency) return shared;
  if (!hasSyncCalls(resolved, node)) return { ...shared, connectionLimit };
  // The servers of a blocking node also bound the load on its dependencies, so leave out those that stay idle.
  const { autoscaling } = station;
  return {
    ...shared,
    servers: Math.round(station.servers * connectionLimit.ratio),
    ...(autoscaling !== undefined && { autoscaling: { ...autoscaling, instanceServers: servers } }),
  };
}

/** Returns the pool that stands for an edge's connection limit, or null if it has none or its target's station does. */
export function connectionPoolOf(resolved: ResolvedDesign, edge: ResolvedEdge): Partial<ResolvedEdge> | null {
  const policy = upstreamPolicyOf(edge);
  if (policy === null || policy.maxConnections === null || stationLimitAt(resolved, edge.target) !== null) return null;
  const connectionPool = policy.maxConnections * maxInstancesOf(edge.target);
  if (edge.connectionPool !== null && edge.connectionPool <= connectionPool) return null;
  const newConnectionRatio = edge.newConnectionRatio ?? (edge.connectionPool === null ? 1 : 0);
  return { connectionPool, pendingLimit: policy.queueLimit, newConnectionRatio };
}

/**
 * Returns the probability that an attempt times out if it never queues at the target, or null if it can queue there.
 * A proxy's timeout starts only after the request leaves the proxy's queue.
 */
export function unqueuedTimeoutRatio(resolved: ResolvedDesign, { target, timeoutMs }: ResolvedEdge): number | null {
  const { serving } = target;
  if (timeoutMs === null || serving === null || !queuesOnlyInProxy(resolved, target) || hasSyncCalls(resolved, target))
    return null;
  return tailProbability(distributionOfTime({ ...serving, meanMs: serving.latencyMs }), timeoutMs);
}
