import type { Scalability } from "../model/analysis-model.ts";
import { erlangB } from "./erlang-formulas.ts";
import { relativeCapacity } from "./universal-scalability.ts";

/** Relative probabilities (weights) of the states in which no request is queued. */
interface IdleServerStates {
  /** Relative probability that all servers are busy. 0 if it underflows. */
  readonly allBusyWeight: number;
  /** Relative probability that a server is idle. */
  readonly idleWeight: number;
  /** Relative probability times busy server count, summed over the states with an idle server. */
  readonly busyServerSum: number;
  /** Total capacity with all servers busy, as the equivalent number of servers without contention. */
  readonly rate: number;
}

const RESCALE = 1e200;

/**
 * Computes a server pool's relative probabilities of having no queue (M/M/c; Kleinrock 1975, section 3.1). Independent
 * servers use Erlang B. With contention inside each instance, uses the O(c) recursion p(n − 1) = p(n)·C(n)/a, where
 * C(n) is the capacity of n busy servers.
 * @param servers c across all instances, an integer of 1 or more
 * @param offeredLoad a in erlangs, above 0
 */
export function idleServerStates(
  servers: number,
  offeredLoad: number,
  scalability: Scalability | null,
  instances = 1,
): IdleServerStates {
  if (scalability === null) {
    const blocking = erlangB(servers, offeredLoad);
    const all = 1 / blocking;
    if (!Number.isFinite(all)) return { allBusyWeight: 0, idleWeight: 1, busyServerSum: offeredLoad, rate: servers };
    return {
      allBusyWeight: 1,
      idleWeight: all - 1,
      busyServerSum: Math.max(0, offeredLoad * (all - 1) - servers),
      rate: servers,
    };
  }
  const rateOf = (busy: number): number => instances * relativeCapacity(scalability, busy / instances);
  let allBusyWeight = 1;
  let weight = 1;
  let idleWeight = 0;
  let busyServerSum = 0;
  for (let busy = servers; busy >= 1; busy -= 1) {
    weight *= rateOf(busy) / offeredLoad;
    idleWeight += weight;
    busyServerSum += weight * (busy - 1);
    if (weight > RESCALE || idleWeight > RESCALE) {
      allBusyWeight /= RESCALE;
      weight /= RESCALE;
      idleWeight /= RESCALE;
      busyServerSum /= RESCALE;
    }
  }
  return { allBusyWeight, idleWeight, busyServerSum, rate: rateOf(servers) };
}
