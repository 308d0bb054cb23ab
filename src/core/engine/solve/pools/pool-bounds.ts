import { callsOf, childSteps, usesStation } from "#src/core/engine/flow/program-walk.ts";
import type { AnalysisModel, Program } from "#src/core/engine/model/analysis-model.ts";
import { serverCountOf } from "#src/core/engine/model/model-queries.ts";
import { sum } from "#src/core/util/collections.ts";

/**
 * Returns each station's maximum concurrency: the size of the smallest upstream pool on each path, summed over paths.
 * Infinite if any path has no pool.
 */
export function computePoolBounds(model: AnalysisModel, journeys: readonly number[]): readonly number[] {
  const pools: Map<number, number>[] = model.stations.map(() => new Map());
  const entered = new Set<string>();
  const pending = journeys.flatMap((journey) => {
    const routine = model.journeys[journey]?.routine;
    return routine === undefined ? [] : [{ routine, pool: -1 }];
  });
  const sizeOf = (pool: number): number => {
    const station = model.stations[pool];
    return station === undefined ? Number.POSITIVE_INFINITY : serverCountOf(station);
  };
  const walk = (program: Program, pool: number): void => {
    if (usesStation(program)) pools[program.station]?.set(pool, sizeOf(pool));
    const limitingPool = program.op === "hold" && sizeOf(program.station) < sizeOf(pool) ? program.station : pool;
    for (const { call, isSync } of callsOf(program)) {
      const routine = model.calls[call]?.routine;
      if (isSync && routine !== undefined) pending.push({ routine, pool: limitingPool });
    }
    for (const step of childSteps(program)) walk(step, limitingPool);
  };
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const key = `${next.routine}|${next.pool}`;
    const program = model.routines[next.routine]?.program;
    if (entered.has(key) || program === undefined) continue;
    entered.add(key);
    walk(program, next.pool);
  }
  return pools.map((sizes) => sum([...sizes.values()])).map((sum) => sum || Number.POSITIVE_INFINITY);
}
