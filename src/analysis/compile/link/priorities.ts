import { type Design, type Priority, priorities } from "#src/core/design/document.ts";
import type { Station } from "#src/core/engine/model/analysis-model.ts";
import type { ResolvedDesign } from "../resolve/resolved-design.ts";

/** Returns the priorities that the design's journeys use, in rank order. */
export function prioritiesIn({ journeys }: Design): readonly Priority[] {
  const used = new Set([...journeys.values()].map(({ priority = "normal" }) => priority));
  return priorities.filter((priority) => used.has(priority));
}

/**
 * Gives each journey's priority to the queues that use priority scheduling. Does nothing if all journeys have the same
 * priority.
 */
export function withPriorities(
  stations: readonly Station[],
  resolved: ResolvedDesign,
  stationOfNode: readonly (number | null)[],
): readonly Station[] {
  const used = prioritiesIn(resolved.design);
  if (used.length < 2) return stations;
  const rankOfJourney = [...resolved.design.journeys.values()].map(({ priority = "normal" }) => used.indexOf(priority));
  let ranked = 0;
  return stations.map((station, index) => {
    const hasQueue =
      stationOfNode[station.node] === index && station.discipline === "first-come" && station.batch === undefined;
    if (!hasQueue || !usesPriorityScheduling(resolved, station.node)) return station;
    const firstLane = stations.length + used.length * ranked++;
    return { ...station, priorities: { rankOfJourney, ranks: used.length, firstLane } };
  });
}

/** A broker's messages wait in its consumers' queues, so a FIFO consumer inherits the broker's priority scheduling. */
function usesPriorityScheduling({ nodes, incoming }: ResolvedDesign, node: number): boolean {
  const discipline = nodes[node]?.serving?.discipline;
  if (discipline !== "first-come") return discipline === "priority";
  return (incoming[node] ?? []).some(
    ({ source }) => source.kind.role === "broker" && source.serving?.discipline === "priority",
  );
}
