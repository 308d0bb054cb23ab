import { bisect } from "#src/core/util/numbers.ts";
import { approximation, exact, fittedPoisson, poisson, type StationAccuracy } from "../model/accuracy.ts";
import type { ConnectionLimit } from "../model/upstream.ts";
import { withReplacement } from "./balancing/draws-with-replacement.ts";
import { groupQueuesByLoad, type QueueLoadGroup } from "./balancing/group-queues-by-load.ts";
import {
  type BalancedQueues,
  solveJoinShortestQueue,
  solvePowerOfTwoChoices,
} from "./balancing/load-balanced-queues.ts";
import { blendQueues } from "./connection-limit.ts";
import { meanWaitMMc } from "./erlang-formulas.ts";
import { processorSharingDistributions } from "./processor-sharing-distributions.ts";
import { fitQueueDistributions, type QueueDistributions, queueDistributions } from "./queue-distributions.ts";
import { type QueueSolution, type QueueSpec, solveQueue } from "./solve-queue.ts";
import type { StationLoad } from "./solve-station.ts";
import { sustainedServers, usableServers } from "./universal-scalability.ts";

/** A group of identically loaded queues that share one solution. */
export interface SolvedQueues {
  readonly ratePerSecond: number;
  readonly servers: number;
  /** Total capacity with all servers busy, as the equivalent number of servers without contention. */
  readonly sustained: number;
  /** Null if the queues are unstable. */
  readonly solution: QueueSolution | null;
  readonly distributions: () => QueueDistributions;
}

/**
 * Solves a station's queues, grouping identical ones.
 * @param load must have an offered load above 0
 */
export function solveStationQueues(load: StationLoad): readonly SolvedQueues[] {
  if (load.connectionLimit !== undefined) return solveWithLimit(load, load.connectionLimit);
  const { arrivalRatePerSecond, serviceTimeMs, servers, queues, dispatch } = load;
  const arrivalScv = load.arrivalScv ?? 1;
  const offeredLoad = (arrivalRatePerSecond * serviceTimeMs) / 1000;
  const common = {
    variability: load.serviceVariability,
    queueLimit: load.queueLimit,
    patience: load.patienceMs == null ? null : load.patienceMs / serviceTimeMs,
    scalability: load.scalability ?? null,
  };
  const solved = (spec: QueueSpec, ratePerSecond: number, count: number): SolvedQueues =>
    load.discipline === "processor-sharing"
      ? solveProcessorSharing(spec, ratePerSecond, count, serviceTimeMs)
      : solveFcfs(spec, ratePerSecond, count, serviceTimeMs);
  switch (queues === 1 ? "shared-queue" : dispatch) {
    case "shared-queue": {
      const spec = { servers: servers * queues, instances: queues, offeredLoad, arrivalScv, ...common };
      return [solved(spec, arrivalRatePerSecond, 1)];
    }
    case "random":
    case "hash": {
      return groupQueuesByLoad(load.shares ?? [], queues).map(({ fraction, count }: QueueLoadGroup) => {
        const spec = {
          ...common,
          servers,
          offeredLoad: offeredLoad * fraction,
          // Interarrival variability after a random split (Whitt 1983, section 4.4). Poisson arrivals stay Poisson.
          arrivalScv: arrivalScv === 1 ? 1 : fraction * arrivalScv + 1 - fraction,
        };
        return solved(spec, arrivalRatePerSecond * fraction * count, count);
      });
    }
    case "round-robin": {
      return groupQueuesByLoad(load.shares ?? [], queues).map(({ fraction, count }: QueueLoadGroup) => {
        const spec = {
          ...common,
          ...roundRobinArrivals(fraction, arrivalScv),
          servers,
          offeredLoad: offeredLoad * fraction,
        };
        return solved(spec, arrivalRatePerSecond * fraction * count, count);
      });
    }
    case "least-connections":
    case "power-of-two": {
      const solveTwoChoices = load.drawsWithReplacement === true ? solveTwoDraws : solvePowerOfTwoChoices;
      const solve = dispatch === "least-connections" ? solveJoinShortestQueue : solveTwoChoices;
      const balanced: BalancedQueues = { ...common, queues, servers, offeredLoad, arrivalScv };
      if (load.discipline !== "processor-sharing") return [fromBalancedSolution(solve(balanced), load)];
      const solution = solve({ ...balanced, variability: 1, patience: null });
      const spec = { ...common, servers, offeredLoad: offeredLoad / queues, arrivalScv: Number.NaN };
      return [toProcessorSharing(solution, spec, arrivalRatePerSecond, queues, serviceTimeMs)];
    }
  }
}

function solveTwoDraws(balanced: BalancedQueues): QueueSolution | null {
  const distinct = solvePowerOfTwoChoices(balanced);
  return distinct === null ? null : withReplacement(balanced, distinct);
}

/** Solves a station behind a proxy that limits the requests per instance and queues the rest. */
function solveWithLimit(load: StationLoad, limit: ConnectionLimit): readonly SolvedQueues[] {
  const unlimited = { ...load, servers: usableServers(load), connectionLimit: undefined };
  const pooled = solveStationQueues({ ...unlimited, dispatch: "shared-queue", queueLimit: limit.queueLimit });
  const shared = pooled[0]?.solution ?? null;
  if (limit.ratio <= 1 || load.queues === 1 || shared === null) return pooled;
  const groups = solveStationQueues(unlimited);
  const separate = groups.reduce((most, group) => (group.ratePerSecond > most.ratePerSecond ? group : most)).solution;
  if (separate === null || groups.some(({ solution }) => solution === null)) return pooled;
  const { sharedFraction, solution } = blendQueues(load, limit, separate, shared);
  if (sharedFraction < 1e-3 && limit.queueLimit === null) return groups;
  const isPlain = load.discipline !== "processor-sharing" && load.patienceMs == null && load.scalability == null;
  return isPlain ? [fromBalancedSolution(solution, load)] : sharedFraction > 0.5 ? pooled : groups;
}

function solveFcfs(spec: QueueSpec, ratePerSecond: number, count: number, serviceTimeMs: number): SolvedQueues {
  const idle = spec.offeredLoad === 0;
  const solution = idle ? IDLE : solveQueue(spec);
  return {
    ratePerSecond,
    ...serversOf(spec, count),
    solution,
    distributions: () => queueDistributions(spec, solution ?? IDLE, serviceTimeMs),
  };
}

function serversOf(spec: Pick<QueueSpec, "servers" | "scalability" | "instances">, count: number) {
  const { servers, scalability = null, instances = 1 } = spec;
  return {
    servers: servers * count,
    sustained: sustainedServers({ servers: servers / instances, queues: instances * count, scalability }),
  };
}

function fromBalancedSolution(solution: QueueSolution | null, load: StationLoad): SolvedQueues {
  return {
    ratePerSecond: load.arrivalRatePerSecond,
    ...serversOf({ servers: load.servers, scalability: load.scalability ?? null }, load.queues),
    solution,
    distributions: () => balancedDistributions(solution ?? IDLE, load.serviceVariability, load.serviceTimeMs),
  };
}

function balancedDistributions(
  solution: QueueSolution,
  variability: number,
  serviceTimeMs: number,
): QueueDistributions {
  if (solution.abandonment !== undefined) {
    const spec = { servers: 1, offeredLoad: 1, arrivalScv: 1, variability, queueLimit: null };
    return queueDistributions(spec, solution, serviceTimeMs);
  }
  const { waitProbability, conditionalMeanWait, conditionalScv, serviceStretch = 1 } = solution;
  const conditionalMeanMs = conditionalMeanWait * serviceTimeMs;
  // Round values near 1 to exactly 1 so that the closed form for an exponential delay applies.
  const scv = Math.abs(conditionalScv - 1) < 1e-12 ? 1 : conditionalScv;
  return fitQueueDistributions(
    { waitProbability, conditionalMeanMs, conditionalScv: scv },
    variability,
    serviceTimeMs * serviceStretch,
  );
}

/**
 * Sharing servers among all requests gives the same request count as a FIFO queue with exponential service, for any
 * service distribution (Kelly 1979).
 */
function solveProcessorSharing(
  spec: QueueSpec,
  ratePerSecond: number,
  count: number,
  serviceTimeMs: number,
): SolvedQueues {
  const solution = spec.offeredLoad === 0 ? IDLE : solveQueue({ ...spec, variability: 1, patience: null });
  return toProcessorSharing(solution, spec, ratePerSecond, count, serviceTimeMs);
}

function toProcessorSharing(
  solution: QueueSolution | null,
  spec: QueueSpec,
  ratePerSecond: number,
  count: number,
  serviceTimeMs: number,
): SolvedQueues {
  const { servers, queueLimit, variability } = spec;
  const counts = { ratePerSecond, ...serversOf(spec, count) };
  if (solution === null || solution === IDLE)
    return { ...counts, solution, distributions: () => queueDistributions(spec, IDLE, serviceTimeMs) };
  const { waitProbability, conditionalMeanWait, serviceStretch = 1, rejectedFraction } = solution;
  const added = waitProbability * conditionalMeanWait + serviceStretch - 1;
  // Contention slows every request, not only those that find all servers busy.
  const isStretched = solution.serviceStretch !== undefined || waitProbability === 0;
  const delayed = isStretched ? Math.max(waitProbability, Math.min(1, added)) : waitProbability;
  const isPoisson = spec.arrivalScv === 1;
  const isExact = isPoisson && variability === 1 && (spec.instances ?? 1) === 1;
  const shared = { servers, scalability: spec.scalability ?? null, instances: spec.instances ?? 1 };
  const queue = isPoisson
    ? { ...shared, offeredLoad: spec.offeredLoad, queueLimit }
    : { ...shared, offeredLoad: loadWithWait(servers, added), queueLimit: null };
  return {
    ...counts,
    solution: {
      rejectedFraction,
      waitProbability: delayed,
      conditionalMeanWait: delayed === 0 ? 0 : added / delayed,
      conditionalScv: 1,
      exactness: sharingExactness(isPoisson, isExact, queueLimit),
    },
    distributions: () => {
      const slowed = { ...queue, slowdown: 1 + added, busyProbability: waitProbability, variability };
      const distributions = processorSharingDistributions(slowed, serviceTimeMs);
      return {
        waiting: distributions.added,
        served: distributions.added,
        abandoned: null,
        sojourn: distributions.sojourn,
      };
    },
  };
}

/** Returns the load, in busy servers, at which an M/M/c pool has this mean queueing delay (in service times). */
function loadWithWait(servers: number, meanWait: number): number {
  return bisect(0, servers, 50, (middle) => meanWaitMMc(servers, middle) <= meanWait).low;
}

function sharingExactness(isPoisson: boolean, isExact: boolean, queueLimit: number | null): StationAccuracy {
  const notation = queueLimit === null ? "c" : "c/K";
  if (isExact) {
    return poisson(exact(`M/M/${notation} processor sharing`, "Coffman, Muntz, and Trotter 1970; mean: Kelly 1979"));
  }
  const accuracy = approximation(
    `${isPoisson ? "M" : "GI"}/G/${notation} processor sharing`,
    isPoisson
      ? "exact mean: Kelly 1979; distribution fitted to the variance of Yashkov 1983"
      : "mean from exponential service; distribution fitted to the variance of Yashkov 1983",
    isPoisson ? 5 : 8,
  );
  return isPoisson ? fittedPoisson(accuracy) : accuracy;
}

export const NO_QUEUEING = exact("no queueing", "no load");

const IDLE: QueueSolution = {
  rejectedFraction: 0,
  waitProbability: 0,
  conditionalMeanWait: 0,
  conditionalScv: 1,
  exactness: NO_QUEUEING,
};

/**
 * Interarrival statistics of a queue that receives a fraction of the traffic by round robin.
 *
 * A fraction of 1/N gives it every N-th request, so Poisson traffic has exactly Erlang-N interarrival times. Smooth
 * weighted round robin gives gaps of ⌊m⌋ or ⌊m⌋ + 1 requests, where m = 1/loadFraction. Assuming independent gaps, the
 * squared coefficient of variation is (c²m + f(1 − f))/m², where f = m − ⌊m⌋.
 * @param loadFraction above 0 and at most 1
 * @param arrivalScv squared coefficient of variation c² of the interarrival time before the split
 */
function roundRobinArrivals(
  loadFraction: number,
  arrivalScv: number,
): { readonly arrivalScv: number; readonly arrivalPhases: number | null } {
  const mean = 1 / loadFraction;
  const whole = Math.round(mean);
  if (Math.abs(mean - whole) < 1e-9 * mean) {
    return { arrivalScv: arrivalScv / whole, arrivalPhases: arrivalScv === 1 ? whole : null };
  }
  const fraction = mean - Math.floor(mean);
  return { arrivalScv: (arrivalScv * mean + fraction * (1 - fraction)) / (mean * mean), arrivalPhases: null };
}
