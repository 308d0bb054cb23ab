import { catalog } from "#library/catalog.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { picksOneTarget } from "#src/analysis/compile/resolve/copies.ts";
import type { ResolvedEdge } from "#src/analysis/compile/resolve/resolved-design.ts";
import { updateGuesses } from "#src/analysis/inference/update-guesses.ts";
import { type EdgeUse, edgeUsesOf, reachedBy } from "#src/analysis/metrics/edge-uses.ts";
import { journeySteps } from "#src/analysis/metrics/steps/journey-steps.ts";
import { leadToCopies, routableEdges } from "#src/analysis/paths/pass-through-path.ts";
import { isAlternative, routeThrough } from "#src/analysis/paths/route-through.ts";
import { omit, rejectUnknownId } from "#src/core/design/commands/command-result.ts";
import type { Command, Design, DesignEdge } from "#src/core/design/document.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { isCacheCondition } from "#src/core/design/queries.ts";
import { joinsPrevious, listedCalls, type RouteCall } from "#src/core/design/route.ts";
import type { RoutingReport } from "#src/core/results/journey-flow-report.ts";
import { findRow } from "#src/core/results/journey-rows.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { succeed } from "#src/core/util/result.ts";
import { asJourney } from "./as-journey.ts";
import { listCalls, withOperation } from "./call-commands.ts";
import { finishRouteEdit } from "./finish-route-edit.ts";
import { withReconnectedPaths } from "./route-paths.ts";

export interface JourneyEdge {
  readonly journeyId: string;
  readonly edgeId: string;
}

interface ConnectionEdit extends JourneyEdge {
  readonly action: "add" | "remove";
}

export type ConnectionToggle = ConnectionEdit | { readonly action: null; readonly reason: string };

/**
 * Plans adding a connection to a journey, or removing it if the journey already uses it. If neither is possible, returns
 * the reason. `report` must include the journeys' flows.
 */
export function planConnectionToggle(
  design: Design,
  report: RoutingReport,
  journeyId: string,
  edgeId: string,
): ConnectionToggle {
  const reject = (reason: string): ConnectionToggle => ({ action: null, reason });
  const edge = design.edges.get(edgeId);
  if (edge?.drawnOnly === true) return reject("This connection is display-only, so it carries no traffic.");
  const [flow, edgeReport] = [findRow(report.journeys, journeyId)?.flow, itemById(report.edges, edgeId)];
  if (!edge || !flow || !edgeReport) return reject("The analysis hasn't finished yet.");
  if (edgeReport.mode === "replication") return reject("Replication carries the writes of every journey.");
  if (edgeReport.condition === "fallback") return reject("This fallback is used only if another call fails.");
  const { nodeIds, edgeIds } = journeySteps(flow);
  const caller = nodeName(design, edge.source);
  if (edgeIds.has(edgeId)) return { action: "remove", journeyId, edgeId };
  if (!nodeIds.has(edge.source)) return reject(`${journeyName(design, journeyId)} doesn't reach ${caller} yet.`);
  if (edge.settings?.["weight"] === 0) return reject("This connection has a weight of 0, so it gets no traffic.");
  const edited = asJourney(design, journeyId);
  if (isCalled(edited.design, { journeyId: edited.journeyId, edgeId }))
    return reject(`The settings of ${caller} make this journey skip the connection.`);
  return { action: "add", journeyId, edgeId };
}

function isCalled(design: Design, { journeyId, edgeId }: JourneyEdge): boolean {
  const callerId = design.edges.get(edgeId)?.source ?? "";
  return journeyCallsOf(design, catalog, journeyId, callerId).some(({ edge }) => edge === edgeId);
}

export function findRoutable(design: Design, edgeId: string): ResolvedEdge | undefined {
  return routableEdges(design, design.edges.get(edgeId)?.source ?? "").find(({ edge }) => edge.id === edgeId);
}

/** Returns no uses for replication and fallbacks, which routes don't list. */
export function routableUsesOf(design: Design, edge: DesignEdge): readonly EdgeUse[] {
  return findRoutable(design, edge.id) === undefined ? [] : edgeUsesOf(design, edge);
}

/** Adds a connection to a journey's route or removes it. At a router, the connections to copies go with it. */
export const applyConnectionEdit: Command<ConnectionEdit> = (design, { action, journeyId, edgeId }) => {
  const chosen = findRoutable(design, edgeId);
  if (chosen === undefined) return rejectUnknownId("edges", edgeId);
  const callerId = chosen.edge.source;
  const siblings = routableEdges(design, callerId);
  const edges = picksOneTarget(chosen.source)
    ? siblings.filter((edge) => leadToCopies(design, chosen, edge))
    : [chosen];
  const listed = listCalls(design, { journeyId, callerId }, (calls) => {
    const others = calls.filter((call) => edges.every(({ edge }) => edge.id !== call.edge));
    if (action === "remove") return others;
    const called = others.map((call) => siblings.find(({ edge }) => edge.id === call.edge));
    // The call takes its connection's place in the order, but doesn't split a parallel group.
    let index = called.findLastIndex((edge) => (edge?.order ?? 0) <= chosen.order) + 1;
    while (joinsPrevious(others, index)) index += 1;
    const readsCache = (cacheId: string | null): boolean =>
      design.journeys.get(journeyId)?.operation !== "write" && called.some((edge) => edge?.edge.target === cacheId);
    return others.toSpliced(index, 0, ...edges.map((edge) => callOver(design, edge, readsCache(edge.of))));
  });
  if (!listed.ok) return listed;
  return finishRouteEdit(design, journeyId, succeed(withReconnectedPaths(design, listed.value, journeyId)));
};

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

/** Sets a journey's calls per request over a connection. At a router, 1 sends all of its requests that way. */
export const setJourneyCalls: Command<JourneyEdge & { readonly count: number }> = (design, { count, ...args }) => {
  const { journeyId, edgeId } = args;
  const chosen = findRoutable(design, edgeId);
  if (chosen === undefined || count === 0) return applyConnectionEdit(design, { ...args, action: "remove" });
  const { source: callerId, target: toId } = chosen.edge;
  const isRouter = chosen.source.kind.role === "router" && picksOneTarget(chosen.source);
  const added =
    count >= 1 && isRouter && isAlternative(design, chosen)
      ? routeThrough(design, { journeyId, fromId: callerId, toId, includesStart: true })
      : isCalled(design, args)
        ? succeed(design)
        : applyConnectionEdit(design, { ...args, action: "add" });
  if (!added.ok) return added;
  const listed = listCalls(added.value, { journeyId, callerId }, (calls) =>
    calls.map((call) => (call.edge !== edgeId ? call : count === 1 ? omit(call, "calls") : { ...call, calls: count })),
  );
  return finishRouteEdit(design, journeyId, listed);
};

/** Like `joiningJourney`, but a row first becomes a journey if it reaches the caller of a new connection. */
export function joiningRow<Args>(command: Command<Args>, id: string): Command<Args> {
  return (design, args) => {
    if (design.journeys.has(id)) return joiningJourney(command, id)(design, args);
    const drawn = command(design, args);
    if (!drawn.ok) return drawn;
    const row = asJourney(design, id);
    const reached = reachedBy(row.design, row.journeyId);
    const joins = [...drawn.value.edges.values()].some(
      (edge) => !design.edges.has(edge.id) && reached.has(edge.source),
    );
    return joins ? joiningJourney(command, row.journeyId)(row.design, args) : drawn;
  };
}

/**
 * Wraps a command so that the connections that it adds join a journey, if that journey reaches their callers.
 * @param keepsGuesses Joins only at callers that the route lists. Text uses it, because its preview shows the guesses.
 */
export function joiningJourney<Args>(command: Command<Args>, journeyId: string, keepsGuesses = false): Command<Args> {
  return (design, args) => {
    const drawn = command(design, args);
    if (!drawn.ok) return drawn;
    let current = updateGuesses(design, drawn.value);
    for (const { id: edgeId, source, settings = {} } of drawn.value.edges.values()) {
      if (design.edges.has(edgeId) || !reachedBy(current, journeyId).has(source)) continue;
      const journey = current.journeys.get(journeyId);
      const otherOperation = journey?.operation === "write" ? "read" : "write";
      if (isPlainRecord(settings["calls"]) || settings["calls"] === 0 || settings["condition"] === otherOperation)
        continue;
      if (keepsGuesses && listedCalls(journey ?? {}, source) === null) continue;
      if (isCalled(current, { journeyId, edgeId })) continue;
      // A connection that can't be a call of this journey, such as a reply, is still drawn.
      const joined = applyConnectionEdit(current, { action: "add", journeyId, edgeId });
      if (joined.ok) current = joined.value;
    }
    return succeed(current);
  };
}
