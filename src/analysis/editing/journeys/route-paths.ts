import { catalog } from "#library/catalog.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import type { ResolvedEdge } from "#src/analysis/compile/resolve/resolved-design.ts";
import { reachedBy } from "#src/analysis/metrics/edge-uses.ts";
import { forwardsRequests, passThroughPath, picksPaths, routableEdges } from "#src/analysis/paths/pass-through-path.ts";
import { callsToward, canForward } from "#src/analysis/paths/route-through.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import { withRecord } from "#src/core/design/commands/edit-record.ts";
import type { Design } from "#src/core/design/document.ts";
import { listedCalls, mapListedCalls, type RouteCall, withListedCalls } from "#src/core/design/route.ts";
import { maxOf, unique } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { sameJson } from "#src/core/util/same-json.ts";

type Calls = readonly RouteCall[];

/** Returns the calls with which each router and proxy passes on `first`, by the router's ID. */
export function passageOf(
  design: Design,
  leg: Parameters<typeof callsToward>[1],
  first: Calls,
): ReadonlyMap<string, Calls> {
  // A router in another region leads only to its own copy of the target.
  const callsFrom = (fromId: string): Calls => {
    const end = passThroughPath(design, leg.fromId, leg.toId)?.find(
      ({ target }) => passThroughPath(design, fromId, target) !== null,
    );
    return callsToward(design, { ...leg, fromId, toId: end?.target ?? leg.toId });
  };
  const passage = new Map([[leg.fromId, first]]);
  for (const [callerId, calls] of passage)
    for (const { edge, target } of routableEdges(design, callerId))
      if (edge.target !== leg.toId && forwardsRequests(design, target) && calls.some((call) => call.edge === edge.id))
        passage.getOrInsertComputed(edge.target, () => callsFrom(edge.target));
  return new Map([...passage].slice(1).filter(([, calls]) => calls.length > 0));
}

/** Returns a router's calls without its auth checks and side calls. */
function targetsIn(design: Design, routerId: string, calls: Calls): Calls {
  const edges = routableEdges(design, routerId).filter(canForward);
  const edgeOf = (call: RouteCall) => edges.find(({ edge }) => edge.id === call.edge);
  const awaited = calls.filter(edgeOf);
  const targets = awaited.filter((call) => call.path !== undefined || !edgeOf(call)?.isAdmissionCheck);
  return targets.length > 0 ? targets : awaited;
}

function onPath(targets: Calls, path: number): Calls {
  const own = targets.filter((call) => (call.path ?? 1) === path);
  return own.length > 0 ? own : targets.filter((call) => call.path === undefined);
}

/**
 * Adds a passage to the routers' lists without changing where their other requests go. Returns the fields that put a
 * call on it: a path that already goes there, or else a new one.
 */
export function addPassage<Call extends RouteCall>(
  design: Design,
  lists: Map<string, readonly Call[]>,
  passage: ReadonlyMap<string, readonly Call[]>,
  keyOfCall = ({ edge }: RouteCall): string => edge,
): Pick<RouteCall, "path"> {
  const keyOf = (calls: Calls): string => String(calls.map(keyOfCall).sort());
  const routers = [...passage].map(([id, wanted]) => {
    const calls = lists.get(id) ?? [];
    const targets = targetsIn(design, id, calls);
    const fits = (path: number): boolean => targets.length === 0 || keyOf(onPath(targets, path)) === keyOf(wanted);
    return { id, wanted, calls, targets, fits };
  });
  const last = maxOf([...lists.values()].flat(), ({ path = 1 }) => path, 1);
  let path = 1;
  while (path <= last && !routers.every(({ fits }) => fits(path))) path += 1;
  for (const { id, wanted, calls, targets, fits } of routers) {
    if (targets.length === 0) lists.set(id, [...calls, ...wanted]);
    if (fits(path)) continue;
    const kept = calls.map((call) => (last === 1 && targets.includes(call) ? { ...call, path: 1 } : call));
    lists.set(id, [...kept, ...wanted.map((call) => ({ ...call, path }))]);
  }
  return path === 1 ? {} : { path };
}

function hasPaths(calls: Calls): boolean {
  return calls.some(({ path }) => path !== undefined);
}

function usesPaths(design: Design, journeyId: string): boolean {
  return design.journeys.get(journeyId)?.route?.some(({ calls }) => hasPaths(calls)) === true;
}

/** Returns a call's connection, and those over which routers and proxies pass it on. */
function hopsOf(design: Design, journeyId: string, call: RouteCall): readonly ResolvedEdge[] {
  const edgesOf = (id: string, calls: Calls): readonly ResolvedEdge[] =>
    routableEdges(design, id).filter(({ edge }) => calls.some((each) => each.edge === edge.id));
  const next = ({ edge: { target: id } }: ResolvedEdge): readonly ResolvedEdge[] =>
    picksPaths(design, id)
      ? []
      : edgesOf(id, onPath(targetsIn(design, id, journeyCallsOf(design, catalog, journeyId, id)), call.path ?? 1));
  return [...reachableFrom(edgesOf(design.edges.get(call.edge)?.source ?? "", [call]), next)];
}

/** Returns the calls of a journey's clients and services. */
function pathStartsOf(design: Design, journeyId: string): Calls {
  return [...reachedBy(design, journeyId)].flatMap((id) =>
    picksPaths(design, id) ? journeyCallsOf(design, catalog, journeyId, id) : [],
  );
}

function replaceCall(design: Design, journeyId: string, call: RouteCall, replacement: Calls): Design {
  const [journey, caller] = [design.journeys.get(journeyId), design.edges.get(call.edge)?.source];
  if (journey === undefined || caller === undefined) return design;
  const calls = journeyCallsOf(design, catalog, journeyId, caller).flatMap((each) =>
    sameJson(each, call) ? replacement : each,
  );
  return withRecord(design, "journeys", withListedCalls(journey, caller, calls));
}

/**
 * Removes the calls that an edit left without a target behind their router. If the router forwards nothing at all,
 * they stay for the next connection, and the traffic checks report it.
 */
export function withoutDeadEnds(before: Design, after: Design, journeyId: string): Design {
  if (!usesPaths(before, journeyId)) return after;
  const routerOf = ({ edge }: RouteCall): string | undefined => after.edges.get(edge)?.target;
  const arrives = (design: Design, call: RouteCall): boolean =>
    hopsOf(design, journeyId, call).some(
      ({ target }) => !forwardsRequests(before, target) && !forwardsRequests(design, target),
    );
  const starts = pathStartsOf(after, journeyId);
  const working = new Set(starts.filter((call) => arrives(after, call)).map(routerOf));
  const design = starts
    .filter((call) => working.has(routerOf(call)) && arrives(before, call) && !arrives(after, call))
    .reduce((current, call) => replaceCall(current, journeyId, call, []), after);
  return design === after ? after : withoutUnusedPaths(design, journeyId);
}

/** If an edit reconnects routers that still list several paths, makes one call per path again. */
export function withReconnectedPaths(before: Design, after: Design, journeyId: string): Design {
  if (!usesPaths(before, journeyId)) return after;
  const pathsAt = (id: string): readonly number[] => {
    const [old, calls] = [before, after].map(({ journeys }) => listedCalls(journeys.get(journeyId) ?? {}, id));
    const isReconnected = !reachedBy(before, journeyId).has(id) && !picksPaths(after, id) && sameJson(old, calls);
    return isReconnected ? (calls ?? []).flatMap(({ path }) => path ?? []) : [];
  };
  const starts = pathStartsOf(after, journeyId);
  return starts.reduce((design, call) => {
    if (hasPaths(starts.filter(({ edge }) => edge === call.edge))) return design;
    const paths = unique([1, ...hopsOf(after, journeyId, call).flatMap(({ edge }) => pathsAt(edge.target))]);
    const calls = paths.map((path) => (path === 1 ? call : { ...call, path }));
    return hasPaths(calls) ? replaceCall(design, journeyId, call, calls) : design;
  }, after);
}

/** Removes the routers' targets that no call leads to anymore, and the path numbers if only one path is left. */
export function withoutUnusedPaths(design: Design, journeyId: string): Design {
  if (!usesPaths(design, journeyId)) return design;
  const callsOf = (id: string): Calls => journeyCallsOf(design, catalog, journeyId, id);
  const arrivals = new Map<string, Set<number>>();
  for (const call of pathStartsOf(design, journeyId))
    for (const { edge } of hopsOf(design, journeyId, call))
      if (!picksPaths(design, edge.target))
        arrivals.getOrInsertComputed(edge.target, () => new Set()).add(call.path ?? 1);
  const isSplit = [...arrivals].some(([id, paths]) => paths.size > 1 && hasPaths(callsOf(id)));
  return mapListedCalls(design, ({ caller, calls }, { id }) => {
    if (id !== journeyId || !hasPaths(calls)) return calls;
    const targets = targetsIn(design, caller, calls);
    const isUsed = (call: RouteCall): boolean =>
      [...(arrivals.get(caller) ?? [1])].some((path) =>
        targets.includes(call) ? onPath(targets, path).includes(call) : (call.path ?? path) === path,
      );
    const kept = picksPaths(design, caller) ? calls : calls.filter(isUsed);
    return isSplit ? kept : kept.map((call) => omit(call, "path"));
  });
}
