import { sumBy, type UnknownRecord } from "#src/core/util/collections.ts";

/** How a connection pooler shares its server connections. Sizes are per instance. */
export interface Pooling {
  readonly poolMode: "transaction" | "session";
  /** Connections to each database. Null if the database's limit determines it. */
  readonly poolSize: number | null;
  readonly maxClientConnections: number | null;
  readonly waitTimeoutMs: number | null;
}

/** PostgreSQL's default `max_connections`. */
const defaultMaxConnections = 100;

/** Returns the connections that one of a pooler's instances can open to each shard of a database. */
export function serverPoolSize(
  { poolSize }: Pick<Pooling, "poolSize">,
  instances: number,
  { maxConnections }: UnknownRecord,
): number {
  if (poolSize !== null) return poolSize;
  if (typeof maxConnections !== "number") return defaultMaxConnections;
  return Math.max(1, Math.floor(maxConnections / instances));
}

/**
 * Returns the most connections that a caller's pools can open. A pooler never needs more than it has clients.
 * @param clients For a pooler, the connections from each of its callers, or null for a caller without a pool.
 */
export function maxOpenConnections(poolTotal: number, clients: readonly (number | null)[] | null): number {
  if (clients === null) return poolTotal;
  return Math.min(
    poolTotal,
    sumBy(clients, (connections) => connections ?? Number.POSITIVE_INFINITY),
  );
}
