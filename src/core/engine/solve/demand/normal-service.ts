import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { minOf, sumBy } from "#src/core/util/collections.ts";
import { once } from "#src/core/util/once.ts";
import { required } from "#src/core/util/required.ts";
import { Evaluation } from "../evaluation.ts";
import { collectDependencies, effectiveServers } from "../limits/saturation-loads.ts";
import { outermostPools } from "../pools/worker-pools.ts";
import type { PreparedModel, WorkStep } from "../prepared-model.ts";
import { stageBudget } from "../solver-budget.ts";
import type { StationState } from "../station-types.ts";
import type { Flows } from "../uncongested-flows.ts";

export interface NormalService {
  readonly meanServiceMs: number;
  /** For a blocking station: the servers that ran at this service time, which an autoscaler can't go below. */
  readonly servers?: number;
}

/**
 * Returns how long a request occupies each station. A blocking server also waits for its dependencies. That time grows
 * with load until the first of them reaches the utilization target, and stays there.
 */
export function normalServices(prepared: PreparedModel, flows: Flows): readonly NormalService[] {
  const { model, steps, closedWaits } = prepared;
  const services = model.stations.map((_, index): NormalService => ({ meanServiceMs: workMs(prepared, flows, index) }));
  const blockingSteps = steps.flatMap((step, index) => (step.blockingStations.length > 0 ? index : []));
  if (blockingSteps.length === 0) return services;

  const budget = stageBudget(prepared);
  const evaluate = (roots: readonly number[], fraction: number) =>
    budget.run(() => evaluateSteps(prepared, flows, roots, fraction));
  const atFullDemand = once(() => evaluate(blockingSteps, 1));
  const unloaded = once(() =>
    evaluateSteps({ ...prepared, usesMoments: true, closedWaits: new Map() }, flows, blockingSteps, 0),
  );
  const fractionAtTarget = (station: number): number => {
    if (closedWaits.has(station)) return 1;
    const busy = ((flows.traffic.arrivals[station] ?? 0) * (services[station]?.meanServiceMs ?? 0)) / 1000;
    return (utilizationTarget * effectiveServers(required(model.stations[station], "station"))) / busy;
  };

  /** By step: the fraction of demand that keeps its stations, and all that they wait for, within the target. */
  const normalFractions: number[] = [];
  for (const [index, step] of steps.entries()) {
    const ofCallees = minOf(step.dependencies, (callee) => normalFractions[callee] ?? 1, 1);
    const fraction = minOf(step.nonBlockingStations, fractionAtTarget, ofCallees);
    const states = once(() => (fraction === 1 ? atFullDemand() : evaluate([index], fraction)));
    for (const station of step.blockingStations) {
      // Servers that wait for each other can deadlock at any load.
      const state = ifFinite(states()?.[station]) ?? ifFinite(unloaded()[station]);
      if (state !== undefined) services[station] = state;
    }
    normalFractions.push(minOf(step.blockingStations, fractionAtTarget, fraction));
  }
  return services;
}

function ifFinite(state: StationState | undefined): StationState | undefined {
  return Number.isFinite(state?.meanServiceMs) ? state : undefined;
}

/** Returns a station's mean time per request, without calls. If it's idle, all request types count equally. */
function workMs({ model, stations }: PreparedModel, { traffic }: Flows, station: number): number {
  const { works, uniformDemand } = required(stations[station], "station");
  if (uniformDemand !== null) return uniformDemand.meanMs;
  const isIdle = traffic.arrivals[station] === 0;
  const weightOf = (step: WorkStep): number => (isIdle ? 1 : (traffic.arrivalsByStep.get(step) ?? 0));
  const total = sumBy(works, weightOf);
  if (total === 0) return model.stations[station]?.nominalServiceMs ?? 0;
  return sumBy(works, (step) => weightOf(step) * step.demand.meanMs) / total;
}

function evaluateSteps(
  prepared: PreparedModel,
  { traffic, conditions }: Flows,
  roots: readonly number[],
  fraction: number,
): readonly StationState[] {
  const { steps, blockingStations, nonBlockingStations } = collectDependencies(prepared, roots);
  const pools = outermostPools(prepared.workerPools.filter(({ station }) => blockingStations.has(station)));
  return new Evaluation(prepared, traffic, conditions, fraction, nonBlockingStations, pools).run(steps).stations;
}
