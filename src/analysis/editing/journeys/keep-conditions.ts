import { catalog } from "#library/catalog.ts";
import { journeyCallsOf, resolveWithoutRoutes } from "#src/analysis/compile/journey-calls.ts";
import { traceVisits } from "#src/analysis/compile/resolve/resolve-routes.ts";
import type { ResolvedEdge } from "#src/analysis/compile/resolve/resolved-design.ts";
import { nodeIndexOf } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { type RouteCall, withListedCalls } from "#src/core/design/route.ts";

type Calls = readonly RouteCall[];

/** Returns a caller's reordered or regrouped calls, or the reason why one of them would lose its cache condition. */
export function keepConditions(
  design: Design,
  { journeyId, callerId }: { readonly journeyId: string; readonly callerId: string },
  reorder: (calls: Calls) => Calls,
): Calls | string {
  const calls = journeyCallsOf(design, catalog, journeyId, callerId);
  const [graph, journey] = [resolveWithoutRoutes(design, catalog)?.resolved, design.journeys.get(journeyId)];
  if (graph === undefined || journey === undefined) return reorder(calls);
  const dependentsIn = (list: Calls): readonly ResolvedEdge[] => {
    const visits = traceVisits(graph, withListedCalls(journey, callerId, list));
    const { calls: made = [], operations = [] } = visits.get(nodeIndexOf(graph, callerId)) ?? {};
    const isRead = ({ operation }: ResolvedEdge): boolean =>
      operation === null ? operations.includes("read") : operation === "read";
    return made.filter(
      (call) =>
        (isRead(call) || !call.conditionInferred) &&
        made.some((other) => other.cache?.node.id === call.of && isRead(other)),
    );
  };
  const before = dependentsIn(calls);
  // A call that's listed too early gets a fractional order, which runs it after its lookup anyway.
  const isInOrder = ({ order }: ResolvedEdge): boolean => Number.isInteger(order);
  const findLost = (list: Calls): ResolvedEdge | undefined => {
    const after = dependentsIn(list);
    return before.find((call) => {
      const isSame = (other: ResolvedEdge): boolean =>
        other.index === call.index && other.of === call.of && (isInOrder(other) || !isInOrder(call));
      return after.filter(isSame).length < before.filter(isSame).length;
    });
  };
  if (findLost(reorder(calls)) === undefined) return reorder(calls);
  // Another cache may now be nearer, so name each call's own.
  const named = reorder(
    calls.map((call, index): RouteCall => {
      const { of, condition } = before.find(({ callIndex }) => callIndex === index) ?? {};
      return of == null ? call : { ...call, of, condition: condition === "hit" ? "hit" : "miss" };
    }),
  );
  const lost = findLost(named);
  if (lost === undefined) return named;
  return `${nodeName(design, lost.edge.target)} is called only on a ${lost.condition} of ${nodeName(design, lost.of ?? "")}, so it must follow that lookup. To change this, mark the call “always” in the journey's block.`;
}
