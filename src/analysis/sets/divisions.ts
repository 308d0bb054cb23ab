import { targetGroupKey } from "#src/core/component-api/target-groups.ts";
import type { Settings } from "#src/core/design/document.ts";
import { appendTo, unique } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { type Arrow, type Box, nameTokensOf, upstreamOf } from "./drawing.ts";
import type { NodeSet } from "./node-set.ts";
import { isShard, isStateless, peerKey, sharedName } from "./peer-key.ts";

/** The boxes among which one caller divides its requests. */
export interface Division {
  readonly sort: NodeSet["sort"];
  readonly members: readonly Box[];
  readonly arrows: readonly Arrow[];
}

/** One object, because component types memoize by settings object. */
const noSettings: Settings = Object.freeze({});

/** Returns the ways in which a box divides its requests among boxes other than a primary's replicas. */
export function divisionsAt(caller: Box, isLabel: boolean): readonly Division[] {
  const calls = caller.outgoing.filter(isOrdinaryCall);
  const picksOne = isLabel || caller.kind.role === "router" || caller.kind.balancesTargets;
  if (picksOne && (caller.node.settings?.["passesTo"] ?? "one") !== "one") return [];
  const byKey = isLabel || caller.kind.role === "router" ? divideByKey(caller, calls, isLabel) : null;
  if (byKey !== null) return byKey.members.length > 1 ? [byKey] : [];
  const groups = new Map<string, [Arrow, ...Arrow[]]>();
  for (const call of calls) {
    const key = picksOne ? balancedKey(call) : sharedKey(call);
    if (key !== null && upstreamOf(call.target) === undefined) appendTo(groups, `${call.target.kind.id} ${key}`, call);
  }
  return [...groups.values()].flatMap((arrows) => {
    const members = unique(arrows.map(({ target }) => target));
    return members.length > 1 ? { sort: sortOf(arrows[0], members, picksOne), members, arrows } : [];
  });
}

function isOrdinaryCall({ edge: { settings = {} } }: Arrow): boolean {
  return settings["condition"] !== "fallback" && settings["mode"] !== "replication";
}

/** Returns a key that is the same for connections in one target group. Null if the connection names none. */
function groupOf({ edge }: Arrow): string | null {
  const name = edge.settings?.["targetGroup"];
  return typeof name === "string" && name.trim() !== "" ? targetGroupKey(undefined, name, edge.target) : null;
}

/** A router's targets are peers only if they get the same requests, unlike a reader and a writer. */
function balancedKey(call: Arrow): string | null {
  const { edge, source, target } = call;
  const { condition = "always", calls } = edge.settings ?? {};
  const journeys = typeof calls === "object" ? Object.keys(calls ?? {}) : [];
  const name = source.kind.balancesTargets ? sharedName(target.kind, nameTokensOf(target)) : null;
  const peers = groupOf(call) ?? name;
  return peers === null ? null : `${condition} ${journeys} ${peers}`;
}

/** Any other caller calls each of its targets, unless they have shares or a target group. */
function sharedKey(call: Arrow): string | null {
  const { source, target } = call;
  if (source.kind.role === "broker") return null;
  return groupOf(call) ?? (call.isShare ? peerKey(target.kind, nameTokensOf(target)) : null);
}

/** Returns the databases or caches to which a router sends keys, whatever their names. Null if it routes otherwise. */
function divideByKey(router: Box, calls: readonly Arrow[], isLabel: boolean): Division | null {
  const arrows = calls.filter(isAwaited);
  if (arrows.length === 0 || arrows.some((arrow) => groupOf(arrow) !== null)) return null;
  const isHashed = isLabel || routesByHash(router);
  const ends = unique(arrows.flatMap(({ target }) => boxesBehind(target)));
  const members = ends.filter(({ kind }) => kind.role !== "replica");
  if (ends.every(({ kind }) => kind.role === "cache"))
    return isHashed || router.kind.category === "data" ? { sort: "caches", members, arrows } : null;
  if (members.length === 0 || members.some(({ kind }) => kind.role !== "store")) return null;
  return isHashed || members.every(({ kind }) => kind.id === "shard") ? { sort: "shards", members, arrows } : null;
}

function routesByHash({ node, kind }: Box): boolean {
  const settings = node.settings ?? noSettings;
  return kind.check(settings).length === 0 && kind.routing(settings) === "hash";
}

/** Excludes side calls, such as those to a metrics store. */
function isAwaited({ edge, target }: Arrow): boolean {
  return (edge.settings?.["mode"] ?? target.kind.edges(noSettings).incomingMode) === "synchronous";
}

/** A pooler or proxy stands for what is behind it, and a replica for its primary. */
function boxesBehind(target: Box): readonly Box[] {
  const next = (box: Box): readonly Box[] => {
    if (box.kind.role !== "router") return [upstreamOf(box) ?? box];
    return box.outgoing.filter((arrow) => isOrdinaryCall(arrow) && isAwaited(arrow)).map((arrow) => arrow.target);
  };
  return [...reachableFrom([target], next)].filter(({ kind }) => kind.role !== "router");
}

/** Words that tell apart servers which don't take each other's requests. */
const divided = /^(?:v\d+|high|low)$/;

/** If in doubt, there's no failover. */
function sortOf(call: Arrow, members: readonly Box[], picksOne: boolean): NodeSet["sort"] {
  const { kind } = call.target;
  if (kind.role === "replica") return "replicas";
  if (picksOne || groupOf(call) !== null || replicateToEachOther(members)) return "copies";
  const haveOwnBackends = new Set(members.map(backendsOf)).size > 1;
  if (kind.id === "cache") return haveOwnBackends ? "shards" : "caches";
  if (!isStateless(kind)) return "shards";
  const isDivided = (member: Box): boolean =>
    isShard(kind, nameTokensOf(member)) || [...nameTokensOf(member)].some((word) => divided.test(word));
  return haveOwnBackends || members.some(isDivided) ? "shards" : "copies";
}

function replicateToEachOther(members: readonly Box[]): boolean {
  const isReplication = ({ edge, source, target }: Arrow): boolean =>
    edge.settings?.["mode"] === "replication" && members.includes(source) && members.includes(target);
  return members.every(({ incoming, outgoing }) => incoming.some(isReplication) || outgoing.some(isReplication));
}

/** Copies reach the same databases, through services with the same names. */
function backendsOf(member: Box): string {
  const [, ...behind] = reachableFrom([member], ({ outgoing }) => outgoing.map(({ target }) => target));
  const keys = behind.map((box) => {
    const owner = upstreamOf(box) ?? box;
    return (owner.kind.role === "store" ? null : peerKey(box.kind, nameTokensOf(box))) ?? owner.node.id;
  });
  return unique(keys).sort().join();
}
