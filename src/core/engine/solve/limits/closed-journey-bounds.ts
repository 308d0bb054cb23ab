import {
  type ClosedBounds,
  computeClosedBounds,
  type ServiceDemand,
} from "#src/core/engine/closed-network/throughput-bounds.ts";
import { computeCycleVisits, meanDurationMs } from "../closed-journeys.ts";
import { Evaluation } from "../evaluation.ts";
import type { PreparedModel } from "../prepared-model.ts";
import { queueGroupsOf } from "../queue-groups.ts";

/**
 * Returns throughput and response time bounds for a journey with a fixed number of users, scaled by `load`. Ignores
 * queueing and failures caused by load. Returns null for other journeys, or if a request never completes.
 */
export function closedJourneyBounds(prepared: PreparedModel, journey: number, load: number): ClosedBounds | null {
  const { model, unthrottled, conditions } = prepared;
  const entry = model.journeys[journey];
  const closed = entry?.closed ?? null;
  if (entry === undefined || closed === null || load <= 0) return null;
  const unloaded = new Evaluation(prepared, unthrottled, conditions, 0).run();
  const cycleMs = closed.thinkTimeMs + meanDurationMs(unloaded.routines[entry.routine]);
  if (!(cycleMs > 0 && cycleMs < Number.POSITIVE_INFINITY)) return null;
  const { sync } = computeCycleVisits(prepared, journey, conditions);
  const demands = model.stations.flatMap((station, index): ServiceDemand[] => {
    const demandMs = (sync[index] ?? 0) * (unloaded.stations[index]?.meanServiceMs ?? 0);
    if (demandMs === 0 || station.queueLimit !== null || station.patienceMs !== null) return [];
    const isHeld = (prepared.stations[index]?.holds.length ?? 0) > 0;
    return queueGroupsOf(station).flatMap(({ fraction, count, servers }) =>
      Array.from({ length: count }, () => ({ demandMs: demandMs * fraction, servers, isHeld })),
    );
  });
  return computeClosedBounds(closed.users * load, closed.thinkTimeMs, cycleMs, demands);
}
