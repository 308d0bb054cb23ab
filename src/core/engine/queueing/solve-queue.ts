import { approximation, exact, fittedPoisson, poisson, type StationAccuracy } from "../model/accuracy.ts";
import type { Scalability } from "../model/analysis-model.ts";
import { type Abandonment, solveAbandonmentQueue } from "./abandonment-queue.ts";
import { solveContendedQueue } from "./contended-queue.ts";
import { erlangArrivalsBlocking, waitProbabilityErlangM1, waitProbabilityErlangMMc } from "./erlang-arrivals.ts";
import { erlangC, meanWaitMMc } from "./erlang-formulas.ts";
import { conditionalWaitScv, meanWaitMG1 } from "./mg1.ts";
import { departureWeights, solveMG1K } from "./mg1k.ts";
import { solveWithEffectiveQueueLimit } from "./mgck-effective-queue-limit.ts";
import { type FiniteQueue, solveMMcK } from "./mmck.ts";
import { relativeCapacity } from "./universal-scalability.ts";
import { waitProbabilityGG1, waitRatioGG1, waitRatioGGc, waitRatioMGc } from "./wait-approximations.ts";

export interface QueueSpec {
  readonly servers: number;
  /** Arrival rate times mean service time (erlangs), above 0. */
  readonly offeredLoad: number;
  readonly arrivalScv: number;
  /** Set if each gap between arrivals is a sum of this many exponential times (Erlang), as under round robin. */
  readonly arrivalPhases?: number | null;
  /** Coefficient of variation of the service time. */
  readonly variability: number;
  /** Max queue length, or null if unbounded. */
  readonly queueLimit: number | null;
  /**
   * Mean of the exponential time until a queued request abandons, in mean service times. Unset disables abandonment.
   */
  readonly patience?: number | null;
  /** Contention between the servers of one instance. Unset means no contention. */
  readonly scalability?: Scalability | null;
  /** Number of identical instances that share the queue. Used only with `scalability`. Defaults to 1. */
  readonly instances?: number;
}

/** A queue's steady state. Times are in units of the mean service time. */
export interface QueueSolution extends FiniteQueue {
  readonly exactness: StationAccuracy;
  /** Present only if requests can abandon the queue. The other delay metrics then cover all accepted requests. */
  readonly abandonment?: Abandonment;
  /** Factor by which server contention increases the mean service time. Defaults to 1. */
  readonly serviceStretch?: number;
}

/** Above this, Whitt's formula applies. The margin absorbs rounding errors in a variability of 2. */
const KIMURA_MAX_SCV = 4 + 1e-9;

/** Solves a queue's steady state with the best available model. Returns null for an unbounded queue with ρ ≥ 1. */
export function solveQueue(spec: QueueSpec): QueueSolution | null {
  const { patience = null, scalability = null, servers, instances = 1 } = spec;
  if (patience !== null || scalability !== null) {
    const effectiveServers =
      scalability === null ? servers : instances * relativeCapacity(scalability, servers / instances);
    const offeredLoad = (spec.offeredLoad * servers) / effectiveServers;
    // `stretch` is how much timing variability scales the delay at the same capacity, ignoring timeouts and contention.
    const isExact = spec.variability === 1 && spec.arrivalScv === 1;
    const stretch = isExact ? 1 : waitRatio({ ...spec, offeredLoad });
    if (patience !== null) return solveAbandonmentQueue(spec, patience, stretch);
    if (scalability !== null) return solveContendedQueue(spec, scalability, stretch);
  }
  return spec.queueLimit === null ? solveUnbounded(spec) : solveBounded(spec, spec.queueLimit);
}

/**
 * Factor by which timing variability scales the mean delay (1 for exponential times). At or above saturation, it's the
 * mean of the squared coefficients of variation of the interarrival and service times.
 */
function waitRatio(spec: QueueSpec): number {
  const { servers, offeredLoad, arrivalScv, variability } = spec;
  const utilization = Math.min(1, offeredLoad / servers);
  const serviceScv = variability * variability;
  const erlang = solveErlangArrivals(spec);
  if (erlang !== null) {
    return (erlang.waitProbability * erlang.conditionalMeanWait) / meanWaitMMc(servers, offeredLoad);
  }
  if (servers === 1) return waitRatioGG1(utilization, arrivalScv, serviceScv);
  if (arrivalScv === 1 && serviceScv <= KIMURA_MAX_SCV) return waitRatioMGc(servers, utilization, serviceScv);
  const ratio = waitRatioGGc(servers, utilization, arrivalScv, serviceScv);
  if (arrivalScv >= 1) return ratio;
  // Evenly spaced arrivals help multiple servers at least as much as one, which Whitt's formula misses. Cap the ratio
  // at the single-server value, times a correction for low-variability service on multiple servers. This cuts the error
  // for four constant-time servers at 90% utilization (E2/D/4) from +12% to +8%.
  const multiServerFactor =
    waitRatioMGc(servers, utilization, Math.min(1, serviceScv)) / ((1 + Math.min(1, serviceScv)) / 2);
  return Math.min(ratio, waitRatioGG1(utilization, arrivalScv, serviceScv) * Math.max(1, multiServerFactor));
}

/** If arrival phases times servers exceeds this, the exact solution takes more than 1 ms. */
const MAX_PHASES = 100_000;

/** Shorter delays would underflow. */
const MIN_WAIT = 1e-150;

/**
 * Solves an unbounded queue with round-robin arrivals and exponential service times (E_N/M/c). Returns null for other
 * queues, and at or above saturation.
 */
function solveErlangArrivals({ servers, offeredLoad, arrivalPhases, variability }: QueueSpec): QueueSolution | null {
  const phases = arrivalPhases ?? null;
  if (phases === null || phases === 1 || variability !== 1 || offeredLoad >= servers) return null;
  if (phases * servers > MAX_PHASES || meanWaitMMc(servers, offeredLoad) < MIN_WAIT) return null;
  const utilization = offeredLoad / servers;
  const sigma = waitProbabilityErlangM1(phases, utilization);
  return {
    rejectedFraction: 0,
    waitProbability: servers === 1 ? sigma : waitProbabilityErlangMMc(phases, servers, utilization),
    conditionalMeanWait: 1 / (servers * (1 - sigma)),
    conditionalScv: 1,
    exactness:
      servers === 1
        ? exact("E_N/M/1 (round robin)", "Kleinrock 1975, section 6.4")
        : exact("E_N/M/c (round robin)", "Takács 1962 (GI/M/c)"),
  };
}

function solveUnbounded(spec: QueueSpec): QueueSolution | null {
  const { servers, offeredLoad, arrivalScv, variability } = spec;
  // Rounding can leave a load of exactly 100% just below it, where the wait would be finite but astronomical.
  if (offeredLoad >= servers * (1 - 1e-12)) return null;
  const erlang = solveErlangArrivals(spec);
  if (erlang !== null) return erlang;
  const utilization = offeredLoad / servers;
  const single =
    arrivalScv === 1 ? utilization : waitProbabilityGG1(utilization, arrivalScv, variability * variability);
  const waitProbability = erlangC(servers, offeredLoad) * (utilization === 0 ? 1 : single / utilization);
  const meanWait =
    servers === 1 && arrivalScv === 1
      ? meanWaitMG1(utilization, variability)
      : waitRatio(spec) * meanWaitMMc(servers, offeredLoad);
  return {
    rejectedFraction: 0,
    waitProbability: meanWait === 0 ? 0 : waitProbability,
    conditionalMeanWait: waitProbability === 0 ? 0 : meanWait / waitProbability,
    conditionalScv: conditionalWaitScv(utilization, variability),
    exactness: unboundedExactness(spec),
  };
}

function solveBounded(spec: QueueSpec, queueLimit: number): QueueSolution {
  const { servers, offeredLoad, arrivalScv, variability } = spec;
  const utilization = offeredLoad / servers;
  const phases = spec.arrivalPhases ?? Math.min(MAX_ERLANG_PHASES, 1 / Math.max(arrivalScv, 1 / MAX_ERLANG_PHASES));
  if (queueLimit === 0 && phases > 1) {
    const wholePhases = Math.floor(phases);
    const blocking = (whole: number): number => erlangArrivalsBlocking(whole, servers, offeredLoad, variability);
    const rejectedFraction =
      phases === wholePhases
        ? blocking(wholePhases)
        : lerp(blocking(wholePhases), blocking(wholePhases + 1), phases - wholePhases);
    const isExact = phases === spec.arrivalPhases && (servers === 1 || variability === 1);
    return {
      ...NO_WAITING,
      rejectedFraction,
      exactness: isExact ? ROUND_ROBIN_BLOCKING : APPROXIMATE_ROUND_ROBIN_BLOCKING,
    };
  }
  if (arrivalScv === 1) {
    if (variability === 1 || queueLimit === 0) {
      const source = queueLimit === 0 ? ERLANG_B : BIRTH_DEATH;
      return { ...solveMMcK(servers, offeredLoad, queueLimit), exactness: source };
    }
    const exact = servers === 1 ? solveMG1K(utilization, variability, queueLimit) : null;
    if (exact !== null) return { ...exact, exactness: EMBEDDED_CHAIN };
  }
  const limited = solveWithEffectiveQueueLimit(servers, offeredLoad, queueLimit, {
    waitRatio: waitRatio(spec),
    // Long queues become unlikely at the same rate as with one equally utilized server (Tijms 2003, section 9.6).
    logDecay: arrivalScv === 1 ? (departureWeights(utilization, variability)?.logRatio ?? null) : null,
    conditionalScv: conditionalWaitScv(utilization, variability),
  });
  return { ...limited, exactness: EFFECTIVE_QUEUE_LIMIT };
}

/** Maximum phases of an Erlang interarrival time. More evenly spaced arrivals are approximated with this many. */
const MAX_ERLANG_PHASES = 64;

function lerp(first: number, second: number, fraction: number): number {
  return first + fraction * (second - first);
}

const NO_WAITING = { waitProbability: 0, conditionalMeanWait: 0, conditionalScv: 1 } as const;
const ROUND_ROBIN_BLOCKING = exact("E_N/G/c with no queue (round robin)", "Takács 1962");
const APPROXIMATE_ROUND_ROBIN_BLOCKING = approximation("E_N/G/c with no queue", "Takács 1962 (GI/M/c)", 4);
const BIRTH_DEATH = poisson(exact("M/M/c/K", "Kleinrock 1975, section 3.6"));
const ERLANG_B = exact("Erlang loss (M/G/c/c)", "Erlang 1917; insensitivity: Sevastyanov 1957");
const EMBEDDED_CHAIN = poisson(exact("M/G/1/K", "Kendall 1953; recursion: Ramaswami 1988"));
const EFFECTIVE_QUEUE_LIMIT = fittedPoisson(
  approximation("M/G/c/K via effective queue length", "Kimura 1996; MacGregor Smith 2003", 4),
);

function unboundedExactness({ servers, arrivalScv, variability }: QueueSpec): StationAccuracy {
  if (arrivalScv !== 1) {
    return servers === 1
      ? approximation("GI/G/1", "Krämer and Langenbach-Belz 1976", 5)
      : approximation("GI/G/c", "Whitt 1993, equations 2.10–2.25", 8);
  }
  if (variability === 1) {
    return servers === 1
      ? poisson(exact("M/M/1", "Kleinrock 1975, section 3.2"))
      : poisson(exact("M/M/c", "Erlang 1917 (delay formula)"));
  }
  if (servers === 1) return poisson(exact("M/G/1", "Pollaczek 1930, Khinchine 1932; Takács 1962"));
  // The errors cover the percentiles, which are fitted to the mean and variance of the delay.
  const scv = variability * variability;
  if (scv > KIMURA_MAX_SCV) return fittedPoisson(approximation("M/G/c", "Whitt 1993, equations 2.10–2.25", 9));
  if (scv === 0) return poisson(approximation("M/D/c", "Cosmetatos 1975", 2));
  return fittedPoisson(approximation("M/G/c", "Kimura 1986", scv > 2 ? 5 : 2));
}
