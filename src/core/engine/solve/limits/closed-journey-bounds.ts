import { type ClosedBounds, computeClosedBounds } from "#src/core/engine/closed-network/throughput-bounds.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { computeCycleVisits, meanDurationMs } from "../closed-journeys.ts";
import { Evaluation } from "../evaluation.ts";
import type { PreparedModel } from "../prepared-model.ts";
import { queueGroupsOf } from "../queue-groups.ts";

/**
 * Returns the throughput bounds for a journey with a fixed number of users, scaled by `load`. Ignores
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
  const perServerMs = model.stations.flatMap((station, index): number[] => {
    const demandMs = (sync[index] ?? 0) * (unloaded.stations[index]?.meanServiceMs ?? 0);
    if (demandMs === 0 || station.queueLimit !== null || station.patienceMs !== null) return [];
    return queueGroupsOf(station).map(({ fraction, servers }) => (demandMs * fraction) / servers);
  });
  return computeClosedBounds(
    closed.users * load,
    cycleMs,
    maxOf(perServerMs, (ms) => ms, 0),
  );
}
