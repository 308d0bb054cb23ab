import { additionalEdgeIds, routableEdges } from "#src/analysis/paths/pass-through-path.ts";
import { omit, withField } from "#src/core/design/commands/command-result.ts";
import type { Design, Journey } from "#src/core/design/document.ts";
import { type FollowedKey, followedKeys, type RouteCall, type RouteEntry } from "#src/core/design/route.ts";
import { excluding, nonEmpty } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { withImpliedFields } from "./implied-calls.ts";

/** A journey's list of calls for one component, with the design whose connections it refers to. */
export interface CallList {
  readonly design: Design;
  readonly journey: Journey;
  readonly entry: RouteEntry;
}

export function edgeIdsOf(calls: readonly RouteCall[]): readonly string[] {
  return calls.map(({ edge }) => edge);
}

/** Returns a call as it is if its journey says nothing about it: with the values that are set on its connection. */
export function followedCall(design: Design, journey: Journey, edge: string): RouteCall {
  const { source = "", target = "" } = design.edges.get(edge) ?? {};
  const [call = { edge }] = withImpliedFields(design, journey, { source, target, first: [{ edge }] });
  // A router's percentage divides all of its traffic, but this journey has chosen its target.
  const isShare = (call.calls ?? 1) < 1 && !additionalEdgeIds(design, source).includes(edge);
  return isShare ? omit(call, "calls") : call;
}

/**
 * Returns a list with all of its `skips` and `overrides`. A list without `skips` is complete as it stands: it leaves
 * out the caller's other connections, and owns each value that differs from its connection's.
 * @param earlier The marked list before an edit. Then only what the edit changed is new.
 */
export function markedEntry(list: CallList, earlier?: RouteEntry): RouteEntry {
  const { design, entry } = list;
  const { caller } = entry;
  const decided =
    earlier === undefined
      ? (entry.skips ?? additionalEdgeIds(design, caller))
      : [...(entry.skips ?? []), ...(earlier.skips ?? []), ...edgeIdsOf(earlier.calls)];
  // A connection that's deleted and drawn again can get the same ID.
  const existing = routableEdges(design, caller).flatMap(({ edge }) => (decided.includes(edge.id) ? edge.id : []));
  const skips = excluding(existing, edgeIdsOf(entry.calls));
  if (earlier === undefined && entry.skips !== undefined) return { ...entry, skips };
  const calls = entry.calls.map((call, index) => markedCall(list, call, counterpartOf(entry.calls, index, earlier)));
  return { caller, calls, skips };
}

/** A list can use a connection several times, so calls match by their position among those. */
function counterpartOf(calls: readonly RouteCall[], index: number, earlier?: RouteEntry): RouteCall | undefined {
  const isSameEdge = ({ edge }: RouteCall): boolean => edge === calls[index]?.edge;
  const position = calls.slice(0, index).filter(isSameEdge).length;
  return earlier?.calls.filter(isSameEdge)[position];
}

function markedCall(list: CallList, call: RouteCall, earlier: RouteCall | undefined): RouteCall {
  const isUntouched = earlier === undefined || sameJson(call, earlier);
  if (call.joined === true && (isUntouched || earlier.joined !== true)) return call;
  const followed = followedCall(list.design, list.journey, call.edge);
  // A list without `skips` was written by a command that doesn't know the marks, so its `overrides` can be stale.
  const explicit = list.entry.skips === undefined ? undefined : call.overrides;
  const isOwn = (key: FollowedKey): boolean => {
    if (explicit !== undefined) return explicit.includes(key);
    const isKept = earlier !== undefined && earlier.joined !== true && earlier[key] === call[key];
    return isKept ? earlier.overrides?.includes(key) === true : call[key] !== followed[key];
  };
  return withField(omit(call, "joined"), "overrides", nonEmpty(followedKeys.filter(isOwn)));
}

/** Removes a marked list's `skips` and `overrides` if its calls imply them, so that most routes are stored without. */
export function withoutImpliedMarks(list: CallList): RouteEntry {
  const { caller, calls } = list.entry;
  const plain = { caller, calls: calls.map((call) => omit(call, "overrides")) };
  return sameJson(markedEntry({ ...list, entry: plain }), list.entry) ? plain : list.entry;
}
