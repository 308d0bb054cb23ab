import { type FlowStation, FlowVariability, type RoundRobinFlow } from "../flow/flow-variability.ts";
import type { OutcomeProbabilities } from "../flow/outcome-probabilities.ts";
import type { Inflow, StreamOrigins } from "../flow/stream-origins.ts";
import type { Traffic } from "../flow/traffic-equations.ts";
import { scaledStation } from "../sizing/autoscaling.ts";
import type { PreparedModel, StationUsage } from "./prepared-model.ts";

const noOrigins: StreamOrigins = { into: [], order: [], loopOf: [], routerInflows: new Map() };

/**
 * Computes how bursty each station's arrivals are at `factor` × the traffic. They're Poisson if all service is
 * exponential.
 */
export function buildFlowVariability(
  prepared: PreparedModel,
  traffic: Traffic,
  conditions: OutcomeProbabilities,
  factor: number,
): FlowVariability {
  if (!prepared.changesVariability) return new FlowVariability([], noOrigins);
  const stations = prepared.stations.map((usage, index): FlowStation | null => {
    const spec = prepared.model.stations[index];
    if (spec === undefined || usage.holds.length > 0) return null;
    const completedFraction = conditions.completed[index] ?? 1;
    const { meanMs, scv } = serviceMomentsOf(usage, traffic);
    const offered = (factor * (traffic.arrivals[index] ?? 0) * meanMs) / 1000;
    const busy = offered * completedFraction;
    const station = scaledStation(spec, offered);
    return { station, utilization: busy / (station.servers * station.queues), serviceScv: scv, completedFraction };
  });
  return new FlowVariability(stations, prepared.origins.at(conditions, traffic));
}

function serviceMomentsOf({ works, uniformDemand }: StationUsage, traffic: Traffic): { meanMs: number; scv: number } {
  if (uniformDemand !== null) return { meanMs: uniformDemand.meanMs, scv: uniformDemand.variability ** 2 };
  let total = 0;
  let first = 0;
  let second = 0;
  for (const step of works) {
    const rate = traffic.arrivalsByStep.get(step) ?? 0;
    const { meanMs, variability } = step.demand;
    total += rate;
    first += rate * meanMs;
    second += rate * meanMs * meanMs * (1 + variability * variability);
  }
  if (total <= 0 || first <= 0) return { meanMs: 0, scv: 1 };
  // Divide first, because products of tiny rates underflow.
  const meanMs = first / total;
  return { meanMs, scv: meanMs > 0 ? Math.max(0, second / total / (meanMs * meanMs) - 1) : 1 };
}

/** Returns the flows that round-robin routers send to a station, with their origins upstream of the routers. */
export function roundRobinFlows(
  { roundRobin }: StationUsage,
  prepared: PreparedModel,
  traffic: Traffic,
  conditions: OutcomeProbabilities,
  arrivalsPerSecond: number,
): readonly RoundRobinFlow[] {
  if (roundRobin.length === 0 || arrivalsPerSecond <= 0) return [];
  const { routerInflows } = prepared.changesVariability ? prepared.origins.at(conditions, traffic) : noOrigins;
  return roundRobin.map(({ calls, fraction }) => {
    const rate = calls.reduce((sum, call) => sum + (traffic.attempts[call] ?? 0), 0);
    const inflows = new Map<number, Inflow>();
    for (const call of calls) {
      const callFraction = rate > 0 ? (traffic.attempts[call] ?? 0) / rate : 0;
      for (const inflow of routerInflows.get(call) ?? []) {
        const before = inflows.get(inflow.origin);
        inflows.set(inflow.origin, {
          origin: inflow.origin,
          fraction: (before?.fraction ?? 0) + callFraction * inflow.fraction,
          // Undo the router's split to get the flow that entered it.
          departureFraction: Math.min(
            1,
            (before?.departureFraction ?? 0) + inflow.departureFraction / Math.max(fraction, Number.MIN_VALUE),
          ),
        });
      }
    }
    return { fraction, arrivalFraction: rate / arrivalsPerSecond, inflows: [...inflows.values()] };
  });
}
