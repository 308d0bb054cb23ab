import type { Design, Journey } from "#src/core/design/document.ts";
import { unmarkedRule } from "#src/core/design/guesses.ts";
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
  return [...edges.values()].flatMap(({ id, source, rateScale, guessed }) =>
    rateScale !== undefined || scaled.has(id) || guessed?.["weight"] === unmarkedRule ? source : [],
  );
}

/**
 * Applies the multipliers that make one caller's calls meet the rates that the user set. A caller that picks one
 * target gets other weights, so that it loses no requests.
 */
export function withCallScales(calls: readonly ResolvedEdge[], journey: Journey): readonly ResolvedEdge[] {
  const total = scaledShareTotal(calls, journey);
  const remainder = remainderScale(calls, journey);
  return calls.map((call) => {
    const { id, rateScale = 1 } = call.edge;
    const share = isUnmarked(call) ? remainder : 1;
    const scale = ((share * rateScale) / total) * Number(ownField(journey.routingScales ?? {}, id) ?? 1);
    if (scale === 1) return call;
    if (scale > 0 && isPicked(call)) return { ...call, weight: call.weight * scale, hasShare: true };
    return { ...call, calls: meanCalls(call, journey.id) * scale };
  });
}

const isUnmarked = ({ edge, callIndex }: ResolvedEdge): boolean =>
  edge.guessed?.["weight"] === unmarkedRule && callIndex === undefined;

/** If a journey skips some of a router's unmarked targets, the others take their share, so the percentages hold. */
function remainderScale(calls: readonly ResolvedEdge[], { id, operation = "read" }: Journey): number {
  const unmarked = calls.filter(isUnmarked);
  const used = applicableEdges(unmarked, { journeyId: id, operation });
  const usedWeight = sumBy(used, ({ weight }) => weight);
  return usedWeight > 0 ? sumBy(unmarked, ({ weight }) => weight) / usedWeight : 1;
}

/** Whether a service's only calls are shares of its requests that go to other services, as at a frontend. */
export function splitsRequests(calls: readonly ResolvedEdge[]): boolean {
  const isShare = ({ source, target, edge: { guessed, settings } }: ResolvedEdge): boolean =>
    source.kind.role === "server" &&
    target.kind.role === "server" &&
    (guessed?.["calls"] === "split" || Number(settings?.["calls"]) < 1 || typeof settings?.["calls"] === "object");
  return calls.some(({ edge }) => edge.guessed?.["calls"] === "split") && calls.every(isShare);
}

/** If a client or frontend divides its requests among its calls, their shares must still add up to 1. Otherwise 1. */
function scaledShareTotal(calls: readonly ResolvedEdge[], { id, operation = "read" }: Journey): number {
  if (calls.every(({ edge }) => edge.rateScale === undefined)) return 1;
  const made = applicableEdges(calls, { journeyId: id, operation });
  const hasChoice = calls[0]?.source.kind.role === "source" ? made.length > 1 : splitsRequests(calls);
  const isSplit = hasChoice && Math.abs(sumBy(made, (call) => meanCalls(call, id)) - 1) < 1e-6;
  return (isSplit && sumBy(made, (call) => meanCalls(call, id) * (call.edge.rateScale ?? 1))) || 1;
}

/** Whether the caller chooses between this call and others by weight. */
export const isPicked = (call: ResolvedEdge): boolean => picksOneTarget(call.source) && isTarget(call);
