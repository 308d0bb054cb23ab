import { approximation, fittedPoisson, poisson, type StationAccuracy } from "../model/accuracy.ts";
import type { Scalability } from "../model/analysis-model.ts";
import { idleServerStates } from "./idle-server-states.ts";
import { conditionalWaitScv } from "./mg1.ts";
import { effectiveQueueLimit } from "./mgck-effective-queue-limit.ts";
import type { QueueSolution, QueueSpec } from "./solve-queue.ts";
import { scaledGeometricSum, truncatedGeometricMean, truncatedGeometricVariance } from "./truncated-geometric.ts";

/**
 * Solves a queue whose servers slow each other down according to the universal scalability law (Gunther 1993).
 *
 * Exact for Poisson arrivals and exponential service, except that the slowed service times are modeled as exponential.
 * Other distributions scale the delay by g and the queue limit by 1/g.
 *
 * Returns null if an unbounded queue's load exceeds the throughput with all servers busy. With more than `N* = √((1 −
 * α)/β)` servers (contention α, coherency β), that's below the peak throughput. It's still the limit, because
 * continuing arrivals keep every server busy.
 * @param spec a queue without abandonment
 * @param stretch g, the mean delay relative to exponential service at the same load
 */
export function solveContendedQueue(spec: QueueSpec, scalability: Scalability, stretch: number): QueueSolution | null {
  const { servers, offeredLoad, arrivalScv, variability, queueLimit, instances = 1 } = spec;
  const { allBusyWeight, idleWeight, busyServerSum, rate } = idleServerStates(
    servers,
    offeredLoad,
    scalability,
    instances,
  );
  const isExact = variability === 1 && arrivalScv === 1;
  if (queueLimit === null && offeredLoad >= rate) return null;
  const ratio = offeredLoad / rate;
  const logRatio = Math.log(ratio);
  const effectiveLimit =
    queueLimit === null || isExact ? queueLimit : effectiveQueueLimit(servers, queueLimit, 1 / Math.max(1e-3, stretch));
  const waiting = effectiveLimit === null ? 1 / (1 - ratio) : scaledGeometricSum(logRatio, effectiveLimit);
  // In overload, scale the state probabilities relative to a full queue to avoid overflow.
  const scale = effectiveLimit === null ? 1 : Math.exp(-Math.max(0, logRatio) * effectiveLimit);
  const full = effectiveLimit === null ? 0 : allBusyWeight * Math.exp(Math.min(0, logRatio) * effectiveLimit);
  const delayed = allBusyWeight * waiting;
  const accepted = scale * idleWeight + delayed;
  const rejectedFraction = full / (accepted + full);
  const busy = (scale * busyServerSum + servers * (delayed + full)) / (accepted + full);
  const stages =
    effectiveLimit === null
      ? 1 / (1 - ratio)
      : effectiveLimit === 0
        ? 1
        : truncatedGeometricMean(logRatio, effectiveLimit) + 1;
  const variance =
    effectiveLimit === null
      ? stages * stages
      : effectiveLimit === 0
        ? 1
        : stages + truncatedGeometricVariance(logRatio, effectiveLimit);
  return {
    rejectedFraction,
    waitProbability: effectiveLimit === 0 ? 0 : delayed / accepted,
    conditionalMeanWait: (stages / rate) * (isExact ? 1 : stretch),
    conditionalScv:
      (variance / (stages * stages)) * (isExact ? 1 : conditionalWaitScv(Math.min(1, ratio), variability)),
    serviceStretch: Math.max(1, busy / (offeredLoad * (1 - rejectedFraction))),
    exactness: contentionExactness(isExact),
  };
}

function contentionExactness(isExact: boolean): StationAccuracy {
  const accuracy = approximation(
    isExact ? "M/M/c with server contention" : "M/G/c with server contention",
    "universal scalability law: Gunther 1993; birth–death: Kleinrock 1975, section 3.1",
    isExact ? 1 : 5,
  );
  return isExact ? poisson(accuracy) : fittedPoisson(accuracy);
}
