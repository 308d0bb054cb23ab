import { type JourneyOutcome, outcomeOf } from "#src/core/engine/model/journey-outcome.ts";
import { calledRoutine } from "#src/core/engine/model/model-queries.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { ratioOrZero } from "#src/core/util/numbers.ts";
import type { FluidNetwork } from "./fluid-network.ts";
import type { ServerPool } from "./stage-resources.ts";

/** Returns each journey's failures per second, including the sends that a full broker refuses or blocks. */
export function failedRatesOf(network: FluidNetwork): readonly number[] {
  const { variant, offered, failures, inboxes } = network;
  const { model, intentionalRejections } = variant.prepared;
  const failed = model.journeys.map(
    ({ routine }, index) =>
      (offered[index] ?? 0) * Math.max(0, (failures[routine] ?? 0) - (intentionalRejections[index] ?? 0)),
  );
  for (const { queue, calls, failsSenders } of inboxes)
    for (const call of failsSenders && queue.rejected > 0 ? calls : []) {
      const journey = calledRoutine(model, call)?.journey ?? 0;
      const refused = network.sentOver(call) * queue.settings.entrySize * queue.perArrival(queue.rejected, 0);
      failed[journey] = Math.min(offered[journey] ?? 0, (failed[journey] ?? 0) + refused);
    }
  return failed;
}

/** Returns what happens to each journey's requests that start now. */
export function outcomesOf(network: FluidNetwork): readonly JourneyOutcome[] {
  const { model, intentionalRejections } = network.variant.prepared;
  const failed = failedRatesOf(network);
  return model.journeys.map(({ routine, closed }, index) => {
    const offered = network.offered[index] ?? 0;
    const filtered = intentionalRejections[index] ?? 0;
    const served = Math.max(0, 1 - filtered - ratioOrZero(failed[index] ?? 0, offered));
    // A fixed number of users limits the queue.
    const slow = closed === null ? served * (network.timings[routine]?.slow ?? 0) : 0;
    return outcomeOf(offered, { ok: served - slow, slow, filtered });
  });
}

/** Returns the traffic that reaches a pool's busiest instance, divided by its capacity. */
export function loadOf({ traffic }: FluidNetwork, { queue, inbox, index }: ServerPool): number {
  if (inbox === null) return queue.load;
  const { served, arrivals, settings, load } = inbox.queue;
  const owed = Math.max(0, served - arrivals.value) * (inbox.weight - 1);
  const skew = maxOf(settings.groups, (group) => group.traffic / group.capacity, 1);
  const busy = Math.min(1, skew * ratioOrZero((traffic.arrivals[index] ?? 0) + owed, queue.capacity));
  return Math.max(busy, queue.load, inbox.isOwnLimit ? load * inbox.success : 0);
}
