import { constantDistribution } from "../latency/basic-distributions.ts";
import { sequence } from "../latency/sequence.ts";
import { serviceTimeDistribution } from "../latency/service-time-distribution.ts";
import { waitDistributionFromTail, waitMomentsFromTail } from "./arrival-tail.ts";
import { type BatchSizeFraction, batchSizesPerQueue, solveBatchArrivalQueue } from "./batch-arrivals.ts";
import type { StationLoad, StationSolution } from "./solve-station.ts";

const singleArrivals: readonly BatchSizeFraction[] = [{ size: 1, fraction: 1 }];
/** Reported error. Slightly above the 3% in mean delay measured by `tests/slow/two-solvers.test.ts`. */
const TYPICAL_ERROR_PERCENT = 4;

/**
 * Adjusts a station solution for batch arrivals by adding the extra delay and rejections that they cause under
 * exponential service. For one server with an unbounded queue, the mean is exact for any service distribution. With
 * batch size X and utilization ρ, the extra delay is (E[X²]/E[X] − 1)/2 service times, divided by 1 − ρ (Burke 1975,
 * "Delays in single-server queues with batch input").
 */
export function applyBatchArrivals(
  solution: StationSolution,
  load: StationLoad,
  batchSizes: readonly BatchSizeFraction[],
): StationSolution {
  const { meanWaitMs, offeredUtilization } = solution;
  if (solution.saturated || meanWaitMs === null || offeredUtilization <= 0) return solution;
  const { arrivalRatePerSecond, serviceTimeMs, serviceVariability, queueLimit } = load;
  const queue = representativeQueue(load, batchSizes);
  const batched = solveBatchArrivalQueue(queue.servers, queue.offeredLoad, queueLimit, queue.groups);
  const single = solveBatchArrivalQueue(queue.servers, queue.offeredLoad, queueLimit, singleArrivals);
  if (batched === null || single === null) return solution;
  const departureMs = serviceTimeMs / queue.servers;
  const seen = waitMomentsFromTail(batched.seen).mean;
  const waitMs = meanWaitMs + Math.max(0, seen - waitMomentsFromTail(single.seen).mean) * departureMs;
  const extraRejections = Math.max(0, batched.rejectedFraction - single.rejectedFraction);
  const rejectedFraction = solution.rejectedFraction + extraRejections * (1 - solution.rejectedFraction);
  const waitDistribution = seen > 0 ? waitDistributionFromTail(batched.seen, waitMs / seen) : constantDistribution(0);
  const accepted = arrivalRatePerSecond * (1 - rejectedFraction);
  return {
    ...solution,
    utilization: solution.utilization * (1 - extraRejections),
    waitProbability: Math.min(1, batched.seen[0] ?? 0),
    rejectedFraction,
    acceptedPerSecond: accepted,
    completedPerSecond: accepted,
    meanWaitMs: waitDistribution.meanMs,
    meanQueueLength: (accepted * waitDistribution.meanMs) / 1000,
    waitDistribution,
    servedWaitDistribution: waitDistribution,
    sojournDistribution: sequence([waitDistribution, serviceTimeDistribution(serviceTimeMs, serviceVariability)]),
    exactness: {
      kind: "approximation",
      model: `${solution.exactness.model} with batch arrivals`,
      source: `${solution.exactness.source}; Burke 1975; Chaudhry and Templeton 1983`,
      typicalErrorPercent: Math.max(TYPICAL_ERROR_PERCENT, solution.exactness.typicalErrorPercent ?? 0),
    },
  };
}

/**
 * Returns one representative queue of the station. Queues that are balanced by length count as one pooled queue. For
 * hash dispatch, `batchSizes` is already per queue.
 */
function representativeQueue(
  { arrivalRatePerSecond, serviceTimeMs, servers, queues, dispatch, shares }: StationLoad,
  batchSizes: readonly BatchSizeFraction[],
) {
  const offeredLoad = (arrivalRatePerSecond * serviceTimeMs) / 1000;
  if (queues === 1 || dispatch === "shared-queue" || dispatch === "least-connections" || dispatch === "power-of-two") {
    return { servers: servers * queues, offeredLoad, groups: batchSizes };
  }
  if (dispatch === "round-robin") {
    return {
      servers,
      offeredLoad: offeredLoad / queues,
      groups: batchSizesPerQueue(batchSizes, queues, "round-robin"),
    };
  }
  if (dispatch === "hash") return { servers, offeredLoad: offeredLoad / queues, groups: batchSizes };
  const sum = shares?.reduce((total, weight) => total + weight, 0) ?? 0;
  const sameQueueProbability =
    shares === undefined || sum <= 0
      ? 1 / queues
      : shares.reduce((total, weight) => total + (weight / sum) * (weight / sum), 0);
  return {
    servers,
    offeredLoad: offeredLoad / queues,
    groups: batchSizesPerQueue(batchSizes, queues, sameQueueProbability),
  };
}
