import { catalog, kindDirectory } from "#library/catalog.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { reachedBy } from "#src/analysis/metrics/edge-uses.ts";
import { handledByOf } from "#src/analysis/paths/handled-by.ts";
import { forwardsRequests, passThroughPath, picksPaths } from "#src/analysis/paths/pass-through-path.ts";
import { callsToward, routeThrough } from "#src/analysis/paths/route-through.ts";
import { applyEach, type CommandResult, omit, rejectUnknownId } from "#src/core/design/commands/command-result.ts";
import { addEdge } from "#src/core/design/commands/edge-commands.ts";
import { withRecord } from "#src/core/design/commands/edit-record.ts";
import { setRouteCalls } from "#src/core/design/commands/route-commands.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { nextId } from "#src/core/design/ids.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { isCacheCondition, kindOfNode } from "#src/core/design/queries.ts";
import { joinsPrevious, type RouteCall } from "#src/core/design/route.ts";
import { excluding, unique } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import { finishRouteEdit, rejectRouteEdit } from "./finish-route-edit.ts";
import { keepConditions } from "./keep-conditions.ts";
import { addPassage, hopsOf, passageOf } from "./route-paths.ts";

interface Caller {
  readonly journeyId: string;
  readonly callerId: string;
}

interface CallAt extends Caller {
  /** Index in the list that `journeyCallsOf` returns. */
  readonly index: number;
}

type Calls = readonly RouteCall[];

/** Lists a caller's changed calls. It renumbers parallel groups, and drops conditions on a cache that was removed. */
export function listCalls(
  design: Design,
  { journeyId, callerId }: Caller,
  change: (calls: Calls) => Calls,
): CommandResult {
  const before = journeyCallsOf(design, catalog, journeyId, callerId);
  const changed = change(before);
  const cacheIds = (list: Calls): readonly string[] =>
    [callerId, ...list.map(({ edge }) => design.edges.get(edge)?.target ?? "")].filter(
      (id) => kindOfNode(design, catalog, id)?.role === "cache",
    );
  const remaining = cacheIds(changed);
  const removed = excluding(cacheIds(before), remaining);
  const lostCache = ({ condition, of }: RouteCall): boolean =>
    isCacheCondition(condition) &&
    (of === undefined ? removed.length > 0 && remaining.length === 0 : removed.includes(of));
  let group = 0;
  const calls = changed.map((original, index) => {
    const call = lostCache(original) ? omit(omit(original, "of"), "condition") : original;
    if (joinsPrevious(changed, index)) return { ...call, parallel: group };
    return joinsPrevious(changed, index + 1) ? { ...call, parallel: ++group } : omit(call, "parallel");
  });
  return setRouteCalls(design, { journeyId, callerId, calls });
}

/** A call that lands inside a parallel group joins it. */
function insertCalls(calls: Calls, index: number, added: Calls): Calls {
  const parallel = joinsPrevious(calls, index) ? calls[index]?.parallel : undefined;
  return calls.toSpliced(index, 0, ...added.map((call) => (parallel === undefined ? call : { ...call, parallel })));
}

/** `change` returns the new calls, or the reason to reject the edit. */
function editCall(
  design: Design,
  at: CallAt,
  change: (calls: Calls, call: RouteCall) => Calls | string,
): CommandResult {
  const { journeyId, callerId, index } = at;
  if (!design.journeys.has(journeyId)) return rejectUnknownId("journeys", journeyId);
  const calls = journeyCallsOf(design, catalog, journeyId, callerId);
  const call = calls[index];
  const changed = call === undefined ? missingCall(design, at) : change(calls, call);
  if (typeof changed === "string") return rejectRouteEdit(design, journeyId, changed);
  return changed === calls
    ? succeed(design)
    : finishRouteEdit(
        design,
        journeyId,
        listCalls(design, at, () => changed),
      );
}

function missingCall(design: Design, { journeyId, callerId, index }: CallAt): string {
  return `${nodeName(design, callerId)} has no call ${index + 1} in ${journeyName(design, journeyId)}.`;
}

/**
 * Returns the routers behind which a new service belongs, given a call to another service: its last gateways, or else
 * a client's last routers. A load balancer between two services belongs to its target.
 */
function routersFor(design: Design, journeyId: string, neighbor: RouteCall): readonly string[] {
  const [first, ...rest] = hopsOf(design, journeyId, neighbor);
  if (first === undefined || !picksPaths(design, first.edge.source)) return [];
  const hops = rest.filter(({ source }) => forwardsRequests(design, source));
  const gateways = hops.filter(({ source, target }) => source.kind.id === "api-gateway" && target.kind !== source.kind);
  const last = first.source.kind.role === "source" ? hops.filter(({ target }) => target.kind.role === "server") : [];
  return unique((gateways.length > 0 ? gateways : last).map(({ edge }) => edge.source));
}

/** Adds a connection that only routes use. */
export function connect(design: Design, { callerId }: Caller, source: string, target: string): CommandResult {
  // A balancer would otherwise take a different service for a copy of its other targets.
  const isSeparate = source !== callerId && kindOfNode(design, catalog, source)?.balancesTargets === true;
  const settings = { calls: {}, ...(isSeparate && { targetGroup: target }) };
  return addEdge(design, {
    edge: { id: nextId(design, `${source}-to-${target}`), source, target, settings, guessed: {} },
  });
}

/** Adds a call over a connection or through routers. If there is neither, adds a connection for this journey only. */
export const addCall: Command<Caller & { readonly targetId: string; readonly index?: number }> = (design, args) => {
  const { journeyId, callerId, targetId } = args;
  if (!design.journeys.has(journeyId)) return rejectUnknownId("journeys", journeyId);
  const kind = kindOfNode(design, catalog, targetId);
  if (kind === undefined) return rejectUnknownId("nodes", targetId);
  const [caller, target] = [nodeName(design, callerId), nodeName(design, targetId)];
  const refuse = (message: string): CommandResult => rejectRouteEdit(design, journeyId, message);
  if (callerId === targetId) return refuse(`${caller} can't call itself. Choose another component.`);
  if (kind.role === "source" || kindDirectory.isContainer(kind.id))
    return refuse(`${target} can't be called, because it's a client or a group. Choose another component.`);
  const calls = journeyCallsOf(design, catalog, journeyId, callerId);
  const { index = calls.length } = args;
  if (index !== calls.length && calls[index] === undefined) return refuse(missingCall(design, { ...args, index }));

  const path = passThroughPath(design, callerId, targetId);
  const leg = { journeyId, fromId: callerId, toId: targetId };
  const reached = reachedBy(design, journeyId);
  const sharedIds = unique(path?.map(({ source }) => source) ?? []).filter((id) => id !== callerId && reached.has(id));
  // A router has one list of targets per journey, so the one that leads to the caller can't also lead away from it.
  const isRouted = path !== null && !sharedIds.some((id) => reachedBy(design, journeyId, id).has(callerId));
  if (path === null && reachedBy(design, journeyId, targetId).has(callerId))
    return refuse(`The route would never end, because ${target} already leads to ${caller}. Choose another component.`);
  const neighbor = calls[index - 1] ?? calls[index];
  if (path === null && kind.role === "server" && neighbor !== undefined) {
    const routers = routersFor(design, journeyId, neighbor);
    const connected = applyEach(design, routers, (changed, id) => connect(changed, args, id, targetId));
    if (connected.ok && passThroughPath(connected.value, callerId, targetId) !== null)
      return addCall(connected.value, args);
  }
  const direct = path?.find((edge) => edge.source === callerId && edge.target === targetId);
  const id = direct?.id ?? nextId(design, `${callerId}-to-${targetId}`);
  let outcome = listAsIs(design, journeyId, isRouted ? sharedIds : []);
  let first: Calls = isRouted ? callsToward(design, leg) : [{ edge: id }];
  if (isRouted && outcome.ok && sharedIds.length > 0 && picksPaths(design, callerId)) {
    // Only the routers that the journey doesn't use yet can change their targets.
    const routed = routeThrough(outcome.value, leg);
    if (!routed.ok) return routed;
    const passage = passageOf(design, leg, first);
    const callsAt = (id: string): Calls =>
      journeyCallsOf(reached.has(id) ? design : routed.value, catalog, journeyId, id);
    const lists = new Map([...reached, ...passage.keys()].map((id) => [id, callsAt(id)]));
    const fields = addPassage(design, lists, passage);
    first = first.map((call) => ({ ...call, ...fields }));
    for (const [id, calls] of lists)
      if (outcome.ok && passage.has(id)) outcome = setRouteCalls(outcome.value, { journeyId, callerId: id, calls });
  } else if (isRouted && outcome.ok)
    outcome = routeThrough(outcome.value, { ...leg, keepsTargets: sharedIds.length > 0 });
  else if (direct === undefined) outcome = connect(design, args, callerId, targetId);
  const added = first.map((call) => withOperation(design, call, targetId));
  const isRouter = kindOfNode(design, catalog, callerId)?.role === "router";
  const fresh = added.filter(({ edge }) => !isRouter || calls.every((call) => call.edge !== edge));
  if (fresh.length === 0 && direct !== undefined) return refuse(`${caller} already sends this journey to ${target}.`);
  if (outcome.ok) outcome = listCalls(outcome.value, args, () => insertCalls(calls, index, fresh));
  return finishRouteEdit(design, journeyId, outcome);
};

/** Gives a new call its connection's operation. A replica can only be read. */
export function withOperation(design: Design, call: RouteCall, targetId: string): RouteCall {
  const isReplica = kindOfNode(design, catalog, targetId)?.role === "replica";
  const operation = isReplica ? "read" : design.edges.get(call.edge)?.settings?.["operation"];
  return operation === "read" || operation === "write" ? { ...call, operation } : call;
}

function listAsIs(design: Design, journeyId: string, callerIds: readonly string[]): CommandResult {
  return applyEach(design, callerIds, (changed, callerId) =>
    listCalls(changed, { journeyId, callerId }, (calls) => calls),
  );
}

export const removeCall: Command<CallAt> = (design, at) =>
  editCall(design, at, (calls) => calls.toSpliced(at.index, 1));

/** `toIndex` is the call's index after the move. */
export const moveCall: Command<CallAt & { readonly toIndex: number }> = (design, at) =>
  editCall(design, at, (calls) => {
    if (calls[at.toIndex] === undefined) return missingCall(design, { ...at, index: at.toIndex });
    if (at.toIndex === at.index) return calls;
    return keepConditions(design, at, (list) =>
      insertCalls(list.toSpliced(at.index, 1), at.toIndex, list.slice(at.index, at.index + 1)),
    );
  });

/** Null clears a field. */
type CallFields = { readonly [Key in Exclude<keyof RouteCall, "edge" | "parallel">]?: RouteCall[Key] | null };

export const updateCall: Command<CallAt & { readonly fields: CallFields }> = (design, at) =>
  editCall(design, at, (calls, call) => {
    const merged = { ...call, ...("condition" in at.fields && { of: null }), ...at.fields };
    const fields = Object.entries(merged).filter(([, value]) => String(value ?? "").trim() !== "");
    return calls.with(at.index, { ...Object.fromEntries(fields), edge: call.edge });
  });

/** Runs a call, and the rest of its parallel group, together with the previous call or after it. */
export const setCallParallel: Command<CallAt & { readonly isParallel: boolean }> = (design, at) =>
  editCall(design, at, (calls) => {
    const { index, isParallel, callerId } = at;
    if (joinsPrevious(calls, index) === isParallel) return calls;
    if (index === 0) return `This is the first call of ${nodeName(design, callerId)}. Select the next call instead.`;
    if (isParallel && kindOfNode(design, catalog, callerId)?.role === "router")
      return `${nodeName(design, callerId)} is a router, so its settings decide how it calls its targets.`;
    let group = 0;
    return keepConditions(design, at, (list) =>
      list.map((call, other) => {
        const joins = other === index ? isParallel : joinsPrevious(calls, other);
        return { ...call, parallel: joins ? group : ++group };
      }),
    );
  });

/** Makes one caller, or the whole journey, follow the connections' settings again. */
export const resetRoute: Command<{ readonly journeyId: string; readonly callerId?: string }> = (design, args) => {
  const { journeyId, callerId } = args;
  const journey = design.journeys.get(journeyId);
  if (journey === undefined) return rejectUnknownId("journeys", journeyId);
  const reset =
    callerId === undefined
      ? succeed(withRecord(design, "journeys", omit(journey, "route")))
      : setRouteCalls(design, { journeyId, callerId, calls: null });
  return finishRouteEdit(design, journeyId, reset);
};

/** Sends all of a journey's requests to one service. Null confirms the current guess. */
export const setHandledBy: Command<{ readonly journeyId: string; readonly handlerId: string | null }> = (
  design,
  args,
) => {
  const { journeyId, handlerId: toId } = args;
  const fromId = design.journeys.get(journeyId)?.source;
  if (fromId === undefined) return rejectUnknownId("journeys", journeyId);
  if (toId !== null && passThroughPath(design, fromId, toId) === null) {
    const message = `${nodeName(design, fromId)} has no path to ${nodeName(design, toId)}. Connect them first.`;
    return rejectRouteEdit(design, journeyId, message);
  }
  if (toId !== null && handledByOf(design, journeyId)?.isPerCall) {
    const message = `${journeyName(design, journeyId)} makes several calls. Change them in its sequence.`;
    return rejectRouteEdit(design, journeyId, message);
  }
  const routed =
    toId === null ? succeed(design) : routeThrough(design, { journeyId, fromId, toId, includesStart: true });
  if (!routed.ok) return routed;
  const guessedIds = handledByOf(routed.value, journeyId)?.guessedCallerIds ?? [];
  return finishRouteEdit(design, journeyId, listAsIs(routed.value, journeyId, guessedIds));
};
