import { catalog } from "#library/catalog.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { isListable } from "#src/analysis/compile/resolve/listed-calls.ts";
import type { Operation } from "#src/analysis/compile/resolve/read-write-operations.ts";
import type { ResolvedEdge, ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { omit, put } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { type RouteCall, withListedCalls } from "#src/core/design/route.ts";
import { unique } from "#src/core/util/collections.ts";
import { accessEdges } from "./data-access.ts";
import { connect, lastEdgeBetween } from "./graph-edits.ts";
import type { RemedyContext } from "./remedy-context.ts";

/** One journey's reads or writes. */
export interface Access {
  readonly journey: string;
  readonly operation: Operation;
}

function carries(context: RemedyContext, edge: ResolvedEdge, { journey, operation }: Access): boolean {
  return context.flowsOver(edge).some((flow) => flow.journey.id === journey && flow.operation === operation);
}

/** Returns the connections over which a journey's services call a store. */
export function edgesTo(context: RemedyContext, store: ResolvedNode, access: Access): readonly ResolvedEdge[] {
  return accessEdges(context, store).filter((edge) => edge.condition !== "fallback" && carries(context, edge, access));
}

/** Lists a caller's calls in a journey's route, and rewrites the list. Other journeys keep their calls. */
function rewriteCalls(
  context: RemedyContext,
  design: Design,
  { journey: id, caller }: { readonly journey: string; readonly caller: string },
  rewrite: (calls: readonly RouteCall[]) => readonly RouteCall[],
): Design {
  const journey = design.journeys.get(id);
  if (journey === undefined) return design;
  const isListed = journey.route?.some((entry) => entry.caller === caller);
  const calls = journeyCallsOf(isListed ? design : context.design, catalog, id, caller);
  return { ...design, journeys: put(design.journeys, withListedCalls(journey, caller, rewrite(calls))) };
}

/** A journey can both read and write over one connection. */
function isCallOver(context: RemedyContext, edges: readonly ResolvedEdge[], access: Access, call: RouteCall): boolean {
  const other = access.operation === "read" ? "write" : "read";
  const edge = edges.find((each) => each.edge.id === call.edge);
  if (edge === undefined) return false;
  const usual = context.design.journeys.get(access.journey)?.operation ?? "read";
  return !carries(context, edge, { ...access, operation: other }) || (call.operation ?? usual) === access.operation;
}

/** Removes a journey's reads or writes over a connection. */
export function dropCalls(context: RemedyContext, design: Design, edge: ResolvedEdge, access: Access): Design {
  return rewriteCalls(context, design, { ...access, caller: edge.edge.source }, (calls) =>
    calls.filter((call) => !isCallOver(context, [edge], access, call)),
  );
}

interface MovedCalls extends Access {
  /** The connections whose calls move. */
  readonly replaced: readonly ResolvedEdge[];
  /** A component that gets one more call, if it has none to move. */
  readonly caller?: ResolvedNode | undefined;
}

/** Makes one journey call the node `target`, over new connections where a caller has none. */
export function moveCalls(context: RemedyContext, design: Design, moved: MovedCalls, target: string): Design {
  const callers = unique([...moved.replaced.map(({ source }) => source), ...(moved.caller ? [moved.caller] : [])]);
  return callers.reduce((changed, caller) => moveCallsOf(context, changed, { ...moved, caller }, target), design);
}

function moveCallsOf(
  context: RemedyContext,
  original: Design,
  moved: MovedCalls & { readonly caller: ResolvedNode },
  target: string,
): Design {
  const { journey, operation, replaced } = moved;
  const caller = moved.caller.node.id;
  const existing = context.outgoing(moved.caller).find((each) => each.edge.target === target && isListable(each));
  const design = existing ? original : connect(original, caller, target, { calls: { [journey]: 1 } });
  const edge = existing?.edge.id ?? lastEdgeBetween(design, caller, target) ?? "";
  const incoming = context.flowsAt(moved.caller).filter((flow) => flow.journey.id === journey);
  const added = { edge, ...(incoming.some((flow) => flow.operation !== operation) && { operation }) };
  const isReplaced = (call: RouteCall): boolean => isCallOver(context, replaced, moved, call);
  // Without the lookup in a cache, a call that ran on a miss always runs.
  const unconditional = (call: RouteCall): RouteCall =>
    replaced.some(({ cache }) => cache !== null) ? omit(omit(call, "condition"), "of") : call;
  return rewriteCalls(context, design, { journey, caller }, (calls) => {
    if (existing && carries(context, existing, moved))
      return calls.filter((call) => !isReplaced(call)).map((call) => (call.edge === edge ? unconditional(call) : call));
    return calls.some(isReplaced)
      ? calls.map((call) => (isReplaced(call) ? { ...call, edge } : call))
      : [...calls, added];
  });
}
