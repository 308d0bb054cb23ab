import { sumBy } from "#src/core/util/collections.ts";
import { ratioOrZero } from "#src/core/util/numbers.ts";
import { required } from "#src/core/util/required.ts";
import { arrivalGroups } from "../flow/arrival-groups.ts";
import { streamOrigins } from "../flow/stream-origins.ts";
import type { StationResult } from "../model/solution.ts";
import type { PreparedModel } from "./prepared-model.ts";

// The solver assumes Poisson arrivals. These estimates of its error label the results and decide whether to simulate.

/** Service times that are closer to exponential than this count as exponential. */
const MIN_DISTANCE = 0.05;
/** If no station reshapes its traffic by this much, the origins of the traffic aren't traced. */
const MIN_RESHAPING = 0.01;

/**
 * Returns the relative error of each station's queueing delay that earlier queues cause. A busy queue with
 * non-exponential service times, or one that rejects its peaks, passes on traffic that isn't Poisson.
 */
export function shapedTrafficErrors(prepared: PreparedModel, results: readonly StationResult[]): Float64Array {
  // The weights are those of the departure process in Whitt 1983, equation 38.
  const leaving = results.map(
    (result, index) =>
      (result.utilization ** 2 * distanceFromExponential(prepared, index, result)) / Math.sqrt(result.servers) +
      2 * rejectedFractionOf(result),
  );
  const errors = new Float64Array(results.length);
  if (leaving.every((reshaping) => reshaping < MIN_RESHAPING)) return errors;
  const { order, into } = streamOrigins(prepared);
  for (const index of order) {
    const arriving = sumBy(
      into[index] ?? [],
      ({ origin, fraction, departureFraction }) => fraction * departureFraction * (leaving[origin] ?? 0),
    );
    errors[index] = Math.min(1, arriving);
    leaving[index] = (leaving[index] ?? 0) + (1 - required(results[index], "station").utilization ** 2) * arriving;
  }
  return errors;
}

/** Returns, by station, the fraction of the mean latency that's missing because requests arrive in groups. */
export function groupedTrafficErrors(
  { model, graph, unthrottled }: PreparedModel,
  results: readonly StationResult[],
): ReadonlyMap<number, number> {
  const errors = new Map<number, number>();
  for (const [index, othersAtStation] of arrivalGroups(model, graph, unthrottled)) {
    const { dispatch, servers: serversPerQueue, batch } = required(model.stations[index], "station");
    const { servers: allServers, utilization, saturated } = required(results[index], "station");
    if (saturated || utilization === 0 || utilization === 1 || batch !== undefined) continue;
    const servers = dispatch === "random" || dispatch === "hash" ? serversPerQueue : allServers;
    // Requests with the same key hash to the same queue.
    const others = dispatch === "random" ? (othersAtStation * servers) / allServers : othersAtStation;
    // In service times (Sakasegawa 1977). Groups queue like single requests at a proportionally smaller pool.
    const waitAt = (pool: number): number => utilization ** (Math.sqrt(2 * pool + 2) - 1) / pool / (1 - utilization);
    const behindOwnGroup = Math.max(0, others + 1 - servers) / (2 * servers);
    errors.set(index, 1 - (1 + waitAt(servers)) / (1 + waitAt(servers / (1 + others / 2)) + behindOwnGroup));
  }
  return errors;
}

/** Returns |variance / mean² − 1| of a station's service times, at most 1. It's 0 if its servers block on calls. */
export function distanceFromExponential(prepared: PreparedModel, index: number, result: StationResult): number {
  const { works, holds } = required(prepared.stations[index], "station");
  if (holds.length > 0) return 0;
  // Unequal means add variability too, as with reads and writes of different cost.
  const distances = works.flatMap(({ demand }) => [
    Math.abs(demand.variability ** 2 - 1),
    (demand.meanMs / result.meanServiceMs - 1) ** 2 / works.length,
  ]);
  const distance = Math.min(1, Math.max(0, ...distances));
  return distance >= MIN_DISTANCE ? distance : 0;
}

export function rejectedFractionOf({ rejectedPerSecond, arrivalsPerSecond }: StationResult): number {
  return ratioOrZero(rejectedPerSecond, arrivalsPerSecond);
}
