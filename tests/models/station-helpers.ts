import { type StationLoad, type StationSolution, solveStation } from "#src/core/engine/queueing/solve-station.ts";

/** Solves a server pool with a mean service time of 1 s, so that seconds match the units of the reference tables. */
export function solveUnitStation(load: Partial<StationLoad>): StationSolution {
  return solveStation({
    arrivalRatePerSecond: 0.5,
    serviceTimeMs: 1000,
    serviceVariability: 1,
    servers: 1,
    queues: 1,
    dispatch: "shared-queue",
    queueLimit: null,
    ...load,
  });
}

/** Returns the mean wait as a multiple of the service time. Throws on overload, so that a test can't pass on null. */
export function meanWaitOf(solution: StationSolution): number {
  if (solution.meanWaitMs === null) throw new Error("The station has no steady state");
  return solution.meanWaitMs / 1000;
}

/** Returns |value / expected − 1|. */
export function relativeError(value: number, expected: number): number {
  return Math.abs(value / expected - 1);
}
