import { addTo } from "#src/core/util/collections.ts";
import type { ArrivalTail } from "./arrival-tail.ts";

/** The fraction of requests that arrive in batches of a given size (1 or more). The fractions sum to 1. */
export interface BatchSizeFraction {
  readonly size: number;
  readonly fraction: number;
}

export interface BatchArrivalSolution {
  readonly rejectedFraction: number;
  /**
   * Element k is the probability that an accepted request finds all servers busy and at least k requests queued,
   * including earlier members of its batch.
   */
  readonly seen: ArrivalTail;
}

/** Markov chains with more states are too expensive to solve. */
const MAX_STATES = 20_000;
const NEGLIGIBLE = 1e-14;
const RESCALE_THRESHOLD = 1e200;

/**
 * Exactly solves a server pool whose requests arrive in batches of random size X (M^X/M/c). With a queue limit, the
 * part of a batch that fits is accepted. The state probabilities π at offered load a follow from level crossing:
 * π(n+1)·min(n+1, c) = a/E[X]·Σ π(i)·P(X > n − i) (Chaudhry and Templeton 1983, "A First Course in Bulk Queues",
 * section 3.2). Returns null if the chain has too many states.
 * @param offeredLoad in erlangs, above 0, and below `servers` if the queue is unbounded
 * @param queueLimit max queue length, or null if unbounded
 */
export function solveBatchArrivalQueue(
  servers: number,
  offeredLoad: number,
  queueLimit: number | null,
  batchSizes: readonly BatchSizeFraction[],
): BatchArrivalSolution | null {
  const last = queueLimit === null ? MAX_STATES : servers + queueLimit;
  if (last > MAX_STATES || (queueLimit === null && offeredLoad >= servers)) return null;
  const meanSize = 1 / batchSizes.reduce((sum, { size, fraction }) => sum + fraction / size, 0);
  const largest = Math.max(...batchSizes.map(({ size }) => size));
  /** Element k is the probability that a batch has more than k requests. */
  const sizeTail = Array.from({ length: largest }, (_, k) =>
    batchSizes.reduce((sum, { size, fraction }) => sum + (size > k ? (fraction / size) * meanSize : 0), 0),
  );
  const states: number[] = [1];
  let total = 1;
  for (let n = 0; n < last; n++) {
    let up = 0;
    for (let k = 0; k < largest && k <= n; k++) up += (states[n - k] ?? 0) * (sizeTail[k] ?? 0);
    const next = ((offeredLoad / meanSize) * up) / Math.min(n + 1, servers);
    states.push(next);
    total += next;
    if (next > RESCALE_THRESHOLD) {
      states.forEach((value, index) => {
        states[index] = value / RESCALE_THRESHOLD;
      });
      total /= RESCALE_THRESHOLD;
    }
    if (queueLimit === null && n >= servers && next < NEGLIGIBLE * total) break;
    if (queueLimit === null && n === last - 1) return null;
  }
  // The rate of arrivals that find m requests in the system equals the transition rate from m to m + 1.
  const seenProbabilities = states
    .slice(1)
    .map((state, m) => (state * Math.min(m + 1, servers)) / (offeredLoad * total));
  const accepted = seenProbabilities.reduce((sum, fraction) => sum + fraction, 0);
  const seen = new Float64Array(Math.max(0, seenProbabilities.length - servers));
  let above = 0;
  for (let k = seen.length - 1; k >= 0; k--) {
    above += (seenProbabilities[servers + k] ?? 0) / accepted;
    seen[k] = Math.min(1, above);
  }
  return { rejectedFraction: queueLimit === null ? 0 : Math.max(0, 1 - accepted), seen };
}

/**
 * Returns the batch size distribution at one of several queues. `routing` is either round-robin or the probability that
 * two independently routed requests go to the same queue.
 */
export function batchSizesPerQueue(
  batchSizes: readonly BatchSizeFraction[],
  queues: number,
  routing: number | "round-robin",
): readonly BatchSizeFraction[] {
  const found = new Map<number, number>();
  const add = (size: number, fraction: number): void => {
    if (size > 0 && fraction > 0) addTo(found, size, fraction);
  };
  for (const { size, fraction } of batchSizes) {
    if (routing === "round-robin") {
      const baseSize = Math.floor(size / queues);
      const remainder = size % queues;
      add(baseSize + 1, (fraction * remainder * (baseSize + 1)) / size);
      add(baseSize, (fraction * (queues - remainder) * baseSize) / size);
      continue;
    }
    // The number of other batch members that go to the same queue is binomial.
    let probability = (1 - routing) ** (size - 1);
    for (let others = 0; others < size; others++) {
      add(others + 1, fraction * (routing === 1 ? Number(others === size - 1) : probability));
      probability *= (((size - 1 - others) / (others + 1)) * routing) / (1 - routing);
    }
  }
  return [...found].map(([size, fraction]) => ({ size, fraction }));
}
