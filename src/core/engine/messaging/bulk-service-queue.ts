import { erlangB } from "../queueing/erlang-formulas.ts";

/**
 * One queue with servers that each process up to `batchSize` items at a time. Times are in ms, and rates are per ms.
 */
interface BulkServiceQueue {
  readonly servers: number;
  /** An integer of 1 or more. */
  readonly batchSize: number;
  readonly arrivalsPerMs: number;
  /**
   * Batches started per arrival while a server is idle: 1 if batches start immediately, and less if they wait to fill.
   */
  readonly startsPerArrival: number;
  /** Mean batch service time, independent of size. */
  readonly batchMs: number;
}

export interface BulkServiceWait {
  /** Probability that an arrival finds all servers busy. */
  readonly waitProbability: number;
  /** Mean queueing delay of arrivals that wait. It's exponentially distributed. */
  readonly conditionalMeanMs: number;
}

/**
 * Solves c servers that each take up to B items per batch, with Poisson arrivals at rate λ and exponential batch times
 * at rate μ (M/M^[1,B]/c; Bailey 1954; Neuts 1967; Chaudhry and Templeton 1983, section 4.2).
 *
 * While all servers are busy, the queue length is geometric with ratio r, the root in (0, 1) of λ + cμr^(B+1) = (λ +
 * cμ)r. The conditional delay is therefore exponential with rate cμ(1 − r^B). The lower states follow the Erlang loss
 * system. Exact under these assumptions, and equal to M/M/c for B = 1.
 * @returns null if the queue is unstable (λ ≥ cBμ)
 */
export function solveBulkServiceQueue(queue: BulkServiceQueue): BulkServiceWait | null {
  const { servers, batchSize, arrivalsPerMs, startsPerArrival, batchMs } = queue;
  const completions = servers / batchMs;
  if (arrivalsPerMs >= completions * batchSize) return null;
  const root = waitingRatio(arrivalsPerMs / completions, batchSize);
  const blocking = erlangB(servers, arrivalsPerMs * startsPerArrival * batchMs);
  const waitProbability = blocking / (1 - root * (1 - blocking));
  const fullBatchWaits = root ** batchSize;
  return { waitProbability, conditionalMeanMs: 1 / (completions * (1 - fullBatchWaits)) };
}

/**
 * Returns r, the factor by which each extra queued item scales the probability. Bisects r + … + r^B = `offered` < B on
 * (0, 1), for batch size B.
 */
function waitingRatio(offered: number, batchSize: number): number {
  if (batchSize === 1) return offered;
  let low = 0;
  let high = 1;
  while (high - low > 1e-15) {
    const middle = (low + high) / 2;
    if (middle <= low || middle >= high) break;
    const sum = (middle * (1 - middle ** batchSize)) / (1 - middle);
    if (sum < offered) low = middle;
    else high = middle;
  }
  return (low + high) / 2;
}
