import { approximation } from "../model/accuracy.ts";
import type { ConnectionLimit } from "../model/upstream.ts";
import type { QueueSolution } from "./solve-queue.ts";
import type { StationLoad } from "./solve-station.ts";

const exactness = approximation(
  "connection limit, between separate queues and one shared queue",
  "geometric queue length (Kleinrock 1975)",
  10,
);

/**
 * Solves instances that each queue a few requests, while the rest share the proxy's queue. A separate queue's length is
 * geometric with ratio σ, and the limit caps it at k. The delay that moves to the shared queue is at least the fraction
 * beyond position k, σᵏ, and at most the whole delay of the requests that are diverted, σᵏ(1 + k(1 − σ)). This takes
 * the midpoint, which is exact for k = 0 and for k → ∞.
 *
 * @param separate the solution for one instance's queue without the limit
 * @param shared the solution for one queue in front of all servers, which also decides the rejection rate
 */
export function blendQueues(
  { servers, queues, arrivalRatePerSecond, serviceTimeMs }: StationLoad,
  { ratio }: ConnectionLimit,
  separate: QueueSolution,
  shared: QueueSolution,
): { readonly sharedFraction: number; readonly solution: QueueSolution } {
  const positions = servers * (ratio - 1);
  const utilization = Math.min(1, (arrivalRatePerSecond * serviceTimeMs) / (1000 * servers * queues));
  const decay = Math.max(0, 1 - 1 / (servers * separate.conditionalMeanWait));
  // A load-aware policy keeps the queues level, so they reach the limit together.
  const sharedFraction = Math.max(
    decay ** positions * (1 + (positions * (1 - decay)) / 2),
    utilization ** (queues * positions),
  );
  const blend = (metric: (solution: QueueSolution) => number): number =>
    sharedFraction * metric(shared) + (1 - sharedFraction) * metric(separate);
  const meanWait = blend(({ waitProbability, conditionalMeanWait }) => waitProbability * conditionalMeanWait);
  // The limit shortens queues, but doesn't keep a request from joining one while another instance is idle.
  const waitProbability =
    sharedFraction ** 2 * shared.waitProbability + (1 - sharedFraction ** 2) * separate.waitProbability;
  const conditionalMeanWait = waitProbability === 0 ? 0 : meanWait / waitProbability;
  // Beyond the limit, the tail falls as fast as that of the shared queue.
  const spread =
    conditionalMeanWait > shared.conditionalMeanWait ? shared.conditionalMeanWait / conditionalMeanWait : 1;
  return {
    sharedFraction,
    solution: {
      rejectedFraction: shared.rejectedFraction,
      waitProbability,
      conditionalMeanWait,
      conditionalScv:
        sharedFraction * spread ** 2 * shared.conditionalScv + (1 - sharedFraction) * separate.conditionalScv,
      exactness,
    },
  };
}
