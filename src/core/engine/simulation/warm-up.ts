/** Observations are averaged in batches of this size to reduce noise (the 5 in MSER-5). */
const BATCH_SIZE = 5;
/** With fewer batches than this, the standard error is unreliable. */
const MIN_BATCHES = 10;

export type WarmUp =
  | { readonly kind: "settled"; readonly discardedObservations: number }
  /** The series is too short, or doesn't reach steady state in its first half. */
  | { readonly kind: "too-short"; readonly observations: number };

/**
 * Finds the warm-up period with MSER-5 (K. P. White, "An effective truncation heuristic for bias reduction in
 * simulation output," Simulation 69, 1997). It selects the truncation point in the first half of the series that
 * minimizes the standard error of the remaining mean. If that point is the midpoint, the run hasn't reached steady
 * state (W. W. Franklin and K. P. White, WSC 2008).
 *
 * Use this only for steady-state runs. A transient scenario, such as an outage, has no warm-up.
 * @param observations Finite values in time order.
 */
export function findWarmUp(observations: ArrayLike<number>): WarmUp {
  const tooShort = { kind: "too-short", observations: observations.length } as const;
  const batches = Math.floor(observations.length / BATCH_SIZE);
  if (batches < MIN_BATCHES) return tooShort;
  // Running Welford's algorithm backward gives the mean and squared deviations of every suffix.
  let mean = 0;
  let squares = 0;
  let best = 0;
  let minCriterion = Number.POSITIVE_INFINITY;
  const half = Math.floor(batches / 2);
  for (let first = batches - 1; first >= 0; first--) {
    const value = batchMean(observations, first);
    const remaining = batches - first;
    const deviation = value - mean;
    mean += deviation / remaining;
    squares += deviation * (value - mean);
    const criterion = squares / (remaining * remaining);
    // On a tie, prefer the shortest truncation.
    if (first <= half && criterion <= minCriterion) {
      minCriterion = criterion;
      best = first;
    }
  }
  return best === half ? tooShort : { kind: "settled", discardedObservations: best * BATCH_SIZE };
}

/**
 * Finds one warm-up period for all replications by applying MSER-5 to their pointwise average (as in P. D. Welch,
 * 1983). Truncating each replication separately is biased, because it removes busy starts and keeps idle ones. For the
 * mean queueing delay of M/M/3 at 70% load (400 runs of 6,000 visits), separate truncation was 3.8% too low and common
 * truncation was 0.6% too low.
 * @param replications Series of finite values in time order. Each is truncated to the length of the shortest.
 */
export function findCommonWarmUp(replications: readonly ArrayLike<number>[]): WarmUp {
  const length = replications.reduce((shortest, series) => Math.min(shortest, series.length), Number.POSITIVE_INFINITY);
  if (replications.length === 0) return { kind: "too-short", observations: 0 };
  const average = new Float64Array(length);
  for (const series of replications) {
    for (let index = 0; index < length; index++) average[index] = (average[index] ?? 0) + (series[index] ?? 0);
  }
  return findWarmUp(average.map((sum) => sum / replications.length));
}

function batchMean(observations: ArrayLike<number>, batch: number): number {
  let sum = 0;
  for (let index = batch * BATCH_SIZE; index < (batch + 1) * BATCH_SIZE; index++) sum += observations[index] ?? 0;
  return sum / BATCH_SIZE;
}
