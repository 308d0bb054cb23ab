import type { Station } from "../model/analysis-model.ts";
import { groupQueuesByLoad } from "../queueing/balancing/group-queues-by-load.ts";
import { usableServers } from "../queueing/universal-scalability.ts";
import type { VisitedStation } from "./closed-network.ts";

/**
 * Returns how bursty one queue's arrivals are (variance / mean² of the gaps), assuming random (Poisson) arrivals at the
 * resource.
 */
export function arrivalScvOf({ dispatch, queues }: Station): number {
  return dispatch === "round-robin" ? 1 / queues : 1;
}

/**
 * Groups a station's queues by equal load. Dispatch by queue length is modeled as one shared queue. Round-robin, hash,
 * and random dispatch use separate queues.
 */
export function queueGroupsOf(station: Station): VisitedStation["queueGroups"] {
  const { queues, dispatch } = station;
  const servers = usableServers(station);
  if (queues === 1 || dispatch === "shared-queue" || dispatch === "least-connections" || dispatch === "power-of-two") {
    return [{ fraction: 1, count: 1, servers: servers * queues }];
  }
  const fractions = dispatch === "round-robin" ? [] : (station.queueFractions ?? []);
  return groupQueuesByLoad(fractions, queues).flatMap(({ fraction, count }) =>
    fraction > 0 ? [{ fraction, count, servers }] : [],
  );
}
