import type { FluidNetwork } from "./fluid-network.ts";

/** At a lower utilization, a burst of timeouts ends before it can sustain itself. */
const minUtilization = 0.8;
/** A timeout that one call in 10,000 reaches is reached within seconds under heavy traffic. */
const maxTailExponent = Math.log(10_000);

/**
 * Lists the busy components whose random queueing can reach the timeout of a call with a circuit breaker. A fluid model
 * has no such queueing. It exceeds t with probability e^(−t·spare capacity) or less, as in an M/M/c queue.
 */
export function nodesNearCollapse({ pools, guardedCalls }: FluidNetwork): readonly string[] {
  return pools.flatMap(({ index, station, serviceMs, queue: { capacity, spare, settings } }) => {
    const queues = station.dispatch === "random" || station.dispatch === "hash" ? station.queues : 1;
    const canTimeOut = ({ timeoutMs, visits }: (typeof guardedCalls)[number]): boolean =>
      Number(visits()[index]) > 0 && (spare * (timeoutMs - serviceMs.value)) / (1000 * queues) < maxTailExponent;
    return spare < (1 - minUtilization) * capacity && guardedCalls.some(canTimeOut) ? settings.node : [];
  });
}
