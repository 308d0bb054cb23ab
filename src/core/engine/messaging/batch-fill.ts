/** Batch statistics, measured from the arrival of the first item. */
export interface BatchFill {
  readonly meanItems: number;
  /** Mean time until the batch closes. */
  readonly meanMs: number;
  readonly meanItemWaitMs: number;
}

/** For larger batch sizes, the fill time is treated as constant. */
const MAX_TERMS = 10_000;

/**
 * Models a batch that closes at `size` items or `lingerMs` after the first item. Exact for Poisson arrivals at rate λ:
 * with N arrivals during the linger, the mean time spent with n additional items is P(N > n)/λ for n < size − 1. The
 * rule of thumb for an item's wait, min((size − 1)/(2λ), linger/2), is the limit at high and low rates.
 * @param size an integer, 1 or more
 * @param lingerMs 0 or more
 */
export function batchFill(size: number, lingerMs: number, arrivalsPerMs: number): BatchFill {
  if (size === 1 || lingerMs === 0 || arrivalsPerMs === 0) {
    return { meanItems: 1, meanMs: size === 1 ? 0 : lingerMs, meanItemWaitMs: size === 1 ? 0 : lingerMs };
  }
  const mean = arrivalsPerMs * lingerMs;
  if (size > MAX_TERMS) {
    const items = Math.min(size, 1 + mean);
    const ms = (items - 1) / arrivalsPerMs;
    return { meanItems: items, meanMs: ms, meanItemWaitMs: (ms * (items + 1)) / (2 * items) };
  }
  let extraItems = 0;
  let totalWait = 0;
  // Compute P(N = n) in log space so that a long linger doesn't underflow.
  let logProbability = -mean;
  let cdf = 0;
  for (let n = 0; n < size - 1; n++) {
    cdf += Math.exp(logProbability);
    logProbability += Math.log(mean) - Math.log(n + 1);
    const tailProbability = Math.max(0, 1 - cdf);
    extraItems += tailProbability;
    totalWait += (1 + n) * tailProbability;
  }
  const meanItems = 1 + extraItems;
  return {
    meanItems,
    meanMs: extraItems / arrivalsPerMs,
    meanItemWaitMs: totalWait / arrivalsPerMs / meanItems,
  };
}
