import { catalog } from "#library/catalog.ts";
import { peersOf } from "#src/analysis/sets/equal-members.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
import { mapRecords, withField } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { type RouteCall, type RouteEntry, withListedCalls } from "#src/core/design/route.ts";
import { groupBy, sumBy } from "#src/core/util/collections.ts";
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
      if (!entry.calls.some(({ edge }) => copyIds.has(edge))) continue;
      const copyId = copyIds.get(entry.caller);
      const calls = copyId === undefined ? shareCalls(duplication, inferred, entry) : moveCalls(copyIds, entry);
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
  const groups = groupBy(calls, keyOf);
  return calls.flatMap((call) => {
    const group = groups.get(keyOf(call)) ?? [];
    if (!group.some(({ edge }) => copyIds.has(edge))) return call;
    // Without shares in the route, a router follows the weights, and any other caller calls every member.
    const hasShares = group.some((each) => countOf(each) < 1);
    const isOnlyMember = group.every((each) => each.edge === call.edge);
    if (hasShares || (isOnlyMember && !picksOne)) return divideCall(duplication, group, call);
    const edge = copyIds.get(call.edge);
    return edge === undefined ? call : [call, { ...call, edge }];
  });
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

/** Returns a component's set. The replicas of all shards are one set if a shard was duplicated with its replica. */
function membersWith(design: Design, copyIds: Duplication["copyIds"], id: string): readonly string[] {
  const peers = peersOf(design, catalog, id);
  const setOf = (peer: string): readonly string[] => findSets(design, catalog).get(peer)?.members ?? [peer];
  const hasNewShard = peers.some((peer) => copyIds.has(peer) && !setOf(peer).includes(copyIds.get(peer) ?? ""));
  return hasNewShard ? peers : setOf(id);
}
