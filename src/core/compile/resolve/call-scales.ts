import type { Design, Journey } from "#src/core/design/document.ts";
import { ownField } from "#src/core/design/json-value.ts";
import { meanCalls } from "./call-plan.ts";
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
  return calls.map((call) => {
    const { id, rateScale = 1 } = call.edge;
    const scale = rateScale * Number(ownField(journey.routingScales ?? {}, id) ?? 1);
    if (scale === 1) return call;
    if (scale > 0 && isPicked(call)) return { ...call, weight: call.weight * scale, hasShare: true };
    return { ...call, calls: meanCalls(call, journey.id) * scale };
  });
}

/** Whether the caller chooses between this call and others by weight. */
export const isPicked = (call: ResolvedEdge): boolean => picksOneTarget(call.source) && isTarget(call);
