import { sessionKinds } from "#library/families.ts";
import type { CompiledDesign } from "#src/analysis/compile/compile-design.ts";
import { serverDemandOf } from "#src/analysis/compile/demand.ts";
import { readReplicasOver } from "#src/analysis/compile/resolve/replica-reads.ts";
import type { ResolvedDesign, ResolvedEdge, ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { maxInstancesOf } from "#src/analysis/compile/resolve/resolved-design.ts";
import { maxOpenConnections } from "#src/core/component-api/pooling.ts";
import { shardsIn } from "#src/core/component-api/sharding.ts";
import type { Demand } from "#src/core/engine/model/demand.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { isSingleThreaded } from "./data-access.ts";

/** The default pool size of HikariCP and node-postgres. */
export const assumedPoolSize = 10;

/** Estimate. PostgreSQL runs a process per connection, so operators rarely raise its limit beyond a few hundred. */
export const assumedConnectionLimit = 500;

interface ConnectionUsage {
  readonly node: string;
  /** The most connections that clients can open to one shard. */
  readonly used: number;
  readonly limit: number;
}

/** Whether a node is a database server that spends a process or thread on each connection. */
export function hasConnectionLimit(node: ResolvedNode): boolean {
  return sessionKinds.has(node.kind.id) && !isSingleThreaded(node);
}

/** Returns the edges over which clients open connections to a database. */
export function clientEdges({ incoming }: ResolvedDesign, { index }: ResolvedNode): readonly ResolvedEdge[] {
  return (incoming[index] ?? []).filter(({ mode, source }) => mode !== "replication" && source.serving !== null);
}

export function isPooler({ expectations }: ResolvedNode): boolean {
  return expectations.pooling !== undefined;
}

/**
 * Returns each database's connections and its limit. A serverless function opens one connection per running function
 * instance, so it counts only if `demand` is given.
 */
export function connectionUsage(compiled: CompiledDesign, demand?: Demand): readonly ConnectionUsage[] {
  const { resolved } = compiled;
  return resolved.nodes.filter(hasConnectionLimit).flatMap((database) => {
    const edges = clientEdges(resolved, database).filter(({ index }) => compiled.callsOfEdge[index]?.length);
    if (edges.length === 0) return [];
    const { maxConnections, instances } = database.settings;
    const hasLimit = typeof maxConnections === "number";
    const used = edges.reduce((sum, edge) => {
      if (edge.connectionPool === null) return sum + assumedConnections(compiled, edge, demand);
      // A pooler's pool stands for its connections to the primary and the replicas together. The connection limit
      // risk counts them all against a limit that the design sets, so do the same in that case.
      const servers = isPooler(edge.source) && !hasLimit ? serversPerShard(resolved, edge) : 1;
      return sum + pooledConnections(resolved, edge) / servers;
    }, 0);
    return {
      node: database.node.id,
      used: Math.ceil(used),
      limit: hasLimit ? maxConnections : assumedConnectionLimit * Number(instances),
    };
  });
}

function pooledConnections(resolved: ResolvedDesign, edge: ResolvedEdge): number {
  const { source, target, connectionPool } = edge;
  const hasPoolPerShard = isPooler(source) && edge.edge.settings?.["connectionPool"] === undefined;
  const perInstance = (connectionPool ?? 0) / (hasPoolPerShard ? Number(target.settings["shards"] ?? 1) : 1);
  const clients = isPooler(source) ? (resolved.incoming[source.index] ?? []) : null;
  return maxOpenConnections(
    perInstance * maxInstancesOf(source),
    clients?.map((client) => (client.connectionPool === null ? null : pooledConnections(resolved, client))) ?? null,
  );
}

function serversPerShard(resolved: ResolvedDesign, edge: ResolvedEdge): number {
  const replicas = sumBy(readReplicasOver(resolved, edge), ({ serving }) => serving?.instances ?? 0);
  return 1 + replicas / shardsIn(edge.target.kind.id, edge.target.settings);
}

function assumedConnections(compiled: CompiledDesign, { source, target }: ResolvedEdge, demand?: Demand): number {
  const { kind, serving, index } = source;
  if (!kind.tags.includes("serverless")) {
    const threads = serving?.holdsWorkerWhileWaiting === true ? serving.concurrency : assumedPoolSize;
    return Math.min(threads, assumedPoolSize) * maxInstancesOf(source);
  }
  const own = demand && serverDemandOf(compiled, demand, index);
  if (own === undefined) return 0;
  // A blocking function keeps its connection while it waits for its other calls.
  if (serving?.holdsWorkerWhileWaiting === true) return own.busyServers;
  // Little's law: running instances = request rate × time per request.
  return (own.demandPerSecond * ((serving?.latencyMs ?? 0) + (target.serving?.latencyMs ?? 0))) / 1000;
}
