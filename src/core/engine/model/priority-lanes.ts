import type { Station } from "./analysis-model.ts";

/**
 * Returns the index of the subqueue (lane) for a journey's priority at a station, or undefined if the station has no
 * priorities.
 */
export function laneOf(station: Station | undefined, journey: number): number | undefined {
  const priorities = station?.priorities;
  return priorities === undefined ? undefined : priorities.firstLane + (priorities.rankOfJourney[journey] ?? 0);
}

export function countStationsAndLanes(stations: readonly Station[]): number {
  return stations.reduce((count, { priorities }) => count + (priorities?.ranks ?? 0), stations.length);
}
