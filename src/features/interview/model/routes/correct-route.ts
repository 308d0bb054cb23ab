import { catalog } from "#library/catalog.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { picksOneTarget } from "#src/analysis/compile/resolve/copies.ts";
import type { ResolvedEdge } from "#src/analysis/compile/resolve/resolved-design.ts";
import { listCalls } from "#src/analysis/editing/journeys/call-commands.ts";
import { finishRouteEdit } from "#src/analysis/editing/journeys/finish-route-edit.ts";
import {
  addPassage,
  passageOf,
  withoutDeadEnds,
  withReconnectedPaths,
} from "#src/analysis/editing/journeys/route-paths.ts";
import { reachedBy } from "#src/analysis/metrics/edge-uses.ts";
import {
  forwardsRequests,
  leadToCopies,
  passThroughPath,
  picksPaths,
  routableEdges,
} from "#src/analysis/paths/pass-through-path.ts";
import { callsToward, forwardingEdges, isAlternative, routeThrough } from "#src/analysis/paths/route-through.ts";
import {
  applyEach,
  type CommandResult,
  omit,
  rejectUnknownId,
  withField,
} from "#src/core/design/commands/command-result.ts";
import { setRouteCalls } from "#src/core/design/commands/route-commands.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { isCacheCondition, kindOfNode } from "#src/core/design/queries.ts";
import { joinsPrevious, type RouteCall } from "#src/core/design/route.ts";
import { unique } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { succeed } from "#src/core/util/result.ts";
import { findRoutable, guessUsesOf } from "./off-route.ts";
import { listAsIs } from "./set-handled-by.ts";

interface JourneyEdge {
  readonly journeyId: string;
  readonly edgeId: string;
}

/**
 * Adds a connection to a route so that requests still get where they went. At a router, a component that leads to the
 * current target goes in front of it, a copy shares its requests, and another service gets a request of its own.
 */
export const joinRoute: Command<JourneyEdge> = (design, { journeyId, edgeId }) => {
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
      ? addFirstRequest(design, { journeyId, fromId: sender, toId })
      : addCall(design, journeyId, chosen);
  }
  // The guess has the call's count, operation, and position, which inference omits while the caller is listed.
  const guess = guessUsesOf(design, chosen.edge).get(journeyId) ?? [];
  const [call, ...later] = guess.slice(guess.findIndex(({ edge }) => edge === edgeId));
  if (call === undefined) return addCall(design, journeyId, chosen);
  const listed = listCalls(design, { journeyId, callerId }, (calls) => {
    let index = calls.findIndex(({ edge }) => later.some((other) => other.edge === edge));
    while (joinsPrevious(calls, index)) index -= 1;
    return calls.toSpliced(index === -1 ? calls.length : index, 0, omit(call, "parallel"));
  });
  return finishRouteEdit(design, journeyId, listed);
};

/** Removes a connection from a route, along with any request that a router sent only that way. */
export const leaveRoute: Command<JourneyEdge> = (design, { journeyId, edgeId }) => {
  const chosen = findRoutable(design, edgeId);
  if (chosen === undefined) return rejectUnknownId("edges", edgeId);
  const edges = withCopies(design, chosen);
  const listed = listCalls(design, { journeyId, callerId: chosen.edge.source }, (calls) => callsBesides(calls, edges));
  const removed = finishRouteEdit(design, journeyId, listed);
  return removed.ok ? succeed(withoutDeadEnds(design, removed.value, journeyId)) : removed;
};

interface CallOperation {
  readonly journeyId: string;
  readonly callerId: string;
  /** Index in the list that `journeyCallsOf` returns. */
  readonly index: number;
  /** Undefined means the operation of the incoming request. */
  readonly operation: RouteCall["operation"];
}

export const setCallOperation: Command<CallOperation> = (design, args) => {
  const listed = listCalls(design, args, (calls) =>
    calls.map((call, index) => (index === args.index ? withField(call, "operation", args.operation) : call)),
  );
  return finishRouteEdit(design, args.journeyId, listed);
};

/** At a router, the connections to a target's copies join and leave a route with it. */
function withCopies(design: Design, chosen: ResolvedEdge): readonly ResolvedEdge[] {
  if (!picksOneTarget(chosen.source)) return [chosen];
  return routableEdges(design, chosen.edge.source).filter((edge) => leadToCopies(design, chosen, edge));
}

function callsBesides(calls: readonly RouteCall[], edges: readonly ResolvedEdge[]): readonly RouteCall[] {
  return calls.filter((call) => edges.every(({ edge }) => edge.id !== call.edge));
}

/** The call takes its connection's place in the order, but doesn't split a parallel group. */
function addCall(design: Design, journeyId: string, chosen: ResolvedEdge): CommandResult {
  const callerId = chosen.edge.source;
  const siblings = routableEdges(design, callerId);
  const edges = withCopies(design, chosen);
  const listed = listCalls(design, { journeyId, callerId }, (calls) => {
    const others = callsBesides(calls, edges);
    const called = others.map((call) => siblings.find(({ edge }) => edge.id === call.edge));
    let index = called.findLastIndex((edge) => (edge?.order ?? 0) <= chosen.order) + 1;
    while (joinsPrevious(others, index)) index += 1;
    const readsCache = (cacheId: string | null): boolean =>
      design.journeys.get(journeyId)?.operation !== "write" && called.some((edge) => edge?.edge.target === cacheId);
    return others.toSpliced(index, 0, ...edges.map((edge) => callOver(design, edge, readsCache(edge.of))));
  });
  if (!listed.ok) return listed;
  return finishRouteEdit(design, journeyId, succeed(withReconnectedPaths(design, listed.value, journeyId)));
}

/** Returns a call with its connection's count, operation, and cache condition. */
function callOver(design: Design, resolved: ResolvedEdge, readsCache: boolean): RouteCall {
  const { edge, calls, condition, conditionInferred, of } = resolved;
  const isConditional = readsCache && !conditionInferred && isCacheCondition(condition);
  const call = {
    edge: edge.id,
    ...(typeof calls === "number" && calls > 0 && calls !== 1 && { calls }),
    ...(isConditional && of !== null && { condition, of }),
  };
  return withOperation(design, call, edge.target);
}

/** Gives a new call its connection's operation. A replica can only be read. */
function withOperation(design: Design, call: RouteCall, targetId: string): RouteCall {
  const isReplica = kindOfNode(design, catalog, targetId)?.role === "replica";
  const operation = isReplica ? "read" : design.edges.get(call.edge)?.settings?.["operation"];
  return operation === "read" || operation === "write" ? { ...call, operation } : call;
}

/** Starts a sender's calls with a request through routers that the journey already uses. Their other requests stay. */
function addFirstRequest(design: Design, leg: Parameters<typeof callsToward>[1]): CommandResult {
  const { journeyId, fromId, toId } = leg;
  const reached = reachedBy(design, journeyId);
  const callerIds = unique(passThroughPath(design, fromId, toId)?.map(({ source }) => source) ?? []);
  const sharedIds = callerIds.filter((id) => id !== fromId && reached.has(id));
  const kept = listAsIs(design, journeyId, sharedIds);
  if (!kept.ok) return kept;
  // Only the routers that the journey doesn't use yet can change their targets.
  const routed = routeThrough(kept.value, leg);
  if (!routed.ok) return routed;
  const first = callsToward(design, leg);
  const passage = passageOf(design, leg, first);
  const callsAt = (id: string): readonly RouteCall[] =>
    journeyCallsOf(reached.has(id) ? design : routed.value, catalog, journeyId, id);
  const lists = new Map([...reached, ...passage.keys()].map((id) => [id, callsAt(id)]));
  const fields = addPassage(design, lists, passage);
  const passed = applyEach(kept.value, [...passage.keys()], (current, callerId) =>
    setRouteCalls(current, { journeyId, callerId, calls: lists.get(callerId) ?? [] }),
  );
  if (!passed.ok) return passed;
  const added = first.map((call) => withOperation(design, { ...call, ...fields }, toId));
  const listed = listCalls(passed.value, { journeyId, callerId: fromId }, () => [...added, ...callsAt(fromId)]);
  return finishRouteEdit(design, journeyId, listed);
}
