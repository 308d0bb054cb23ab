import { sequence } from "../latency/sequence.ts";
import { serviceTimeDistribution } from "../latency/service-time-distribution.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import type { WaitStats } from "./erlang-a.ts";
import type { AbandonmentDistributions } from "./erlang-a-wait-distributions.ts";
import { waitDistributionMD1K } from "./md1k-wait-distribution.ts";
import { waitDistributionMG1 } from "./mg1-wait-distribution.ts";
import { waitDistributionMMcK } from "./mmck-wait-distribution.ts";
import type { QueueSolution, QueueSpec } from "./solve-queue.ts";
import { relativeCapacity } from "./universal-scalability.ts";
import { exponentialSojournDistribution, fitWaitDistribution, type WaitMoments } from "./wait-distribution.ts";

export interface QueueDistributions {
  /** Queueing delay of accepted requests, including those that abandon the queue. */
  readonly waiting: LatencyDistribution;
  readonly served: LatencyDistribution;
  /** Queueing delay of requests that abandon the queue, or null if none do. */
  readonly abandoned: LatencyDistribution | null;
  /** Queueing delay plus service time of requests that are served. */
  readonly sojourn: LatencyDistribution;
}

/**
 * Returns the latency distributions of a solved queue. They're exact for the textbook models M/M/c, M/M/c/K, M/G/1,
 * and M/D/1/K. Otherwise, they're fitted to the wait probability and the delay's mean and variance.
 * @param serviceTimeMs above 0
 */
export function queueDistributions(
  spec: QueueSpec,
  solution: QueueSolution,
  serviceTimeMs: number,
): QueueDistributions {
  const { servers, offeredLoad, arrivalScv, variability, queueLimit } = spec;
  const poisson = arrivalScv === 1;
  if (solution.abandonment !== undefined) return abandonmentDistributions(spec, solution, serviceTimeMs);
  if (solution.serviceStretch !== undefined) return contendedDistributions(spec, solution, serviceTimeMs);
  if (poisson && queueLimit === null && servers === 1 && variability !== 1) {
    return withService(waitDistributionMG1(offeredLoad, variability, serviceTimeMs), variability, serviceTimeMs);
  }
  if (poisson && queueLimit !== null && queueLimit > 0 && variability === 1) {
    const waiting = waitDistributionMMcK(solution, servers, offeredLoad, queueLimit, serviceTimeMs);
    return withService(waiting, variability, serviceTimeMs);
  }
  if (poisson && queueLimit !== null && queueLimit > 0 && servers === 1 && variability === 0) {
    const waiting =
      solution.waitProbability > 1e-9 ? waitDistributionMD1K(offeredLoad, queueLimit, serviceTimeMs) : null;
    if (waiting !== null) return withService(waiting, variability, serviceTimeMs);
  }
  return fitQueueDistributions(
    {
      waitProbability: solution.waitProbability,
      conditionalMeanMs: solution.conditionalMeanWait * serviceTimeMs,
      conditionalScv: queueLimit === null && variability === 1 ? 1 : solution.conditionalScv,
    },
    variability,
    serviceTimeMs,
  );
}

/** With server contention, the queue drains at the reduced total rate, and each service takes longer. */
function contendedDistributions(spec: QueueSpec, solution: QueueSolution, serviceTimeMs: number): QueueDistributions {
  const { servers, offeredLoad, arrivalScv, variability, queueLimit, scalability = null, instances = 1 } = spec;
  const servedMs = serviceTimeMs * (solution.serviceStretch ?? 1);
  if (scalability !== null && queueLimit !== null && queueLimit > 0 && variability === 1 && arrivalScv === 1) {
    const rate = instances * relativeCapacity(scalability, servers / instances);
    return withService(
      waitDistributionMMcK(solution, rate, offeredLoad, queueLimit, serviceTimeMs),
      variability,
      servedMs,
    );
  }
  const { waitProbability, conditionalMeanWait, conditionalScv } = solution;
  return fitQueueDistributions(
    {
      waitProbability,
      conditionalMeanMs: conditionalMeanWait * serviceTimeMs,
      conditionalScv: queueLimit === null && variability === 1 ? 1 : conditionalScv,
    },
    variability,
    servedMs,
  );
}

/**
 * Delay distributions for a queue with timeouts: exact (Erlang-A) if available, and otherwise fitted to the mean and
 * variance.
 */
function abandonmentDistributions(spec: QueueSpec, solution: QueueSolution, serviceTimeMs: number): QueueDistributions {
  const { abandonment, serviceStretch = 1 } = solution;
  if (abandonment === undefined) throw new Error("abandonmentDistributions: the solution has no abandonment metrics");
  const fitWait = ({ waitProbability, conditionalMean, conditionalScv }: WaitStats): LatencyDistribution =>
    fitWaitDistribution({ waitProbability, conditionalMeanMs: conditionalMean * serviceTimeMs, conditionalScv });
  const { waiting, served, abandoned } =
    abandonment.distributions === null
      ? {
          waiting: fitWait({
            waitProbability: solution.waitProbability,
            conditionalMean: solution.conditionalMeanWait,
            conditionalScv: solution.conditionalScv,
          }),
          served: fitWait(abandonment.served),
          abandoned: abandonment.abandonedFraction > 0 ? fitWait(abandonment.abandoned) : null,
        }
      : fromErlangA(abandonment.distributions(serviceTimeMs));
  const service = serviceTimeDistribution(serviceTimeMs * serviceStretch, spec.variability);
  return { waiting, served, abandoned, sojourn: sequence([served, service]) };
}

function fromErlangA({ accepted, served, abandoned }: AbandonmentDistributions): Omit<QueueDistributions, "sojourn"> {
  return { waiting: accepted, served, abandoned };
}

/** Fits the distributions to the delay's moments. Uses a closed form if the delay and service are both exponential. */
export function fitQueueDistributions(
  wait: WaitMoments,
  variability: number,
  serviceTimeMs: number,
): QueueDistributions {
  const waiting = fitWaitDistribution(wait);
  if (variability !== 1 || wait.conditionalScv !== 1) return withService(waiting, variability, serviceTimeMs);
  return {
    waiting,
    served: waiting,
    abandoned: null,
    sojourn: exponentialSojournDistribution(wait.waitProbability, wait.conditionalMeanMs, serviceTimeMs),
  };
}

function withService(waiting: LatencyDistribution, variability: number, serviceTimeMs: number): QueueDistributions {
  const sojourn = sequence([waiting, serviceTimeDistribution(serviceTimeMs, variability)]);
  return { waiting, served: waiting, abandoned: null, sojourn };
}
