import { sameJson } from "#src/core/util/same-json.ts";
import { hashWith, SolverCache } from "../latency/solver-cache.ts";
import { solveBatchStation } from "../messaging/batch-station.ts";
import type { Batching } from "../model/analysis-model.ts";
import { type StationLoad, type StationSolution, solveStation } from "../queueing/solve-station.ts";

/** All inputs that determine a station's solution. */
interface StationInputs {
  readonly load: StationLoad;
  readonly batch: Batching | undefined;
}

const cache = new SolverCache<{ readonly inputs: StationInputs; readonly solution: StationSolution }>(1024);

/**
 * Solves a station with memoization. An unchanged load returns the same distribution objects, which preserves their
 * cached results.
 */
export function solveStationCached(inputs: StationInputs): StationSolution {
  const { arrivalRatePerSecond, serviceTimeMs, serviceVariability, arrivalScv = 1, servers, queues } = inputs.load;
  let hash = [arrivalRatePerSecond, serviceTimeMs, serviceVariability, arrivalScv, servers, queues].reduce(hashWith, 0);
  let entry = cache.get(hash);
  while (entry !== undefined && !sameJson(entry.inputs, inputs)) entry = cache.get(++hash);
  entry ??= { inputs, solution: solveUncached(inputs) };
  cache.set(hash, entry);
  return entry.solution;
}

function solveUncached({ load, batch }: StationInputs): StationSolution {
  return batch === undefined ? solveStation(load) : solveBatchStation(load, batch);
}
