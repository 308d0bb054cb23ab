import { sumBy } from "#src/core/util/collections.ts";
import { once } from "#src/core/util/once.ts";
import { constantDistribution } from "../latency/basic-distributions.ts";
import { lazyDistribution } from "../latency/distribution-cache.ts";
import { mixture } from "../latency/mixture.ts";
import { serviceTimeDistribution } from "../latency/service-time-distribution.ts";
import { exact, type StationAccuracy } from "../model/accuracy.ts";
import type { Dispatch, Scalability, Station } from "../model/analysis-model.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { serverCountOf } from "../model/model-queries.ts";
import type { ConnectionLimit } from "../model/upstream.ts";
import type { QueueDistributions } from "./queue-distributions.ts";
import { NO_QUEUEING, type SolvedQueues, solveStationQueues } from "./solve-station-queues.ts";

export interface StationLoad {
  /** Total arrival rate across all queues, including rejected requests. 0 or more. */
  readonly arrivalRatePerSecond: number;
  /** Mean time that a visit occupies a server. 0 or more, where 0 means infinitely fast. */
  readonly serviceTimeMs: number;
  /**
   * Coefficient of variation of the service time: constant at 0, gamma below 1, exponential at 1, and balanced
   * hyperexponential above 1.
   */
  readonly serviceVariability: number;
  /** Squared coefficient of variation of the interarrival time, 0 or more. Defaults to 1 (Poisson). */
  readonly arrivalScv?: number;
  /** Servers per queue, an integer of 1 or more. With `shared-queue`, one queue has `servers` × `queues` servers. */
  readonly servers: number;
  /** Number of identical queues, an integer of 1 or more. */
  readonly queues: number;
  /**
   * Load balancing policy. `shared-queue` has one queue for all servers. The other policies pick a queue on arrival:
   * `random` and `hash` by weight, `round-robin` in rotation, `least-connections` by fewest requests (ties broken
   * randomly), and `power-of-two` by the shorter of two distinct random queues.
   */
  readonly dispatch: Dispatch;
  /** Relative load of each queue, for `hash` and `random`. Defaults to an even split. */
  readonly shares?: readonly number[] | undefined;
  /** Max length of each queue (or of the shared queue), or null if unbounded. Requests beyond it are rejected. */
  readonly queueLimit: number | null;
  /** `first-come` (the default) queues requests. `processor-sharing` runs them all, at full speed up to `servers`. */
  readonly discipline?: Station["discipline"];
  /**
   * Mean of the exponential time until a queued request abandons, above 0. Null (the default) disables abandonment.
   * Ignored for processor sharing, which has no queue.
   */
  readonly patienceMs?: number | null;
  /** Contention between the servers of one queue. Null (the default) means no contention. */
  readonly scalability?: Scalability | null;
  readonly connectionLimit?: ConnectionLimit | undefined;
  /** The two queues that `power-of-two` compares can be the same one. */
  readonly drawsWithReplacement?: true | undefined;
}

/**
 * A station's steady state. `meanWaitMs`, `meanQueueLength`, and `waitDistribution` cover accepted requests, including
 * those that abandon the queue. All three are null if the station is saturated.
 */
export interface StationSolution {
  /** Offered load over total capacity: λS/(servers · queues) without contention. Can exceed 1. */
  readonly offeredUtilization: number;
  /** Fraction of servers that are busy, after rejections. */
  readonly utilization: number;
  /** Whether any unbounded queue's load is at or above its capacity. */
  readonly saturated: boolean;
  /** If only some queues are saturated, such as a hot shard, this is the steady state of the others. */
  readonly otherQueues?: StationSolution | undefined;
  /** Probability that an accepted request waits. 1 if the station is saturated. */
  readonly waitProbability: number;
  readonly rejectedFraction: number;
  readonly abandonedFraction: number;
  readonly acceptedPerSecond: number;
  readonly completedPerSecond: number;
  /** Accepted rate minus completed rate. 0 in steady state. */
  readonly backlogGrowthPerSecond: number;
  readonly meanWaitMs: number | null;
  /** Mean queue length summed over all queues: the accepted rate times the mean delay (Little 1961). */
  readonly meanQueueLength: number | null;
  readonly waitDistribution: LatencyDistribution | null;
  /** Queueing delay plus service time of requests that are served. */
  readonly sojournDistribution: LatencyDistribution | null;
  /** Queueing delay of requests that are served. Under processor sharing, it's the extra latency from sharing. */
  readonly servedWaitDistribution: LatencyDistribution | null;
  /** Queueing delay of requests that abandon the queue, or null if none do. */
  readonly abandonedWaitDistribution: LatencyDistribution | null;
  /** Factor by which server contention increases `serviceTimeMs`. */
  readonly serviceStretch: number;
  /** True for processor sharing, under which delay is proportional to request size. */
  readonly isProcessorSharing: boolean;
  readonly exactness: StationAccuracy;
}

/**
 * Solves a station's steady-state throughput, rejection rate, and latency distributions with the best available
 * textbook model, which `exactness` names. This pure function is defined for every valid load.
 *
 * Utilization and rejection rate never decrease with load, and neither does the mean delay for a variability up to 6.
 * Throws a RangeError if an input is outside the ranges in `StationLoad`.
 */
export function solveStation(load: StationLoad): StationSolution {
  validateLoad(load);
  const normalized = load.serviceVariability < MIN_VARIABILITY ? { ...load, serviceVariability: 0 } : load;
  const offered = (load.arrivalRatePerSecond * load.serviceTimeMs) / (1000 * load.servers * load.queues);
  if (offered <= NO_LOAD) return idleStation(normalized, offered);
  return summarize(normalized, solveStationQueues(normalized));
}

/** At or below this utilization, squared probabilities underflow and no request waits. */
const NO_LOAD = 1e-60;
/** Service times with less variability count as constant, because their gamma CDF is effectively a step. */
const MIN_VARIABILITY = 1e-3;

function validateLoad(load: StationLoad): void {
  const { arrivalRatePerSecond, serviceTimeMs, serviceVariability, arrivalScv = 1, servers, queues, queueLimit } = load;
  for (const amount of [arrivalRatePerSecond, serviceTimeMs, serviceVariability, arrivalScv]) {
    if (!(amount >= 0 && amount < Number.POSITIVE_INFINITY))
      throw new RangeError(`solveStation: ${amount} is out of range`);
  }
  for (const count of [servers, queues]) {
    if (!(Number.isSafeInteger(count) && count >= 1)) throw new RangeError(`solveStation: ${count} is not a count`);
  }
  if (queueLimit !== null && !(Number.isSafeInteger(queueLimit) && queueLimit >= 0)) {
    throw new RangeError(`solveStation: ${queueLimit} is not a valid queue limit`);
  }
  const { patienceMs = null, scalability = null } = load;
  if (patienceMs !== null && !(patienceMs > 0 && patienceMs < Number.POSITIVE_INFINITY)) {
    throw new RangeError(`solveStation: ${patienceMs} ms is not a valid patience`);
  }
  if (
    scalability !== null &&
    !(scalability.contention >= 0 && scalability.contention <= 1 && scalability.coherency >= 0)
  ) {
    throw new RangeError("solveStation: contention must be from 0 to 1, and coherency must be 0 or more");
  }
  if (load.shares !== undefined && load.shares.length !== queues) {
    throw new RangeError(`solveStation: ${load.shares.length} weights for ${queues} queues`);
  }
}

function idleStation(
  { arrivalRatePerSecond, serviceTimeMs, serviceVariability }: StationLoad,
  utilization: number,
): StationSolution {
  return {
    offeredUtilization: utilization,
    utilization,
    saturated: false,
    waitProbability: 0,
    rejectedFraction: 0,
    abandonedFraction: 0,
    acceptedPerSecond: arrivalRatePerSecond,
    completedPerSecond: arrivalRatePerSecond,
    backlogGrowthPerSecond: 0,
    meanWaitMs: 0,
    meanQueueLength: 0,
    waitDistribution: constantDistribution(0),
    sojournDistribution: serviceTimeDistribution(serviceTimeMs, serviceVariability),
    servedWaitDistribution: constantDistribution(0),
    abandonedWaitDistribution: null,
    serviceStretch: 1,
    isProcessorSharing: false,
    exactness: NO_QUEUEING,
  };
}

function summarize(load: StationLoad, groups: readonly SolvedQueues[]): StationSolution {
  const { arrivalRatePerSecond, serviceTimeMs } = load;
  const totalServers = serverCountOf(load);
  const serviceSeconds = serviceTimeMs / 1000;
  let [accepted, completed, delayed, waitedMs, sustained] = [0, 0, 0, 0, 0];
  let [rejected, abandoned, busy, served] = [0, 0, 0, 0];
  for (const group of groups) {
    const { ratePerSecond, servers, solution } = group;
    sustained += group.sustained;
    if (solution === null) {
      accepted += ratePerSecond;
      delayed += ratePerSecond;
      completed += Math.min(ratePerSecond, group.sustained / serviceSeconds);
      busy += servers;
      continue;
    }
    const { rejectedFraction, abandonment, serviceStretch = 1 } = solution;
    const abandonedFraction = abandonment?.abandonedFraction ?? 0;
    const acceptedRate = ratePerSecond * (1 - rejectedFraction);
    const completedRate = ratePerSecond * Math.max(0, 1 - rejectedFraction - abandonedFraction);
    accepted += acceptedRate;
    completed += completedRate;
    rejected += ratePerSecond * rejectedFraction;
    abandoned += ratePerSecond * abandonedFraction;
    delayed += acceptedRate * solution.waitProbability;
    waitedMs += acceptedRate * solution.waitProbability * solution.conditionalMeanWait * serviceTimeMs;
    busy += Math.min(servers, completedRate * serviceSeconds * serviceStretch);
    served += completedRate * serviceSeconds;
  }
  const saturated = groups.some(({ solution }) => solution === null);
  const meanWaitMs = saturated ? null : accepted === 0 ? 0 : waitedMs / accepted;
  const distributions = saturated ? null : lazyDistributions(groups, accepted);
  return {
    offeredUtilization: (arrivalRatePerSecond * serviceSeconds) / sustained,
    utilization: Math.min(1, busy / totalServers),
    saturated,
    otherQueues: saturated ? summarizeUnsaturated(load, groups) : undefined,
    waitProbability: accepted === 0 ? 0 : Math.min(1, delayed / accepted),
    rejectedFraction: Math.min(1, rejected / arrivalRatePerSecond),
    abandonedFraction: Math.min(1, abandoned / arrivalRatePerSecond),
    acceptedPerSecond: accepted,
    completedPerSecond: completed,
    backlogGrowthPerSecond: saturated ? Math.max(0, accepted - completed) : 0,
    meanWaitMs,
    meanQueueLength: meanWaitMs === null ? null : (accepted * meanWaitMs) / 1000,
    waitDistribution: distributions?.waiting ?? null,
    sojournDistribution: distributions?.sojourn ?? null,
    servedWaitDistribution: distributions?.served ?? null,
    abandonedWaitDistribution: distributions?.abandoned ?? null,
    serviceStretch: saturated || served === 0 || load.scalability == null ? 1 : Math.max(1, busy / served),
    isProcessorSharing: load.discipline === "processor-sharing",
    exactness: lowestAccuracy(groups),
  };
}

function summarizeUnsaturated(load: StationLoad, groups: readonly SolvedQueues[]): StationSolution | undefined {
  const others = groups.filter(({ solution }) => solution !== null);
  const arrivalRatePerSecond = sumBy(others, ({ ratePerSecond }) => ratePerSecond);
  return arrivalRatePerSecond > 0 ? summarize({ ...load, arrivalRatePerSecond }, others) : undefined;
}

/**
 * Builds distributions lazily, because the solver rarely reads them while iterating. If requests can abandon the queue,
 * they're built immediately to determine whether `abandoned` is null.
 */
function lazyDistributions(groups: readonly SolvedQueues[], accepted: number): QueueDistributions {
  if (groups.some(({ solution }) => solution?.abandonment !== undefined)) return mixDistributions(groups, accepted);
  const distributions = once(() => mixDistributions(groups, accepted));
  const waiting = lazyDistribution(() => distributions().waiting);
  const served = groups.length === 1 ? waiting : lazyDistribution(() => distributions().served);
  return { waiting, served, abandoned: null, sojourn: lazyDistribution(() => distributions().sojourn) };
}

/** Mixes the queue groups' distributions, weighted by their accepted, served, or abandoned rates. */
function mixDistributions(groups: readonly SolvedQueues[], accepted: number): QueueDistributions {
  const [only] = groups;
  if (groups.length === 1 && only !== undefined) return only.distributions();
  const members = groups
    .map((group) => ({ ...ratesOf(group), part: group }))
    .filter((member) => member.accepted > 0)
    .map((member) => ({ ...member, laws: member.part.distributions() }));
  const all = members.reduce((sum, member) => sum + member.served, 0);
  const abandoning = members.filter(({ laws: distributions }) => distributions.abandoned !== null);
  const abandonedRate = abandoning.reduce((sum, member) => sum + member.abandoned, 0);
  const served = members.map((member) => ({ probability: member.served / all, laws: member.laws }));
  return {
    waiting: mixture(
      members.map((member) => ({ probability: member.accepted / accepted, distribution: member.laws.waiting })),
    ),
    served: mixture(
      served.map(({ probability, laws: distributions }) => ({ probability, distribution: distributions.served })),
    ),
    abandoned:
      abandonedRate > 0
        ? mixture(
            abandoning.map((member) => ({
              probability: member.abandoned / abandonedRate,
              distribution: member.laws.abandoned ?? constantDistribution(0),
            })),
          )
        : null,
    sojourn: mixture(
      served.map(({ probability, laws: distributions }) => ({ probability, distribution: distributions.sojourn })),
    ),
  };
}

function ratesOf({ ratePerSecond, solution }: SolvedQueues) {
  const accepted = ratePerSecond * (1 - (solution?.rejectedFraction ?? 0));
  const abandoned = ratePerSecond * (solution?.abandonment?.abandonedFraction ?? 0);
  return { accepted, abandoned, served: Math.max(0, accepted - abandoned) };
}

/** Returns the accuracy of the least accurate queue group. Unstable groups count as exact. */
function lowestAccuracy(groups: readonly SolvedQueues[]): StationAccuracy {
  let worst: StationAccuracy = SATURATED;
  for (const { solution } of groups) {
    const exactness = solution?.exactness;
    if (exactness === undefined) continue;
    const error = exactness.typicalErrorPercent ?? 0;
    if (worst === SATURATED || error > (worst.typicalErrorPercent ?? 0)) worst = exactness;
  }
  return worst;
}

const SATURATED = exact("fluid limit (saturated)", "throughput equals capacity; no steady state");
