import { catalog } from "#library/catalog.ts";
import { journeyCallsOf } from "#src/core/compile/journey-calls.ts";
import { followsPaths } from "#src/core/compile/resolve/call-paths.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { mapListedCalls, type RouteCall } from "#src/core/design/route.ts";
import { reachedBy } from "#src/core/metrics/edge-uses.ts";
import { getOrCreate } from "#src/core/util/collections.ts";
import { forwardsRequests, passThroughPath, routableEdges } from "./pass-through-path.ts";
import { callsToward, canForward } from "./route-through.ts";

type Calls = readonly RouteCall[];

export function picksPaths(design: Design, callerId: string): boolean {
  return !routableEdges(design, callerId).some(({ source }) => followsPaths(source));
}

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
        getOrCreate(passage, edge.target, () => callsFrom(edge.target));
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
): Pick<RouteCall, "path"> {
  const keyOf = (calls: Calls): string => String(calls.map(({ edge }) => edge).sort());
  const routers = [...passage].map(([id, wanted]) => {
    const calls = lists.get(id) ?? [];
    const targets = targetsIn(design, id, calls);
    const fits = (path: number): boolean => targets.length === 0 || keyOf(onPath(targets, path)) === keyOf(wanted);
    return { id, wanted, calls, targets, fits };
  });
  const last = Math.max(1, ...[...lists.values()].flat().map(({ path = 1 }) => path));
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

/** Removes the routers' targets that no call leads to anymore, and the path numbers if only one path is left. */
export function withoutUnusedPaths(design: Design, journeyId: string): Design {
  const hasPaths = (calls: Calls): boolean => calls.some(({ path }) => path !== undefined);
  if (!design.journeys.get(journeyId)?.route?.some(({ calls }) => hasPaths(calls))) return design;
  const callsOf = (id: string): Calls => journeyCallsOf(design, catalog, journeyId, id);
  const arrivals = new Map<string, Set<number>>();
  const follow = ({ edge }: RouteCall, path: number): void => {
    const id = design.edges.get(edge)?.target ?? "";
    if (picksPaths(design, id) || arrivals.get(id)?.has(path)) return;
    getOrCreate(arrivals, id, () => new Set()).add(path);
    for (const call of onPath(targetsIn(design, id, callsOf(id)), path)) follow(call, path);
  };
  for (const id of reachedBy(design, journeyId))
    if (picksPaths(design, id)) for (const call of callsOf(id)) follow(call, call.path ?? 1);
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
