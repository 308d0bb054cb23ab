import { catalog } from "#library/catalog.ts";
import { traceRouting } from "#src/analysis/compile/trace-routing.ts";
import { asJourney } from "#src/analysis/editing/journeys/as-journey.ts";
import { callersUpFrom, type Fork, findFork, type TracedCall } from "#src/analysis/editing/journeys/trace-forks.ts";
import { tracePath } from "#src/analysis/editing/journeys/trace-path.ts";
import { type JourneySteps, journeySteps } from "#src/analysis/metrics/steps/journey-steps.ts";
import { passThroughPath, routableEdges } from "#src/analysis/paths/pass-through-path.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyPhrase, nodeName } from "#src/core/design/names.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { findById } from "#src/core/util/collections.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import type { Session } from "#src/editor/session/session.ts";
import { describeMovedJourneys } from "#src/editor/shared/journeys/moved-journeys.ts";
import { runOnRow } from "#src/editor/shared/journeys/selected-row.ts";
import { stopTracing, type Trace } from "#src/editor/shared/journeys/trace-state.ts";

/** Returns the component that the path continues from. */
export function currentStepOf({ branchId, calls, sourceId }: Trace): string {
  return branchId ?? calls.at(-1)?.targetId ?? sourceId;
}

export function needsConnection(design: Design, { callerId, targetId }: TracedCall): boolean {
  return passThroughPath(design, callerId, targetId) === null;
}

/** Returns the IDs of a call's caller, and of the routers that are filled in behind it. */
function sendersOf(design: Design, { callerId, targetId }: TracedCall): readonly string[] {
  const path = passThroughPath(design, callerId, targetId) ?? [];
  const isDirect = path.some(({ source, target }) => source === callerId && target === targetId);
  return [callerId, ...(isDirect ? [] : path.map(({ source }) => source))];
}

/** Adds a call to a component, or branches from it if it's already a step. */
export function withStep(design: Design, trace: Trace, targetId: string): Trace {
  if (openForkOf(design, trace) !== null) return trace;
  const { calls, sourceId, branchId } = trace;
  const passing = calls.find((call) => sendersOf(design, call).includes(targetId));
  if (passing !== undefined || targetId === sourceId) return { ...trace, branchId: passing?.callerId ?? sourceId };
  // After a database or a cache, the request usually continues from their caller.
  const callers = branchId === null ? callersUpFrom(calls, currentStepOf(trace)) : [branchId];
  const connected = callers.find((callerId) => !needsConnection(design, { callerId, targetId }));
  const earlier = calls.filter((call) => call.targetId === targetId);
  const isShared =
    connected !== undefined && !makesCalls(design, targetId) && earlier.every(({ callerId }) => callerId !== connected);
  if (earlier.length > 0 && !isShared) return { ...trace, branchId: targetId };
  const callerId = connected ?? branchId ?? callers.find((id) => makesCalls(design, id)) ?? sourceId;
  return { ...trace, calls: [...calls, { callerId, targetId }], branchId: null };
}

function makesCalls(design: Design, id: string): boolean {
  const role = kindOfNode(design, catalog, id)?.role;
  return role === "server" || role === "router" || routableEdges(design, id).length > 0;
}

/** Returns the fork that the user must decide before the trace goes on, or null. */
export function openForkOf(design: Design, { journeyId, calls }: Trace): Fork | null {
  return calls.at(-1)?.fork === undefined ? findFork(design, journeyId, calls) : null;
}

export function withForkAnswer(trace: Trace, fork: NonNullable<TracedCall["fork"]>): Trace {
  const last = trace.calls.at(-1);
  return last === undefined ? trace : { ...trace, calls: trace.calls.with(-1, { ...last, fork }) };
}

export function withoutLastStep(trace: Trace): Trace {
  return { ...trace, calls: trace.calls.slice(0, -1), branchId: null };
}

export interface TracePreview {
  /** Has the traced components, and all connections that the route would use. */
  readonly path: JourneySteps;
  readonly error: string | null;
}

export function previewOf(stored: Design, { journeyId: id, sourceId, calls }: Trace): TracePreview {
  const { design, journeyId } = asJourney(stored, id);
  const traced = calls.length === 0 ? null : tracePath(design, { journeyId, calls });
  const routing = traced?.ok ? valueOrNull(traceRouting(traced.value, catalog)) : null;
  const flow = findById(routing?.journeys, journeyId)?.flow;
  const route = flow && journeySteps(flow);
  const routers = calls.flatMap((call) => sendersOf(design, call)).filter((each) => route?.nodeIds.has(each));
  const nodeIds = new Set([sourceId, ...routers, ...calls.map(({ targetId }) => targetId)]);
  const edgeIds = route?.edgeIds ?? new Set<string>();
  return {
    path: { steps: [], stepByNode: new Map(), meanMs: null, slowest: null, nodeIds, edgeIds },
    error: traced?.ok === false ? traced.problem.message : null,
  };
}

export function describeTrace(design: Design, trace: Trace): string {
  const last = trace.calls.at(-1);
  const current = nodeName(design, currentStepOf(trace));
  const fork = openForkOf(design, trace);
  if (fork !== null)
    return `${nodeName(design, fork.routerId)} routes each request to one service. How is ${nodeName(design, fork.firstServiceId)} called?`;
  if (last === undefined || trace.branchId !== null)
    return `Click what ${current} calls, or use the arrow keys and Space.`;
  const connection = needsConnection(design, last) ? " over a new connection" : "";
  return `Step ${trace.calls.length}: ${nodeName(design, last.callerId)} calls ${current}${connection}.`;
}

/** Makes the traced calls the journey's route, in one undo step. A trace without steps changes nothing. */
export function finishTracing(session: Session, trace: Trace): void {
  if (openForkOf(session.getDesign(), trace) !== null) return;
  const { journeyId, calls } = trace;
  const before = asJourney(session.getDesign(), journeyId);
  const name = journeyPhrase(session.getDesign(), journeyId);
  if (calls.length > 0) {
    if (!runOnRow(session, `Trace the path of ${name}`, tracePath, { journeyId, calls })) return;
    const moved = describeMovedJourneys(before.design, session.getDesign(), before.journeyId);
    session.notify(
      "info",
      `Set the route of ${name}. ${moved}`.trim(),
      { label: "Undo", run: session.undo },
      "route-set",
    );
  }
  stopTracing(session);
}
