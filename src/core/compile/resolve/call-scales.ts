import type { Design, Journey } from "#src/core/design/document.ts";
import { ownField } from "#src/core/design/json-value.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { applicableEdges, meanCalls } from "./call-plan.ts";
import { picksOneTarget } from "./copies.ts";
import { isTarget } from "./listed-targets.ts";
import type { ResolvedEdge } from "./resolved-design.ts";

/** Returns the IDs of the callers that have a call with a scale. */
export function scaledCallers({ edges, journeys }: Design): readonly string[] {
  const byJourney = [...journeys.values()].flatMap(({ routingScales = {} }) => Object.keys(routingScales));
  const scaled = new Set(byJourney);
  return [...edges.values()].flatMap(({ id, source, rateScale }) =>
    rateScale !== undefined || scaled.has(id) ? source : [],
  );
}

/**
 * Applies the multipliers that make one caller's calls meet the rates that the user set. A caller that picks one
 * target gets other weights, so that it loses no requests.
 */
export function withCallScales(calls: readonly ResolvedEdge[], journey: Journey): readonly ResolvedEdge[] {
  const total = scaledShareTotal(calls, journey);
  return calls.map((call) => {
    const { id, rateScale = 1 } = call.edge;
    const scale = (rateScale / total) * Number(ownField(journey.routingScales ?? {}, id) ?? 1);
    if (scale === 1) return call;
    if (scale > 0 && isPicked(call)) return { ...call, weight: call.weight * scale, hasShare: true };
    return { ...call, calls: meanCalls(call, journey.id) * scale };
  });
}

/** If a client divides its requests among its calls, their shares must still add up to 1. Returns 1 for other callers. */
function scaledShareTotal(calls: readonly ResolvedEdge[], { id, operation = "read" }: Journey): number {
  if (calls[0]?.source.kind.role !== "source" || calls.every(({ edge }) => edge.rateScale === undefined)) return 1;
  const made = applicableEdges(calls, { journeyId: id, operation });
  const isSplit = made.length > 1 && Math.abs(sumBy(made, (call) => meanCalls(call, id)) - 1) < 1e-6;
  return (isSplit && sumBy(made, (call) => meanCalls(call, id) * (call.edge.rateScale ?? 1))) || 1;
}

/** Whether the caller chooses between this call and others by weight. */
export const isPicked = (call: ResolvedEdge): boolean => picksOneTarget(call.source) && isTarget(call);
