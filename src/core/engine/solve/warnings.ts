import { formatRateOf } from "#src/core/util/format.ts";
import type { StationResult } from "../model/solution.ts";
import { computeStormFlows, isAmplified } from "./limits/retry-stability.ts";
import type { PreparedModel } from "./prepared-model.ts";
import { blocksInCycle, type SolvedFlows } from "./solve-flows.ts";

/** Returns user-facing warnings about iterations that didn't converge and about metastable states. */
export function collectWarnings(
  prepared: PreparedModel,
  flows: SolvedFlows,
  stations: readonly StationResult[],
  load: number,
): readonly string[] {
  return [...convergenceWarnings(prepared, flows), ...metastabilityWarnings(prepared, stations, load)];
}

function convergenceWarnings(prepared: PreparedModel, flows: SolvedFlows): readonly string[] {
  const warnings: string[] = [];
  if (!flows.converged) {
    warnings.push(
      "The analysis didn't converge: metrics oscillate between two states at this load. Run a simulation or lower the load.",
    );
  }
  for (const routines of flows.evaluation.unconverged) {
    const nodes = new Set(routines.map((routine) => nameOf(prepared, prepared.model.routines[routine])));
    warnings.push(`Latency didn't converge for the dependency cycle through ${[...nodes].join(", ")}.`);
  }
  for (const { edge, termination } of flows.breakers) {
    const name = (prepared.model.edgeNames ?? prepared.model.edgeIds)[edge] ?? "";
    if (termination === "unsettled") warnings.push(`The analysis didn't converge for the circuit breaker on ${name}.`);
    if (termination === "jump") {
      warnings.push(
        `The circuit breaker on ${name} will flap. Few calls fail at the rate it admits, but nearly all fail at a slightly higher rate.`,
      );
    }
  }
  for (const { node, failedFraction } of flows.ejections ?? []) {
    if (failedFraction >= 0.01)
      warnings.push(
        `Instances of ${nameOf(prepared, { node })} are repeatedly ejected, so metrics are averages over healthy and failing periods.`,
      );
  }
  for (const station of flows.deadlockedStations) {
    // A pool also completes nothing if other callers overload its dependency. That overload has its own risk.
    if (!blocksInCycle(prepared, station)) continue;
    const node = nameOf(prepared, prepared.model.stations[station]);
    warnings.push(`${node} can deadlock above the throughput shown because it blocks on components that call it back.`);
  }
  return warnings;
}

/**
 * Warns about stable stations that would be overloaded if every call used all its attempts. A brief stall can then
 * cause lasting overload (Bronson et al. 2021, HotOS, "Metastable failures in distributed systems").
 */
function metastabilityWarnings(
  prepared: PreparedModel,
  stations: readonly StationResult[],
  load: number,
): readonly string[] {
  const { model } = prepared;
  const worst = computeStormFlows(prepared);
  if (worst === null) return [];
  return stations.flatMap((result, index) => {
    const worstCaseRate = (worst.traffic.arrivals[index] ?? 0) * load;
    if (result.saturated || !isAmplified(prepared, worst, index) || worstCaseRate < result.capacityPerSecond) return [];
    const node = nameOf(prepared, model.stations[index]);
    return [
      `${node} may not recover from a brief stall. Retries can raise its load to ${formatRateOf(worstCaseRate)}, and its capacity is ${formatRateOf(result.capacityPerSecond)}.`,
    ];
  });
}

function nameOf({ model }: PreparedModel, owner: { readonly node: number } | undefined): string {
  return (model.nodeNames ?? model.nodeIds)[owner?.node ?? -1] ?? "";
}
