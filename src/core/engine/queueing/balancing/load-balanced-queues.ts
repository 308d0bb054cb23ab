import { approximation } from "#src/core/engine/model/accuracy.ts";
import type { Scalability } from "#src/core/engine/model/analysis-model.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { WaitStats } from "../erlang-a.ts";
import { meanWaitMMc } from "../erlang-formulas.ts";
import { conditionalWaitScv } from "../mg1.ts";
import { type QueueSolution, type QueueSpec, solveQueue } from "../solve-queue.ts";
import { sustainedServers } from "../universal-scalability.ts";
import { conditionalWaitJoinShortestQueue, waitRatioJoinShortestQueue } from "./join-shortest-queue.ts";
import { conditionalScvTwoChoices, meanWaitTwoChoices, waitProbabilityTwoChoices } from "./power-of-two-choices.ts";
import { MAX_TWO_CHOICES_CAPACITY, meanFieldBlockingTwoChoices } from "./two-choices-blocking.ts";

/** Identical queues behind a load balancer that picks by queue length. */
export interface BalancedQueues {
  readonly queues: number;
  /** Servers per queue. */
  readonly servers: number;
  /** Total offered load across all queues, in erlangs. Must be above 0. */
  readonly offeredLoad: number;
  readonly arrivalScv: number;
  readonly variability: number;
  /** Max length of each queue, or null if unbounded. */
  readonly queueLimit: number | null;
  /** Mean time until a queued request abandons, in mean service times. */
  readonly patience: number | null;
  readonly scalability: Scalability | null;
}

/**
 * Solves least-connections balancing over N queues of c servers as one shared queue with N·c servers. The mean delay
 * and wait probability are then scaled by the join-the-shortest-queue factors for exponential service, which are 1 at
 * saturation.
 *
 * The rejection rate is the pooled queue's. Below saturation, that's 20–30% too low for queue limits of 1 or 2, and 8%
 * too low for 5. Returns null if the queues are unstable.
 */
export function solveJoinShortestQueue(balanced: BalancedQueues): QueueSolution | null {
  const { queues, servers, queueLimit } = balanced;
  const pooled = solveQueue(pooledQueue(balanced));
  if (pooled === null) return null;
  const utilization = carriedUtilization(balanced, pooled);
  const ratio = waitRatioJoinShortestQueue(queues, servers, utilization);
  const shorter = utilization >= 1 ? 1 : (ratio * (1 - utilization ** queues)) / (queues * (1 - utilization));
  const probabilityRatio = Math.min(1, shorter);
  const pooledShape = waitScv(utilization, balanced.variability);
  const single =
    servers === 1 &&
    balanced.variability === 1 &&
    balanced.arrivalScv === 1 &&
    queueLimit === null &&
    balanced.patience === null;
  const moments = {
    waitProbability: pooled.waitProbability * probabilityRatio,
    conditionalMeanWait: (pooled.conditionalMeanWait * ratio) / probabilityRatio,
    conditionalScv: pooled.conditionalScv * (waitScv(utilization ** queues, balanced.variability) / pooledShape),
  };
  return {
    rejectedFraction: pooled.rejectedFraction,
    ...moments,
    ...scaleAbandonment(balanced, pooled, { ...moments, rejectedFraction: pooled.rejectedFraction }),
    exactness:
      queueLimit === 0 && balanced.arrivalScv === 1
        ? pooled.exactness
        : approximation(
            "join the shortest queue, based on pooled M/G/c",
            JSQ_SOURCE,
            single ? 1 : queueLimit === null ? 5 : 10,
          ),
  };
}

/**
 * Solves power-of-two-choices balancing over N queues. With one exponential server per queue, uses the mean-field limit
 * with an O(1/N) correction. With more servers or a queue limit, interpolates the mean delay geometrically between
 * join-the-shortest-queue and random splitting (see `positionTwoChoices`). Other service or arrival distributions scale
 * the delay as they do for one queue. Returns null if the queues are unstable.
 */
export function solvePowerOfTwoChoices(balanced: BalancedQueues): QueueSolution | null {
  const { queues, servers, arrivalScv, variability, queueLimit } = balanced;
  const shortest = solveJoinShortestQueue(balanced);
  if (shortest === null || queues === 2) return shortest;
  const utilization = carriedUtilization(balanced, shortest);
  if (balanced.patience !== null) return twoChoicesWithAbandonment(balanced, shortest, utilization);
  const rejectionRate = twoChoicesRejectionRate(balanced);
  if (utilization >= 1) {
    const rejectedFraction = rejectionRate ?? shortest.rejectedFraction;
    const exactness = approximation("power of two choices", POD_SOURCE, 10);
    return { ...shortest, rejectedFraction, exactness };
  }
  const poisson = { ...balanced, arrivalScv: 1, variability: 1 };
  const exponential = solveJoinShortestQueue(poisson);
  const randomExponential = solveQueue(oneQueue(poisson));
  const random = solveQueue(oneQueue(balanced));
  if (exponential === null || randomExponential === null || random === null) return null;
  const position = positionTwoChoices(queues, servers, utilization);
  const single = servers === 1 && queueLimit === null;
  const waitExponential = single
    ? meanWaitTwoChoices(queues, utilization)
    : interpolateGeometric(meanWaitOf(exponential), meanWaitOf(randomExponential), position);
  const perQueue = meanWaitOf(randomExponential) === 0 ? 0 : meanWaitOf(random) / meanWaitOf(randomExponential);
  const meanWait = waitExponential * (perQueue > 1 ? perQueue ** VARIABILITY_EXPONENT : perQueue);
  const waitProbability = Math.min(
    random.waitProbability,
    probabilityTwoChoices(queues, servers, utilization, waitExponential),
  );
  const behind = waitExponential === 0 ? 0 : 1 - Math.min(1, waitProbability / (servers * waitExponential));
  const spread = 1 - (1 - conditionalScvTwoChoices(queues, utilization)) / Math.sqrt(servers);
  const rejectedFraction = rejectionRate ?? shortest.rejectedFraction;
  const moments = {
    waitProbability,
    conditionalMeanWait: waitProbability === 0 ? 0 : meanWait / waitProbability,
    conditionalScv:
      Math.min(1, spread) * random.conditionalScv * (waitScv(behind, variability) / waitScv(utilization, variability)),
  };
  return {
    rejectedFraction,
    ...moments,
    ...definedFields({ serviceStretch: shortest.serviceStretch }),
    exactness: approximation(
      "power of two choices",
      POD_SOURCE,
      single && arrivalScv === 1 && variability === 1 ? 1 : 10,
    ),
  };
}

/**
 * Rejection rate of power-of-two-choices balancing over N queues, for any service variability. Blends the rate for two
 * queues (weight 2/N) with that for infinitely many. Returns null if the queue capacity is too large to compute.
 */
function twoChoicesRejectionRate(balanced: BalancedQueues): number | null {
  const { queues, servers, offeredLoad, queueLimit } = balanced;
  if (queueLimit === null) return 0;
  if (servers + queueLimit > MAX_TWO_CHOICES_CAPACITY) return null;
  const two = solveJoinShortestQueue({ ...balanced, queues: 2, offeredLoad: (2 * offeredLoad) / queues });
  const limit = meanFieldBlockingTwoChoices(servers, offeredLoad / (queues * servers), queueLimit);
  return two === null ? null : (1 - 2 / queues) * limit + (2 / queues) * two.rejectedFraction;
}

/**
 * Variance / mean² of the delay of requests that wait. That delay is the rest of one service plus a geometric number of
 * full ones. Uses M/G/1 at the load that gives M/M/1 the same mean.
 */
function waitScv(load: number, variability: number): number {
  return conditionalWaitScv(Math.max(0, load), variability);
}

/**
 * Power-of-two-choices balancing dampens the delay from variable service times, so the delay ratio is raised to this
 * power. Fitted to simulations with a squared coefficient of variation of 4.
 */
const VARIABILITY_EXPONENT = 0.85;

function meanWaitOf(queue: Pick<QueueSolution, "waitProbability" | "conditionalMeanWait">): number {
  const { waitProbability, conditionalMeanWait } = queue;
  return waitProbability * conditionalMeanWait;
}

/** Offered load over total capacity. If requests can abandon the queue, only served requests count. */
function carriedUtilization(balanced: BalancedQueues, { rejectedFraction, abandonment }: QueueSolution): number {
  const offered = balanced.offeredLoad / sustainedServers(balanced);
  if (abandonment === undefined) return offered;
  return Math.min(1 - 1e-9, offered * (1 - rejectedFraction - abandonment.abandonedFraction));
}

/**
 * Solves power-of-two-choices balancing with queue timeouts. Interpolates between shortest-queue and random dispatch,
 * weighted by `positionTwoChoices`.
 */
function twoChoicesWithAbandonment(
  balanced: BalancedQueues,
  shortest: QueueSolution,
  utilization: number,
): QueueSolution | null {
  const random = solveQueue(oneQueue(balanced));
  if (random === null) return null;
  const position = positionTwoChoices(balanced.queues, balanced.servers, utilization);
  const mix = (metric: (solution: QueueSolution) => number): number =>
    (1 - position) * metric(shortest) + position * metric(random);
  const waitOfKind = (kind: "served" | "abandoned"): WaitStats => ({
    waitProbability: mix(({ abandonment }) => abandonment?.[kind].waitProbability ?? 0),
    conditionalMean: mix(({ abandonment }) => abandonment?.[kind].conditionalMean ?? 0),
    conditionalScv: mix(({ abandonment }) => abandonment?.[kind].conditionalScv ?? 1),
  });
  const rejectedFraction = mix((solution) => solution.rejectedFraction);
  const abandonedFraction = mix(({ abandonment }) => abandonment?.abandonedFraction ?? 0);
  const waitProbability = mix((solution) => solution.waitProbability);
  const delayed = (1 - rejectedFraction) * waitProbability;
  return {
    rejectedFraction,
    waitProbability,
    conditionalMeanWait: delayed === 0 ? 0 : (abandonedFraction * (balanced.patience ?? 0)) / delayed,
    conditionalScv: mix((solution) => solution.conditionalScv),
    ...(shortest.serviceStretch === undefined
      ? {}
      : { serviceStretch: mix(({ serviceStretch = 1 }) => serviceStretch) }),
    abandonment: {
      abandonedFraction,
      served: waitOfKind("served"),
      abandoned: waitOfKind("abandoned"),
      distributions: null,
    },
    exactness: approximation("power of two choices", POD_SOURCE, 10),
  };
}

/**
 * Derives the abandonment rate as mean queue length over patience (Little 1961). Takes the delays of served and
 * abandoned requests from `reference`, and scales both by the same factor to match `queue`.
 */
function scaleAbandonment(
  { patience }: BalancedQueues,
  reference: QueueSolution,
  queue: Pick<QueueSolution, "rejectedFraction" | "waitProbability" | "conditionalMeanWait">,
): Pick<QueueSolution, "abandonment" | "serviceStretch"> {
  const stretch = reference.serviceStretch === undefined ? {} : { serviceStretch: reference.serviceStretch };
  if (patience === null || reference.abandonment === undefined) return stretch;
  const { served, abandoned } = reference.abandonment;
  const accepted = 1 - queue.rejectedFraction;
  const delayRatio =
    reference.conditionalMeanWait === 0 ? 1 : queue.conditionalMeanWait / reference.conditionalMeanWait;
  const waitProbabilityRatio = reference.waitProbability === 0 ? 1 : queue.waitProbability / reference.waitProbability;
  const scaled = (wait: WaitStats): WaitStats => ({ ...wait, conditionalMean: wait.conditionalMean * delayRatio });
  return {
    ...stretch,
    abandonment: {
      abandonedFraction: Math.min(accepted, (accepted * meanWaitOf(queue)) / patience),
      served: { ...scaled(served), waitProbability: Math.min(1, served.waitProbability * waitProbabilityRatio) },
      abandoned: scaled(abandoned),
      distributions: null,
    },
  };
}

/** Returns the inputs of a single queue if requests are split randomly. */
function oneQueue(balanced: BalancedQueues): QueueSpec {
  const { queues, servers, offeredLoad, arrivalScv, variability, queueLimit, patience, scalability } = balanced;
  return {
    servers,
    patience,
    scalability,
    offeredLoad: offeredLoad / queues,
    arrivalScv: 1 + (arrivalScv - 1) / queues,
    variability,
    queueLimit,
  };
}

const JSQ_SOURCE = "simulation table; form from Nelson and Philips 1989";
const POD_SOURCE = "Mitzenmacher 2001; O(1/N) correction from Gast and Van Houdt 2017";

/** Lower bound on delays, which keeps their logarithms finite. */
const MIN_WAIT = 1e-300;
/** The effect of the server count was fitted to simulations of up to this many queues. */
const MAX_FITTED_QUEUES = 32;

function interpolateGeometric(a: number, b: number, position: number): number {
  if (b === 0) return 0;
  return Math.exp((1 - position) * Math.log(Math.max(a, MIN_WAIT)) + position * Math.log(Math.max(b, MIN_WAIT)));
}

/**
 * Returns where the mean delay of power-of-two-choices lies between join-the-shortest-queue (0) and random splitting
 * (1), on a log scale. The value comes from the single-server case and decreases with more servers.
 */
function positionTwoChoices(queues: number, servers: number, utilization: number): number {
  const shortest = waitShortest(queues, 1, utilization);
  const random = utilization / (1 - utilization);
  const logRange = Math.log(random / shortest);
  if (!(logRange > 0)) return 0;
  const single = Math.log(meanWaitTwoChoices(queues, utilization) / shortest) / logRange;
  return clamp(single, 0, 1) * servers ** (-0.9 / Math.min(queues, MAX_FITTED_QUEUES));
}

function waitShortest(queues: number, servers: number, utilization: number): number {
  const total = queues * servers;
  const ratio = waitRatioJoinShortestQueue(queues, servers, utilization);
  return Math.max(MIN_WAIT, ratio * meanWaitMMc(total, utilization * total));
}

/**
 * Wait probability under power-of-two-choices and exponential service: the mean delay divided by the mean delay of
 * requests that wait. With more servers, the divisor approaches that of join-the-shortest-queue.
 */
function probabilityTwoChoices(queues: number, servers: number, utilization: number, meanWait: number): number {
  const single = waitProbabilityTwoChoices(queues, utilization);
  if (servers === 1 || utilization === 0) return single;
  const conditional = interpolateGeometric(
    conditionalWaitJoinShortestQueue(queues, 1, utilization),
    meanWaitTwoChoices(queues, utilization) / single,
    1 / Math.sqrt(servers),
  );
  return (meanWait * servers) / conditional;
}

function pooledQueue(balanced: BalancedQueues): QueueSpec {
  const { queues, servers, offeredLoad, arrivalScv, variability, queueLimit, patience, scalability } = balanced;
  return {
    servers: queues * servers,
    instances: queues,
    patience,
    scalability,
    offeredLoad,
    arrivalScv,
    variability,
    queueLimit: queueLimit === null ? null : queues * queueLimit,
  };
}
