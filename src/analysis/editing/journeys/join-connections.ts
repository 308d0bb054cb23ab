import { catalog } from "#library/catalog.ts";
import { unlistedCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { additionalEdgeIds, routableEdges } from "#src/analysis/paths/pass-through-path.ts";
import type { Design } from "#src/core/design/document.ts";
import { joinsPrevious, type RouteCall } from "#src/core/design/route.ts";
import { excluding } from "#src/core/util/collections.ts";
import { divideSetCall } from "./divide-set-calls.ts";
import { type CallList, edgeIdsOf } from "./route-marks.ts";

type Calls = readonly RouteCall[];

/** Adds the connections that a marked list neither lists nor skips, if the journey would use them without the list. */
export function joinConnections(list: CallList): Calls {
  const { design, journey, entry } = list;
  const explicit = entry.calls.filter(({ joined }) => joined !== true);
  const decided = [...(entry.skips ?? []), ...edgeIdsOf(explicit)];
  const open = excluding(additionalEdgeIds(design, entry.caller), decided);
  if (open.length === 0) return explicit;
  const unlisted = unlistedCallsOf(design, catalog, journey, entry.caller);
  let calls: Calls = explicit.flatMap((call) => divideSetCall({ design, caller: entry.caller, open, unlisted }, call));
  for (const [index, call] of unlisted.entries()) {
    if (!open.includes(call.edge) || lacksLookup(list, call)) continue;
    const position = positionBefore(calls, edgeIdsOf(unlisted.slice(index + 1)));
    calls = calls.toSpliced(position, 0, { ...call, joined: true });
  }
  return calls;
}

/** A journey that skips a cache has no hits. */
function lacksLookup({ design, entry }: CallList, { edge: id, condition }: RouteCall): boolean {
  if (condition !== "hit") return false;
  const edges = routableEdges(design, entry.caller);
  const cacheId = edges.find(({ edge }) => edge.id === id)?.of;
  return edges.some(({ edge, cache }) => cache?.node.id === cacheId && entry.skips?.includes(edge.id) === true);
}

/** Returns the index of the first call over one of these connections, or of the parallel group that it's in. */
function positionBefore(calls: Calls, edgeIds: readonly string[]): number {
  let position = calls.findIndex(({ edge }) => edgeIds.includes(edge));
  if (position === -1) return calls.length;
  while (joinsPrevious(calls, position)) position -= 1;
  return position;
}

/** If a client's or router's list has lost its target, the next one that's drawn takes its place. */
export function withReplacedTarget(before: Design, { design, entry }: CallList): Calls {
  const edgeIds = routableEdges(design, entry.caller).map(({ edge }) => edge.id);
  const targets = excluding(edgeIds, additionalEdgeIds(design, entry.caller));
  if (entry.calls.some(({ edge }) => targets.includes(edge))) return entry.calls;
  const drawn = targets.find((id) => !before.edges.has(id));
  return drawn === undefined ? entry.calls : [...entry.calls, { edge: drawn }];
}
