import { erlangB } from "./erlang-b.ts";

/**
 * Erlang C formula: the probability that an arrival waits in M/M/c. Uses C = B/(1 − ρ + ρB) with ρ = a/c, which is
 * numerically stable for any c (Erlang 1917).
 * @param servers c, an integer of 1 or more
 * @param offeredLoad a, the arrival rate times the mean service time, in erlangs, 0 or more
 * @returns a probability, accurate to about 1e-13, or 1 if a ≥ c
 */
export function erlangC(servers: number, offeredLoad: number): number {
  if (offeredLoad >= servers) return 1;
  const blocking = erlangB(servers, offeredLoad);
  const utilization = offeredLoad / servers;
  return blocking / ((servers - offeredLoad) / servers + utilization * blocking);
}

/**
 * Mean queueing delay of a server pool (M/M/c), in mean service times: P(wait)/(c − a) (Erlang 1917). Returns Infinity
 * if a ≥ c.
 * @param servers c, an integer of 1 or more
 * @param offeredLoad a in erlangs, 0 or more
 */
export function meanWaitMMc(servers: number, offeredLoad: number): number {
  if (offeredLoad >= servers) return Number.POSITIVE_INFINITY;
  return erlangC(servers, offeredLoad) / (servers - offeredLoad);
}
