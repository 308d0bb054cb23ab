import { catalog } from "#library/catalog.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { meanCalls } from "#src/analysis/compile/resolve/call-plan.ts";
import { journeysByNode } from "#src/analysis/inference/check-traffic.ts";
import { forwardsRequests, routableEdges } from "#src/analysis/paths/pass-through-path.ts";
import type { Design, DesignEdge, Journey } from "#src/core/design/document.ts";
import { isGuessed, userSettings } from "#src/core/design/guesses.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { isClientTraffic } from "#src/core/design/names.ts";
import { idsOf, unique } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";

/**
 * A new journey doesn't reroute the others. Wherever the updated guesses of a client or router would, the earlier
 * journeys keep their targets, as a guess. So do a client's reads and writes if another journey gets a route.
 */
export function withEarlierRoutes(before: Design, edited: Design, after: Design): Design {
  const hasNewJourney = [...edited.journeys.keys()].some((id) => !before.journeys.has(id));
  const isRerouted = ({ id, route }: Journey): boolean => !sameJson(route, before.journeys.get(id)?.route);
  const hasNewRoute = [...edited.journeys.values()].some((journey) => journey.route && isRerouted(journey));
  if (!hasNewJourney && !hasNewRoute) return after;
  const stays = (journey: Journey | undefined): boolean =>
    journey !== undefined && (hasNewJourney || (isClientTraffic(after, journey) && !isRerouted(journey)));
  const changed = [...after.edges.values()].filter((edge) => !sameJson(edge, before.edges.get(edge.id) ?? edge));
  if (changed.length === 0) return after;
  const [earlier, later] = [journeysByNode(before), journeysByNode(after)];
  const edges = new Map(after.edges);
  for (const caller of unique(changed.map(({ source }) => source))) {
    const targets = routableEdges(after, caller).filter(
      ({ source, mode, isAdmissionCheck }) =>
        (source.kind.role === "source" || forwardsRequests(after, source)) &&
        mode === "synchronous" &&
        !isAdmissionCheck,
    );
    const isRestated = ({ id, ...edge }: DesignEdge): boolean =>
      !sameJson(userSettings(edge), userSettings(before.edges.get(id) ?? edge));
    if (targets.some(({ edge }) => isRestated(edge) || !canList(edge))) continue;
    const countIn = (design: Design, journeyId: string, edgeId: string): number => {
      const call = routableEdges(design, caller).find(({ edge }) => edge.id === edgeId);
      const isUsed = journeyCallsOf(design, catalog, journeyId, caller).some(({ edge }) => edge === edgeId);
      return call !== undefined && isUsed ? meanCalls(call, journeyId) : 0;
    };
    const stayed = idsOf(earlier.get(caller) ?? []).filter((id) => stays(after.journeys.get(id)));
    const old = targets.map(({ edge }) => edge.id).filter((id) => before.edges.has(id));
    if (stayed.every((id) => old.every((edge) => countIn(before, id, edge) === countIn(after, id, edge)))) continue;
    for (const { edge } of targets) {
      const counts = (later.get(caller) ?? []).map(
        ({ id }) => [id, countIn(stayed.includes(id) ? before : after, id, edge.id)] as const,
      );
      edges.set(edge.id, withCounts(after.edges.get(edge.id) ?? edge, counts));
    }
  }
  return { ...after, edges };
}

function canList(edge: DesignEdge): boolean {
  return edge.guessed !== undefined && !("calls" in userSettings(edge));
}

/** Replaces a connection's guessed filter with calls by journey. The zeros of a typed path stay. */
function withCounts(edge: DesignEdge, counts: readonly (readonly [string, number])[]): DesignEdge {
  const [settings, guessed] = [{ ...edge.settings }, { ...edge.guessed }];
  if (isGuessed(edge, "condition") && settings["condition"] !== "always") {
    delete settings["condition"];
    delete guessed["condition"];
  }
  const { calls } = settings;
  const isPath = guessed["calls"] === "path" && isPlainRecord(calls);
  const skipped = isPath ? Object.keys(calls).flatMap((id) => (calls[id] === 0 ? [[id, 0] as const] : [])) : [];
  return {
    ...edge,
    settings: { ...settings, calls: Object.fromEntries([...skipped, ...counts.filter(([, count]) => count > 0)]) },
    guessed: { ...guessed, calls: isPath ? "path" : "earlier" },
  };
}
