import * as fc from "fast-check";
import { quantiles } from "#src/core/engine/latency/quantile.ts";
import type { Dispatch } from "#src/core/engine/model/analysis-model.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import { type StationLoad, type StationSolution, solveStation } from "#src/core/engine/queueing/solve-station.ts";
import { sustainedServers } from "#src/core/engine/queueing/universal-scalability.ts";

/** A server pool's settings, without the arrival rate. `rho` is the load as a fraction of total capacity. */
export interface RandomStation {
  readonly station: Omit<StationLoad, "arrivalRatePerSecond">;
  readonly rho: number;
}

const dispatch = fc.constantFrom<Dispatch>(
  "shared-queue",
  "random",
  "round-robin",
  "least-connections",
  "power-of-two",
  "hash",
);

/** Generates server pools with every option, at loads from nearly 0 to twice their capacity. */
export const randomStation: fc.Arbitrary<RandomStation> = fc
  .record({
    serviceTimeMs: fc.constantFrom(0.01, 1, 30, 5000),
    serviceVariability: fc.constantFrom(0, 0.3, 1, 1, 1, 1.5, 3),
    arrivalScv: fc.constantFrom(1, 1, 1, 0.2, 3),
    servers: fc.constantFrom(1, 1, 2, 5, 16, 100),
    queues: fc.constantFrom(1, 1, 2, 4, 10),
    dispatch,
    weighted: fc.boolean(),
    queueLimit: fc.constantFrom(null, null, 0, 1, 7, 200),
    discipline: fc.constantFrom("first-come" as const, "first-come" as const, "processor-sharing" as const),
    /** Time until a queued request gives up, as a multiple of the service time. */
    patience: fc.constantFrom(null, null, 0.1, 2, 50),
    scalability: fc.constantFrom(
      null,
      null,
      { contention: 0.05, coherency: 0 },
      { contention: 0.02, coherency: 0.001 },
      { contention: 0, coherency: 0.2 },
    ),
    rho: fc.oneof(fc.constantFrom(1e-9, 0.01, 0.5, 0.9, 0.99, 1, 1.3), fc.double({ min: 0.001, max: 2, noNaN: true })),
  })
  .map(({ rho, weighted, patience, ...options }) => {
    const { queues, serviceTimeMs } = options;
    const isWeighted = weighted && ["random", "hash", "round-robin"].includes(options.dispatch);
    return {
      rho,
      station: {
        ...options,
        patienceMs: patience === null ? null : patience * serviceTimeMs,
        ...(isWeighted && { shares: Array.from({ length: queues }, (_, k) => k + 1) }),
      },
    };
  });

function loadOf({ station }: RandomStation, rho: number): StationLoad {
  const { servers, queues, serviceTimeMs, scalability = null } = station;
  const capacity = (sustainedServers({ servers, queues, scalability }) * 1000) / serviceTimeMs;
  return { ...station, arrivalRatePerSecond: rho * capacity };
}

/** Relative tolerance for rounding and for mismatches at the boundary between two approximations. */
const SLACK = 1e-6;

/** Returns a message for each invariant that the server pool's solution violates. */
export function findStationViolations(random: RandomStation): readonly string[] {
  const load = loadOf(random, random.rho);
  const solution = solveStation(load);
  return [
    ...checkSoundness(load, solution),
    ...checkTimeScaling(load, solution),
    ...checkMonotonicity(random, solution),
    ...checkIdleLimit(random),
  ];
}

function unless(condition: boolean, message: string): readonly string[] {
  return condition ? [] : [message];
}

function isClose(value: number, expected: number, slack = SLACK): boolean {
  return Math.abs(value - expected) <= slack * Math.abs(expected) + 1e-12;
}

/** Checks value ranges, flow conservation, Little's law, and the means of the distributions. */
function checkSoundness(load: StationLoad, solution: StationSolution): readonly string[] {
  const { arrivalRatePerSecond: arrivals, serviceTimeMs } = load;
  const { completedPerSecond, backlogGrowthPerSecond, rejectedFraction, abandonedFraction } = solution;
  const lost = arrivals * (rejectedFraction + abandonedFraction);
  const probabilities = { ...solution, exactness: 0 };
  return [
    ...["utilization", "waitProbability", "rejectedFraction", "abandonedFraction"].flatMap((name) => {
      const value: unknown = new Map(Object.entries(probabilities)).get(name);
      return unless(typeof value === "number" && value >= 0 && value <= 1, `${name} is ${String(value)}`);
    }),
    ...unless(
      Math.abs(completedPerSecond + lost + backlogGrowthPerSecond - arrivals) <= SLACK * arrivals,
      `flow isn't conserved: ${arrivals} in, ${completedPerSecond} + ${lost} + ${backlogGrowthPerSecond} out`,
    ),
    ...unless(
      solution.serviceStretch >= 1 && solution.serviceStretch < 1e9,
      `service stretch is ${solution.serviceStretch}`,
    ),
    ...unless(
      solution.saturated ||
        isClose(solution.meanQueueLength ?? -1, (solution.acceptedPerSecond * (solution.meanWaitMs ?? -1)) / 1000),
      "Little's law is violated",
    ),
    ...unless(
      load.discipline === "processor-sharing" || load.patienceMs == null || !solution.saturated,
      "saturated despite abandonment",
    ),
    // The rate of queue timeouts equals the queue length divided by the mean timeout.
    ...unless(
      load.patienceMs == null ||
        load.discipline === "processor-sharing" ||
        rejectedFraction + abandonedFraction > 1 - 1e-9 ||
        isClose(arrivals * abandonedFraction, ((solution.meanQueueLength ?? 0) * 1000) / load.patienceMs, 0.02),
      `abandonment rate ${arrivals * abandonedFraction} doesn't match queue length ${solution.meanQueueLength}`,
    ),
    ...checkDistribution(solution.waitDistribution, "waiting", serviceTimeMs, solution.meanWaitMs),
    ...checkDistribution(solution.sojournDistribution, "sojourn", serviceTimeMs, null),
    ...unless(
      solution.sojournDistribution === null || solution.sojournDistribution.meanMs >= serviceTimeMs * (1 - SLACK),
      `mean sojourn time ${solution.sojournDistribution?.meanMs} is below the service time ${serviceTimeMs}`,
    ),
    ...(solution.abandonedWaitDistribution === null
      ? []
      : checkDistribution(solution.abandonedWaitDistribution, "abandoned", serviceTimeMs, null)),
  ];
}

/** @param unitMs time scale. A mean that's negligible by comparison isn't checked. */
function checkDistribution(
  distribution: LatencyDistribution | null,
  name: string,
  unitMs: number,
  meanMs: number | null,
): readonly string[] {
  if (distribution === null) return [];
  const percentiles = quantiles(distribution, [0.5, 0.9, 0.99, 0.999]);
  return [
    ...unless(
      distribution.meanMs >= 0 && distribution.meanMs < Number.POSITIVE_INFINITY,
      `${name}: mean ${distribution.meanMs}`,
    ),
    ...unless(distribution.varianceMs2 >= 0, `${name}: variance ${distribution.varianceMs2}`),
    ...unless(
      percentiles.every((value, k) => value >= (percentiles[k - 1] ?? 0) && value < Number.POSITIVE_INFINITY),
      `${name}: percentiles ${percentiles.join(", ")}`,
    ),
    ...unless(
      meanMs === null || isClose(distribution.meanMs, meanMs, 1e-4) || meanMs < 1e-9 * unitMs,
      `${name}: distribution mean is ${distribution.meanMs}, expected ${meanMs}`,
    ),
  ];
}

/** Checks that results don't depend on the time unit. */
function checkTimeScaling(load: StationLoad, solution: StationSolution): readonly string[] {
  const factor = 1024;
  const scaled = solveStation({
    ...load,
    arrivalRatePerSecond: load.arrivalRatePerSecond / factor,
    serviceTimeMs: load.serviceTimeMs * factor,
    ...(load.patienceMs != null && { patienceMs: load.patienceMs * factor }),
  });
  return [
    ...unless(isClose(scaled.utilization, solution.utilization, 1e-9), "utilization depends on the time unit"),
    ...unless(
      solution.meanWaitMs === null || isClose((scaled.meanWaitMs ?? -1) / factor, solution.meanWaitMs, 1e-9),
      "the mean wait depends on the time unit",
    ),
    ...unless(
      isClose(
        scaled.rejectedFraction + scaled.abandonedFraction,
        solution.rejectedFraction + solution.abandonedFraction,
        1e-9,
      ),
      "the rejection and abandonment rate depends on the time unit",
    ),
  ];
}

/**
 * Checks that more load never lowers utilization, and that adding an instance at the same load never raises the wait.
 */
function checkMonotonicity(random: RandomStation, solution: StationSolution): readonly string[] {
  const heavier = solveStation(loadOf(random, random.rho * 1.05));
  const { station } = random;
  const isPlain = station.serviceVariability === 1 && station.arrivalScv === 1 && station.scalability === null;
  const instances = { ...loadOf(random, random.rho), queues: station.queues + 1 };
  const { shares: _, ...another } = instances;
  const wider = station.dispatch === "round-robin" || "shares" in station ? null : solveStation(another);
  return [
    ...unless(
      heavier.utilization >= solution.utilization * (1 - SLACK) || station.scalability !== null,
      `utilization falls from ${solution.utilization} to ${heavier.utilization}`,
    ),
    ...unless(
      wider === null ||
        !isPlain ||
        station.queueLimit !== null ||
        solution.meanWaitMs === null ||
        (wider.meanWaitMs ?? Number.POSITIVE_INFINITY) <= solution.meanWaitMs * 1.02 + 1e-9 * station.serviceTimeMs,
      `adding an instance raises the wait from ${solution.meanWaitMs} to ${wider?.meanWaitMs}`,
    ),
  ];
}

/** Checks that a nearly idle resource has no queueing, rejections, or slowdown. */
function checkIdleLimit(random: RandomStation): readonly string[] {
  const { station } = random;
  const idle = solveStation(loadOf(random, 1e-8));
  const stretch = idle.serviceStretch;
  return [
    ...unless(
      (idle.meanWaitMs ?? 1) <= 1e-6 * station.serviceTimeMs,
      `idle station has a mean wait of ${idle.meanWaitMs}`,
    ),
    ...unless(
      station.queueLimit === 0 || idle.rejectedFraction + idle.abandonedFraction < 1e-6,
      "idle station rejects or abandons requests",
    ),
    ...unless(Math.abs(stretch - 1) < 1e-6, `idle station has a service stretch of ${stretch}`),
    ...unless(
      isClose(idle.sojournDistribution?.meanMs ?? 0, station.serviceTimeMs, 1e-5),
      `idle station has a mean sojourn time of ${idle.sojournDistribution?.meanMs}`,
    ),
  ];
}
