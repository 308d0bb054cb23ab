import { serverPoolSize } from "#src/core/component-api/pooling.ts";
import type { Station } from "#src/core/engine/model/analysis-model.ts";
import { sumBy } from "#src/core/util/collections.ts";
import type { Solver } from "../compiled-design.ts";
import type { ResolvedDesign, ResolvedEdge, ResolvedNode } from "./resolved-design.ts";
import { maxInstancesOf } from "./resolved-design.ts";

/** Returns the server connections per instance from a pooler to a target. Null if the source isn't a pooler. */
export function poolerConnections({ expectations, serving }: ResolvedNode, { settings }: ResolvedNode): number | null {
  const { pooling } = expectations;
  if (pooling === undefined) return null;
  const size = serverPoolSize(pooling, serving?.instances ?? 1, settings) * Number(settings["shards"] ?? 1);
  return Math.min(size, pooling.maxClientConnections ?? size);
}

/** Applies the limits of poolers and transactions to an edge's connection pool. */
export function withPoolLimits(pool: Station, edge: ResolvedEdge, resolved: ResolvedDesign, solver: Solver): Station {
  const { pooling } = edge.source.expectations;
  // A transaction gets its connection before its first call, so the call's own timeout doesn't cover that wait.
  const maxWaitMs = pooling?.waitTimeoutMs ?? (edge.transaction ? edge.timeoutMs : null);
  const maxClients = pooling?.maxClientConnections ?? Number.POSITIVE_INFINITY;
  const rejectsClients = pooling !== undefined && clientConnections(resolved, edge.source) > maxClients * pool.queues;
  return {
    ...pool,
    ...(maxWaitMs !== null && { maxWaitMs }),
    ...(rejectsClients && { queueLimit: pool.queueLimit ?? Math.max(0, maxClients - pool.servers) }),
    ...(competesForSessions(resolved, edge) &&
      (solver === "simulator"
        ? { sessions: { idleTimeoutMs: edge.idleTimeoutMs } }
        : sessionLimits(pool, edge, sessionFraction(resolved, edge.target)))),
  };
}

/** Calls queue as if each instance had its proportion of the server pool. `sessionShare` covers uneven splits. */
function sessionLimits({ servers, queues }: Station, edge: ResolvedEdge, fraction: number): Partial<Station> {
  const maxCalls = maxCallsOf(edge);
  return {
    servers: Math.max(1, Math.floor(servers * fraction)),
    // A thread uses only its own instance's pool. With random dispatch, all threads could block on the same one.
    ...(Number.isFinite(maxCalls) && { dispatch: "shared-queue", queueFractions: null }),
    sessionShare: {
      instances: queues,
      clientConnections: Math.min(servers, Math.ceil(maxCalls)),
      serverConnections: Math.max(1, Math.round(servers * queues * fraction)),
      idleTimeoutMs: edge.idleTimeoutMs,
      waitTimeoutMs: edge.target.expectations.pooling?.waitTimeoutMs ?? null,
    },
  };
}

/** Whether an edge's pooled connections keep server connections that other clients of the pooler may need. */
export function competesForSessions(resolved: ResolvedDesign, { connectionPool, target }: ResolvedEdge): boolean {
  if (connectionPool === null || target.expectations.pooling?.poolMode !== "session") return false;
  return clientConnections(resolved, target) > pooledConnections(resolved.outgoing[target.index]);
}

/** Returns the fraction of pooled client connections that can have a server connection at the same time. */
function sessionFraction({ incoming, outgoing }: ResolvedDesign, { index }: ResolvedNode): number {
  const servers = pooledConnections(outgoing[index]);
  return servers === 0 ? 1 : Math.min(1, (servers + 1e-9) / pooledConnections(incoming[index]));
}

function pooledConnections(edges: readonly ResolvedEdge[] = []): number {
  return sumBy(edges, (edge) => (edge.connectionPool ?? 0) * maxInstancesOf(edge.source));
}

/** Returns the most connections that a pooler's callers can open. Infinite if one has no pool and doesn't block. */
function clientConnections({ incoming }: ResolvedDesign, { index }: ResolvedNode): number {
  return sumBy(
    incoming[index] ?? [],
    (edge) => (edge.connectionPool ?? maxCallsOf(edge)) * maxInstancesOf(edge.source),
  );
}

function maxCallsOf({ source: { serving }, concurrentCalls }: ResolvedEdge): number {
  return serving?.holdsWorkerWhileWaiting === true ? serving.concurrency * concurrentCalls : Number.POSITIVE_INFINITY;
}
