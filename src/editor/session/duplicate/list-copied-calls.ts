import { catalog } from "#library/catalog.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
import { primariesOfReplicas } from "#src/analysis/sets/primaries-of-replicas.ts";
import { mapRecords, omit, withField } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { edgesFrom, kindOfNode } from "#src/core/design/queries.ts";
import { type RouteCall, type RouteEntry, withListedCalls } from "#src/core/design/route.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { type Duplication, userShareKey } from "./connect-copies.ts";

/**
 * Adds the copies' connections to the routes that list their originals.
 * @param inferred The design with the copies, and with guesses that ignore the routes.
 */
export function listCopiedCalls(duplication: Duplication, inferred: Design): Design {
  const { before, copied, copyIds } = duplication;
  const journeys = mapRecords(copied.journeys, (journey) => {
    let changed = journey;
    for (const entry of before.journeys.get(journey.id)?.route ?? []) {
      const atCaller = withReplicaStandIns(duplication, entry.caller);
      if (!entry.calls.some(({ edge }) => atCaller.copyIds.has(edge))) continue;
      const copyId = copyIds.get(entry.caller);
      const calls = copyId === undefined ? shareCalls(atCaller, inferred, entry) : moveCalls(copyIds, entry);
      changed = withListedCalls(changed, copyId ?? entry.caller, calls);
    }
    return changed;
  });
  return { ...copied, journeys };
}

/** Returns the calls of a duplicated caller's copy. */
function moveCalls(copyIds: Duplication["copyIds"], { calls }: RouteEntry): readonly RouteCall[] {
  return calls.flatMap((call) => {
    const edge = copyIds.get(call.edge);
    const cacheId = call.of && (copyIds.get(call.of) ?? call.of);
    return edge === undefined ? [] : withField({ ...call, edge }, "of", cacheId);
  });
}

/** Returns the calls of a caller that wasn't duplicated. Each copy follows its original in the list. */
function shareCalls(duplication: Duplication, inferred: Design, { caller, calls }: RouteEntry): readonly RouteCall[] {
  const { before, copyIds } = duplication;
  const kind = kindOfNode(before, catalog, caller);
  const picksOne = kind?.role === "router" || kind?.role === "broker" || kind?.balancesTargets === true;
  const keyOf = ({ edge, operation, condition, path }: RouteCall): string => {
    const members = membersWith(inferred, copyIds, before.edges.get(edge)?.target ?? "");
    return [members, operation, condition, path].join(" ");
  };
  const groups = Map.groupBy(calls, keyOf);
  const shared = calls.flatMap((call) => {
    const group = groups.get(keyOf(call)) ?? [];
    if (!group.some(({ edge }) => copyIds.has(edge))) return call;
    // Without shares in the route, a router follows the weights, and any other caller calls every member.
    const hasShares = group.some((each) => countOf(each) < 1);
    const isOnlyMember = group.every((each) => each.edge === call.edge);
    if (hasShares || (isOnlyMember && !picksOne)) return divideCall(duplication, group, call);
    const edge = copyIds.get(call.edge);
    return edge === undefined ? call : [call, { ...call, edge }];
  });
  return mergeShares(before, shared);
}

/** Returns one of the calls to a set, and its copy. The set's total and the user's percentages stay as they are. */
function divideCall({ before, copyIds }: Duplication, group: readonly RouteCall[], call: RouteCall): RouteCall[] {
  const open = group.filter(({ edge }) => userShareKey(before.edges.get(edge) ?? {}) === null);
  if (open.length === 0) return [call];
  const total = sumBy(open, countOf);
  const copyCountOf = (original: RouteCall): number =>
    open.includes(original) ? countOf(original) : total / open.length;
  const originals = group.filter(({ edge }) => copyIds.has(edge));
  const scale = total / (total + sumBy(originals, copyCountOf));
  const scaled = (count: number): number => roundToDigits(count * scale, 12);
  const kept = open.includes(call) ? { ...call, calls: scaled(countOf(call)) } : call;
  const edge = copyIds.get(call.edge);
  return edge === undefined ? [kept] : [kept, { ...call, edge, calls: scaled(copyCountOf(call)) }];
}

function countOf({ calls = 1 }: RouteCall): number {
  return calls;
}

/** Returns a component's set. If a shard was duplicated, the replicas of all shards count as part of the shards' set. */
function membersWith(design: Design, copyIds: Duplication["copyIds"], id: string): readonly string[] {
  const setOf = (member: string): readonly string[] => findSets(design, catalog).get(member)?.members ?? [member];
  const shards = setOf(primariesOfReplicas(design, catalog).get(id)?.id ?? id);
  const hasNewShard = shards.some((shard) => shards.includes(copyIds.get(shard) ?? ""));
  return hasNewShard ? shards : setOf(id);
}

/** A shard's copy serves its own reads. So the connection to it also stands for those to the original's replicas. */
function withReplicaStandIns(duplication: Duplication, caller: string): Duplication {
  const { before } = duplication;
  const copyIds = new Map(duplication.copyIds);
  const edges = edgesFrom(before, caller).filter(({ source }) => !copyIds.has(source));
  for (const { id, target } of edges) {
    const primary = primariesOfReplicas(before, catalog).get(target);
    const toPrimary = edges.find((edge) => edge.target === primary?.id);
    const copyId = copyIds.get(toPrimary?.id ?? "");
    if (copyId !== undefined && !copyIds.has(target)) copyIds.set(id, copyId);
  }
  return { ...duplication, copyIds };
}

/** Adds up the shares that a new connection gets from several originals. */
function mergeShares(before: Design, calls: readonly RouteCall[]): readonly RouteCall[] {
  const isNewShare = (call: RouteCall): boolean => !before.edges.has(call.edge) && countOf(call) < 1;
  const keyOf = (call: RouteCall): string => JSON.stringify(omit(call, "calls"));
  const groups = Map.groupBy(calls.filter(isNewShare), keyOf);
  return calls.flatMap((call) => {
    const group = groups.get(keyOf(call));
    if (group === undefined || !isNewShare(call)) return call;
    return call === group.at(-1) ? { ...call, calls: roundToDigits(sumBy(group, countOf), 12) } : [];
  });
}
