import type { DesignEdit } from "#src/core/design/design-edit.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { maxOpenConnections } from "../pooling.ts";
import { instancesOf } from "./node-queries.ts";
import type { CallFacts, NodeFacts } from "./rule-facts.ts";

export function isPooler({ kind }: NodeFacts): boolean {
  return kind === "connection-pooler";
}

/** Returns the most instances that a node runs. */
export function maxInstancesOf({ metrics, settings }: NodeFacts): number {
  return Number(settings["maxInstances"] ?? metrics.instances ?? 1);
}

/** Returns the connections that a caller's pools can open to one database server, at its max instance count. */
export function maxPoolConnections(call: CallFacts): number {
  const { from, connections } = call;
  const size = ((connections?.size ?? 0) * maxInstancesOf(from)) / instancesOf(from) / poolsIn(call);
  const clientConnections = (client: CallFacts) => (client.connections === null ? null : maxPoolConnections(client));
  return maxOpenConnections(size, isPooler(from) ? from.callers.map(clientConnections) : null);
}

export function totalPoolConnections(calls: readonly CallFacts[]): number {
  return sumBy(calls, (call) => (call.connections === null ? 0 : maxPoolConnections(call)));
}

/** Returns the number of pools that an edge's size includes. A pooler has one per shard. */
export function poolsIn(call: CallFacts): number {
  return hasPoolerSize(call) ? Number(call.to.settings["shards"] ?? 1) : 1;
}

function hasPoolerSize(call: CallFacts): boolean {
  return isPooler(call.from) && !call.isSet("connectionPool");
}

/** Returns the edit that sets each call's pool size per instance, on the pooler or the edge that defines it. */
export function resizePools(sizes: readonly (readonly [call: CallFacts, size: number])[]): DesignEdit {
  const onEdges = sizes.filter(([call]) => !hasPoolerSize(call));
  const onPoolers = sizes.filter(([call]) => hasPoolerSize(call));
  return {
    edgeSettings: Object.fromEntries(onEdges.map(([{ id }, connectionPool]) => [id, { connectionPool }])),
    ...(onPoolers.length > 0 && {
      nodeSettings: Object.fromEntries(onPoolers.map(([{ from }, poolSize]) => [from.id, { poolSize }])),
    }),
  };
}

export const pooledCallsTo = ({ callers }: NodeFacts): readonly CallFacts[] =>
  callers.filter(({ connections }) => connections !== null);

export function busyConnections(calls: readonly CallFacts[]): number {
  return sumBy(calls, ({ connections: pool }) => (pool ? pool.size * pool.demandUtilization : 0));
}
