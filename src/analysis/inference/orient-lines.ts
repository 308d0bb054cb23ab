import type { DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { appendTo, lookUpAll, minBy } from "#src/core/util/collections.ts";
import { isConsumerKind, roleOf } from "./sketch.ts";

/** A call, or a line with two arrowheads or none. Either end can be a group. */
export interface Line extends Pick<DesignEdge, "source" | "target"> {
  readonly isUndirected: boolean;
}

type Nodes = ReadonlyMap<string, Pick<DesignNode, "kind" | "parent">>;

const tiers = { client: 0, edge: 1, router: 2, code: 3, middleware: 4, data: 5, replica: 6 } as const;

/** Requests usually flow from lower to higher tiers. A group has no tier. */
export function tierOf(kind: string): number {
  const role = roleOf(kind);
  if (role === "container") return Number.NaN;
  if (role === "source") return tiers.client;
  if (kind === "dns" || kind === "cdn") return tiers.edge;
  if (["shard-router", "connection-pooler", "nat-gateway"].includes(kind)) return tiers.middleware;
  if (role === "router" || kind === "reverse-proxy") return tiers.router;
  if (role === "broker" || role === "cache") return tiers.middleware;
  return role === "server" && kind !== "monitoring" ? tiers.code : role === "replica" ? tiers.replica : tiers.data;
}

/** Returns the undirected lines that must be reversed to lead away from the clients. */
export function findBackwardLines<Item extends Line>(lines: readonly Item[], nodes: Nodes): ReadonlySet<Item> {
  const undirected = lines.filter(({ isUndirected }) => isUndirected);
  if (undirected.length === 0) return new Set();
  const kindOf = createKindLookup(lines, nodes);
  const depths = measureDepths(lines, nodes, kindOf);
  // Code that has arrows to several services handles requests, although the diagram may omit its callers.
  const arrows = Map.groupBy(
    lines.filter(({ isUndirected, target }) => !isUndirected && tierOf(kindOf(target)) <= tiers.code),
    ({ source }) => source,
  );
  const isProducer = (id: string, broker: string): boolean =>
    roleOf(kindOf(broker)) === "broker" &&
    tierOf(kindOf(id)) === tiers.code &&
    !isConsumerKind(kindOf(id)) &&
    (arrows.get(id)?.length ?? 0) > 1;
  const isBackward = ({ source, target }: Line): boolean => {
    const [from, to] = [kindOf(source), kindOf(target)];
    if (!canCall(from, to) || !canCall(to, from)) return canCall(to, from);
    if (isProducer(source, target) || isProducer(target, source)) return isProducer(target, source);
    const [first = Number.POSITIVE_INFINITY, second = Number.POSITIVE_INFINITY] = [source, target].map((id) =>
      depths.get(id),
    );
    if (first !== second) return first > second;
    const feeds = (broker: string, consumer: string): boolean =>
      roleOf(broker) === "broker" && isConsumerKind(consumer);
    return !feeds(from, to) && (feeds(to, from) || tierOf(from) > tierOf(to));
  };
  return new Set(undirected.filter(isBackward));
}

/** A component with a client's name, such as "App", is a service if it uses a database and there's another client. */
function createKindLookup(lines: readonly Line[], nodes: Nodes): (id: string) => string {
  const kindOf = (id: string): string => nodes.get(id)?.kind ?? "";
  const isDatabase = (id: string): boolean => roleOf(kindOf(id)) === "store" && kindOf(id) !== "object-storage";
  const users = new Set(
    lines.flatMap(({ source, target }) => (isDatabase(source) ? target : isDatabase(target) ? source : [])),
  );
  const hasClient = [...nodes].some(([id, { kind }]) => kind === "client" && !users.has(id));
  return (id) => (hasClient && users.has(id) && kindOf(id) === "client" ? "service" : kindOf(id));
}

/** Nothing calls a client, and data stores, caches, and third parties call no code. */
function canCall(from: string, to: string): boolean {
  if (roleOf(to) === "source") return false;
  return roleOf(from) === "broker" || !(tierOf(from) > tiers.code) || tierOf(to) >= tierOf(from);
}

/** Brokers come last, so that a service that requests also reach directly is a producer. */
function measureDepths(
  lines: readonly Line[],
  nodes: Nodes,
  kindOf: (id: string) => string,
): ReadonlyMap<string, number> {
  const next = new Map<string, string[]>();
  for (const { source, target, isUndirected } of lines) {
    if (!isUndirected || canCall(kindOf(source), kindOf(target))) appendTo(next, source, target);
    if (isUndirected && canCall(kindOf(target), kindOf(source))) appendTo(next, target, source);
  }
  const callers = [...next.keys()];
  const clients = callers.filter((id) => roleOf(kindOf(id)) === "source");
  const outermost = minBy(
    callers.filter((id) => tierOf(kindOf(id)) <= tiers.router),
    (id) => tierOf(kindOf(id)),
  );
  // A line on a group's border belongs to its members.
  const ends = new Set(lines.flatMap(({ source, target }) => [source, target]));
  for (const [id, { parent = "" }] of nodes) {
    if (!ends.has(parent)) continue;
    appendTo(next, id, parent);
    appendTo(next, parent, id);
  }
  const depths = new Map<string, number>();
  let level = new Set(clients.length > 0 || outermost === undefined ? clients : [outermost]);
  const brokers = new Set<string>();
  for (let depth = 0; level.size > 0; depth++) {
    for (const id of level) depths.set(id, depth);
    const found = lookUpAll(next, [...level]).filter((id) => !depths.has(id));
    for (const id of found) if (roleOf(kindOf(id)) === "broker") brokers.add(id);
    level = new Set(found.filter((id) => !brokers.has(id)));
    if (level.size === 0) level = new Set([...brokers].filter((id) => !depths.has(id)));
  }
  return depths;
}
