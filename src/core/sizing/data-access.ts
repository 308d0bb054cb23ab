import { replicasOf } from "#src/core/compile/resolve/replica-reads.ts";
import type { ResolvedDesign, ResolvedEdge, ResolvedNode } from "#src/core/compile/resolve/resolved-design.ts";
import { storesBehind } from "#src/core/component-api/cache-aside.ts";
import { unique } from "#src/core/util/collections.ts";
import type { MoveContext } from "./move-context.ts";

/** Whether a node is the primary of a database, as opposed to a replica, a disk, or a bucket. */
export function isDatabase({ kind }: ResolvedNode): boolean {
  return kind.role === "store" && !kind.id.endsWith("-storage");
}

export function isUsageBilled({ settings }: ResolvedNode): boolean {
  return settings["billing"] === "requests";
}

/** Whether a node serves one request at a time, as Redis and SQLite do. */
export function isSingleThreaded({ node, kind, settings }: ResolvedNode): boolean {
  if (settings["concurrency"] !== 1) return false;
  // On a machine with one vCPU, any product can have a single worker.
  const larger = { ...node.settings, cpusPerInstance: 64 };
  return kind.check(larger).length > 0 || kind.resolve(larger)["concurrency"] === 1;
}

/** Whether calls to a node end at data stores, directly or through routers such as poolers. */
export function leadsToStores(resolved: ResolvedDesign, node: ResolvedNode): boolean {
  return storesReachedFrom(resolved, node) !== null;
}

export function storesReachedFrom({ outgoing }: ResolvedDesign, node: ResolvedNode): readonly ResolvedNode[] | null {
  return storesBehind(node, ({ index }) => (outgoing[index] ?? []).map(({ target }) => target));
}

/** Returns the edges over which clients call a database or its replicas. An edge can end at a router in front of it. */
export function accessEdges(context: MoveContext, database: ResolvedNode): readonly ResolvedEdge[] {
  const { resolved } = context.compiled;
  const entries = new Set([database, ...replicasOf(resolved, database)]);
  const edges: ResolvedEdge[] = [];
  for (const node of entries) {
    for (const edge of context.incoming(node)) {
      if (edge.mode === "replication" || context.flowsOver(edge).length === 0) continue;
      if (edge.source.kind.role === "router" && leadsToStores(resolved, edge.source)) entries.add(edge.source);
      else edges.push(edge);
    }
  }
  return edges.sort((first, second) => first.index - second.index);
}

/** Returns the router that spreads a database's calls over it and its peers, or else the database. */
export function entryOf(context: MoveContext, database: ResolvedNode): ResolvedNode {
  const isShared = (router: ResolvedNode): boolean =>
    (storesReachedFrom(context.compiled.resolved, router) ?? []).filter(isDatabase).length > 1;
  return accessEdges(context, database).find(({ target }) => isShared(target))?.target ?? database;
}

/** Returns the IDs of the caches whose outcome decides whether any journey makes a call. */
export function guardingCaches({ of, exceptions }: ResolvedEdge): readonly string[] {
  return unique([of, ...[...exceptions.values()].map((exception) => exception.of)]).filter((id) => id !== null);
}

/** Returns the container for a component that's added next to a node. It never shares the node's machine. */
export function containerFor({ compiled }: MoveContext, { node }: ResolvedNode): string | undefined {
  const parent = compiled.resolved.nodeById.get(node.parent ?? "");
  return parent === undefined || parent.serving === null ? node.parent : parent.node.parent;
}
