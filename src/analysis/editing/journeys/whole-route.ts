import { catalog } from "#library/catalog.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { reachedBy } from "#src/analysis/metrics/edge-uses.ts";
import {
  forwardsRequests,
  leadToCopies,
  passThroughPath,
  picksPaths,
  routableEdges,
} from "#src/analysis/paths/pass-through-path.ts";
import { forwardingEdges, isAlternative, routeThrough } from "#src/analysis/paths/route-through.ts";
import { routingDesignOf } from "#src/analysis/paths/routing-design.ts";
import { omit, rejectUnknownId } from "#src/core/design/commands/command-result.ts";
import type { Command, Design, DesignEdge } from "#src/core/design/document.ts";
import { edgesFrom, edgesTo, journeySources } from "#src/core/design/queries.ts";
import { joinsPrevious, mapListedCalls, type Route, type RouteCall } from "#src/core/design/route.ts";
import { withoutShapes } from "#src/core/design/style/shapes.ts";
import { getOrCreate, idsOf } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { succeed } from "#src/core/util/result.ts";
import { addCall, listCalls } from "./call-commands.ts";
import { finishRouteEdit } from "./finish-route-edit.ts";
import { withoutDeadEnds } from "./route-paths.ts";
import { applyConnectionEdit, findRoutable, type JourneyEdge, routableUsesOf } from "./toggle-connection.ts";

/** Lists all of a journey's calls, including guesses. A component without connections stays unlisted. */
export function wholeRouteOf(design: Design, journeyId: string): Route {
  return [...reachedBy(design, journeyId)]
    .filter((caller) => routableEdges(design, caller).length > 0)
    .map((caller) => ({ caller, calls: journeyCallsOf(design, catalog, journeyId, caller) }));
}

/** Returns the journeys that would use a connection if no route listed its caller, each with that caller's calls. */
function guessUsesOf(design: Design, { id, source }: DesignEdge): ReadonlyMap<string, readonly RouteCall[]> {
  const guessed = inferTraffic(mapListedCalls(design, ({ caller, calls }) => (caller === source ? null : calls)));
  const uses = [...design.journeys.keys()]
    .filter((journeyId) => reachedBy(design, journeyId).has(source))
    .map((journeyId) => [journeyId, journeyCallsOf(guessed, catalog, journeyId, source)] as const);
  return new Map(uses.filter(([, calls]) => calls.some(({ edge }) => edge === id)));
}

/** Returns the sets of journeys that an unused connection could join, likeliest first. Empty if a journey uses it. */
function joinChoicesOf(design: Design, edge: DesignEdge): readonly (readonly string[])[] {
  const uses = routableUsesOf(design, edge);
  if (edge.settings?.["weight"] === 0 || uses.length === 0 || uses.some(({ calls }) => calls.length > 0)) return [];
  const likely = [...guessUsesOf(design, edge).keys()];
  const others = uses.map(({ journey }) => [journey.id]).filter((ids) => String(ids) !== String(likely));
  return likely.length === 0 ? others : [likely, ...others];
}

interface OffRoute {
  /** The components that no request reaches. Clients, replicas, and jobs that start on their own don't count. */
  readonly nodeIds: readonly string[];
  readonly connections: readonly { readonly edge: DesignEdge; readonly choices: readonly (readonly string[])[] }[];
}

const offRoute = new WeakMap<Design, OffRoute>();

export function findOffRoute(drawn: Design): OffRoute {
  const design = withoutShapes(drawn);
  return getOrCreate(offRoute, routingDesignOf(design), () => {
    const connections = [...design.edges.values()]
      .map((edge) => ({ edge, choices: joinChoicesOf(design, edge) }))
      .filter(({ choices }) => choices.length > 0);
    const starts = [...design.nodes.values()].filter(({ id, kind }) => {
      const { role, isContainer } = catalog.get(kind) ?? {};
      const isJob = role === "server" && edgesTo(design, id).length === 0 && edgesFrom(design, id).length > 0;
      return role === "source" || isContainer || isJob;
    });
    const reached = reachableFrom([...idsOf(starts), ...journeySources(design)], (id) =>
      edgesFrom(design, id).flatMap((edge) => (connections.some((unused) => unused.edge === edge) ? [] : edge.target)),
    );
    return { nodeIds: [...design.nodes.keys()].filter((id) => !reached.has(id)), connections };
  });
}

/**
 * Adds a connection to a route so that requests still get where they went. At a router, a component that leads to the
 * current target goes in front of it, a copy shares its requests, and another service gets a request of its own.
 */
export const joinRoute: Command<JourneyEdge> = (design, args) => {
  const { journeyId, edgeId } = args;
  const chosen = findRoutable(design, edgeId);
  if (chosen === undefined) return rejectUnknownId("edges", edgeId);
  const { source: callerId, target: toId } = chosen.edge;
  const isForwarder = forwardsRequests(design, chosen.source);
  if (isForwarder || chosen.source.kind.role === "source") {
    const targets = forwardingEdges(design, journeyId, callerId);
    const behind = reachableFrom([toId], (id) => routableEdges(design, id).map(({ edge }) => edge.target));
    if (targets.some(({ edge }) => behind.has(edge.target))) {
      const routed = routeThrough(design, { journeyId, fromId: callerId, toId, includesStart: true });
      return finishRouteEdit(design, journeyId, routed);
    }
    const sender = [...reachedBy(design, journeyId)].find(
      (id) => picksPaths(design, id) && passThroughPath(design, id, callerId) !== null,
    );
    const isSeparate = targets.length > 0 && !targets.some((target) => leadToCopies(design, target, chosen));
    return isForwarder && isSeparate && sender !== undefined && isAlternative(design, chosen)
      ? addCall(design, { journeyId, callerId: sender, targetId: toId, index: 0 })
      : applyConnectionEdit(design, { ...args, action: "add" });
  }
  // The guess has the call's count, operation, and position, which inference omits while the caller is listed.
  const guess = guessUsesOf(design, chosen.edge).get(journeyId) ?? [];
  const [call, ...later] = guess.slice(guess.findIndex(({ edge }) => edge === edgeId));
  if (call === undefined) return applyConnectionEdit(design, { ...args, action: "add" });
  const listed = listCalls(design, { journeyId, callerId }, (calls) => {
    let index = calls.findIndex(({ edge }) => later.some((other) => other.edge === edge));
    while (joinsPrevious(calls, index)) index -= 1;
    return calls.toSpliced(index === -1 ? calls.length : index, 0, omit(call, "parallel"));
  });
  return finishRouteEdit(design, journeyId, listed);
};

/** Removes a connection from a route, along with any request that a router sent only that way. */
export const leaveRoute: Command<JourneyEdge> = (design, args) => {
  const removed = applyConnectionEdit(design, { ...args, action: "remove" });
  return removed.ok ? succeed(withoutDeadEnds(design, removed.value, args.journeyId)) : removed;
};
