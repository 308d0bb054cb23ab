import type { Quorum } from "#src/core/engine/replication/quorum-overlap.ts";
import { exponential, seededRandom } from "./seeded-random.ts";

/**
 * Estimates the probability of a stale read by sampling the model of Bailis et al. 2012, section 4.1. Write,
 * acknowledgment, read, and response times are exponential with the given means.
 */
export function simulateStaleness(
  { replicas, writeQuorum, readQuorum }: Quorum,
  writeMs: number,
  otherMs: number,
  afterMs: number,
  draws: number,
  seed: number,
): number {
  const random = seededRandom(seed);
  let stale = 0;
  for (let draw = 0; draw < draws; draw++) {
    const timings = Array.from({ length: replicas }, () => {
      const write = exponential(random, writeMs);
      const acknowledgedAt = write + exponential(random, otherMs);
      const read = exponential(random, otherMs);
      return { write, confirmed: acknowledgedAt, read, answered: read + exponential(random, otherMs) };
    });
    const commit =
      timings.map(({ confirmed: acknowledgedAt }) => acknowledgedAt).sort((a, b) => a - b)[writeQuorum - 1] ?? 0;
    const fastest = [...timings].sort((a, b) => a.answered - b.answered).slice(0, readQuorum);
    if (fastest.every(({ write, read }) => write > commit + afterMs + read)) stale += 1;
  }
  return stale / draws;
}
