import { approximation } from "#src/core/engine/model/accuracy.ts";
import type { QueueSolution } from "../solve-queue.ts";
import type { BalancedQueues } from "./load-balanced-queues.ts";

const MAX_QUEUE_LENGTH = 200;

/**
 * Adjusts a power-of-two-choices solution for draws that can hit the same queue. With N queues, a fraction 1/N of the
 * requests then have no choice. This is the (1 + β)-choice process with β = 1 − 1/N (Peres, Talwar, and Wieder 2010).
 * For large N, if a fraction s of the queues have a given length or more, a request joins one of them with
 * probability g(s) = (1 − β)s + βs², and ρg(s) of them are one longer. The mean delay rises by the difference from β = 1.
 */
export function withReplacement(
  { queues, servers, offeredLoad, queueLimit, variability }: BalancedQueues,
  distinct: QueueSolution,
): QueueSolution {
  const utilization = offeredLoad / (queues * servers);
  const { waitProbability, conditionalMeanWait } = distinct;
  if (utilization >= 1 || waitProbability === 0 || distinct.abandonment !== undefined) return distinct;
  const busy = Math.sqrt(waitProbability);
  const joinProbability = (beta: number, longer: number): number => (1 - beta) * longer + beta * longer * longer;
  const meanWait = (beta: number): number => {
    let [sum, longer] = [0, busy];
    for (let length = 0; length < (queueLimit ?? MAX_QUEUE_LENGTH) && longer > 1e-12; length++) {
      sum += joinProbability(beta, longer);
      longer = utilization * joinProbability(beta, longer);
    }
    return sum / servers;
  };
  const beta = 1 - 1 / queues;
  const added = ((meanWait(beta) - meanWait(1)) * (1 + variability * variability)) / 2;
  const probability = joinProbability(beta, busy);
  return {
    ...distinct,
    waitProbability: probability,
    conditionalMeanWait: (waitProbability * conditionalMeanWait + added) / probability,
    exactness: approximation(
      "two random draws with replacement",
      "Mitzenmacher 2001; Peres, Talwar, and Wieder 2010",
      10,
    ),
  };
}
