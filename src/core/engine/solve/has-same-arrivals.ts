import type { FlowVariability } from "../flow/flow-variability.ts";
import type { Traffic } from "../flow/traffic-equations.ts";
import type { PreparedModel } from "./prepared-model.ts";

interface Flows {
  readonly traffic: Traffic;
  readonly variability: FlowVariability;
}

/**
 * Returns true if a non-blocking station's arrivals are unchanged, so its solution can be reused. Always false for
 * round-robin arrivals, batch arrivals, and pools, which depend on other inputs too.
 */
export function hasSameArrivals(prepared: PreparedModel, station: number, now: Flows, before: Flows): boolean {
  const usage = prepared.stations[station];
  return (
    now.traffic.arrivals[station] === before.traffic.arrivals[station] &&
    usage?.roundRobin.length === 0 &&
    usage.works.every((step) => now.traffic.arrivalsByStep.get(step) === before.traffic.arrivalsByStep.get(step)) &&
    !prepared.queueBehind.has(station) &&
    [now, before].every(
      (flows) =>
        !flows.variability.isNonPoisson(station) &&
        prepared.simultaneous.batchSizesAt(station, flows.traffic.visits) === null,
    )
  );
}
