/**
 * Metrics of a resource that serves both blocking pools and fixed-rate traffic, indexed by the number of pool requests
 * present.
 */
export interface MixedStationMetrics {
  /** Mean number of servers that are serving pool requests. */
  readonly busy: Float64Array;
  /** Probability that the next arrival queues. */
  readonly waitProbability: Float64Array;
}

/**
 * Solves a resource with exponential servers that serves both fixed-rate (open) traffic and a fixed number of blocking
 * callers (closed) (Baskett, Chandy, Muntz, and Palacios 1975). Summing over the number of open requests leaves a
 * load-dependent server for the closed workload. States with an idle server form a partial exponential series. The
 * other states follow by Pascal's rule, which avoids subtraction.
 * @param openLoad mean number of servers that open traffic occupies, less than `servers`
 */
export function solveMixedStation(servers: number, openLoad: number, maxCount: number): MixedStationMetrics {
  const { terms, sums } = exponentialSeries(openLoad, servers);
  const [busy, waitProbability] = [new Float64Array(maxCount + 1), new Float64Array(maxCount + 1)];
  let [logAllBusy, previousLogTotal] = [Number.NEGATIVE_INFINITY, 0];
  for (let count = 0; count <= maxCount; count++) {
    logAllBusy =
      logSum(logAt(terms, servers - count), logAllBusy + Math.log(count / servers)) - Math.log1p(-openLoad / servers);
    const logTotal = logSum(logAt(sums, servers - count - 1), logAllBusy);
    busy[count] = count > 0 ? count * Math.exp(previousLogTotal - logTotal) : 0;
    waitProbability[count] = Math.exp(logAllBusy - logTotal);
    previousLogTotal = logTotal;
  }
  return { busy, waitProbability };
}

/** Returns the logarithms of xⁿ/n! and of its partial sums, for n up to `maxCount`. */
export function exponentialSeries(x: number, maxCount: number): { terms: Float64Array; sums: Float64Array } {
  const [terms, sums] = [new Float64Array(maxCount + 1), new Float64Array(maxCount + 1)];
  for (let n = 1; n <= maxCount; n++) {
    terms[n] = logAt(terms, n - 1) + Math.log(x / n);
    sums[n] = logSum(logAt(sums, n - 1), logAt(terms, n));
  }
  return { terms, sums };
}

export function logAt(logs: Float64Array, index: number): number {
  return (index < 0 ? undefined : logs[index]) ?? Number.NEGATIVE_INFINITY;
}

export function logSum(first: number, second: number): number {
  const larger = Math.max(first, second);
  return Number.isFinite(larger) ? larger + Math.log1p(Math.exp(-Math.abs(first - second))) : larger;
}
