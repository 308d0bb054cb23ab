import { usesStation } from "#src/core/engine/flow/program-walk.ts";
import type { Traffic } from "#src/core/engine/flow/traffic-equations.ts";
import type { AnalysisModel, Program } from "#src/core/engine/model/analysis-model.ts";
import { sum, sumBy } from "#src/core/util/collections.ts";
import { programSum } from "../program-sum.ts";
import { unthrottledMs } from "../throttled-station.ts";
import { bodiesOf, type PoolContext } from "./worker-pools.ts";

/** Averages `measure` over the steps that run while a pool's server is blocked, weighted by arrival rate. */
export function meanOverBodies(
  context: PoolContext,
  pool: number,
  traffic: Traffic,
  measure: (body: Program) => number,
): number {
  const rates = context.stations[pool]?.holds.map(({ step }) => traffic.arrivalsByStep.get(step) ?? 0) ?? [1];
  return sumBy(bodiesOf(context, pool), (body, index) => (rates[index] ?? 0) * measure(body)) / sum(rates) || 0;
}

/**
 * Returns a function that estimates a request handler's mean time, given each resource's queueing delay. For parallel
 * branches, the cube root of the sum of their cubed means approximates the slowest one's mean.
 */
export function meanTimeEstimator(
  model: AnalysisModel,
  waitMs: (station: number) => number,
): (program: Program) => number {
  const join = (branches: readonly number[]): number => Math.cbrt(sumBy(branches, (ms) => ms ** 3));
  const step = (program: Program): number => {
    if (!usesStation(program)) return program.op === "delay" ? program.time.meanMs : 0;
    const station = model.stations[program.station];
    const isServed = program.op === "work" && station?.isPacer !== true;
    return (isServed ? unthrottledMs(program.demand, station?.cpuQuota) : 0) + waitMs(program.station);
  };
  return programSum(model, { step, networkMs: 1, join, isWorstCase: false });
}
