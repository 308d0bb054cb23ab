/** Up to this many servers, the simple Erlang B loop is as fast as the series. */
const RECURSION_LIMIT = 200;

/**
 * Erlang B formula: the probability that all servers are busy in M/G/c/c (Erlang 1917).
 *
 * Uses the recursion B(k) = aB(k−1)/(k + aB(k−1)) (Jagerman 1974). For many servers, uses the ratio of the Poisson PMF
 * to its CDF in the saddle-point form of Loader 2000, which avoids overflow and precision loss.
 * @param servers c, an integer of 0 or more (tens of millions are supported)
 * @param offeredLoad arrival rate times mean service time, in erlangs, 0 or more
 * @returns a probability, accurate to about 1e-13, in O(√c) time
 */
export function erlangB(servers: number, offeredLoad: number): number {
  if (offeredLoad === 0) return servers === 0 ? 1 : 0;
  if (servers <= RECURSION_LIMIT) {
    let blocking = 1;
    for (let k = 1; k <= servers; k += 1) {
      const product = offeredLoad * blocking;
      blocking = product / (k + product);
    }
    return blocking;
  }
  return offeredLoad > servers ? 1 / partialSum(servers, offeredLoad) : poissonRatio(servers, offeredLoad);
}

/** Returns 1 / P(all c servers busy) = Σ c(c−1)…(c−k+1)/a^k, whose terms decrease if the load a exceeds c. */
function partialSum(servers: number, offeredLoad: number): number {
  let term = 1;
  let sum = 1;
  for (let k = 0; k < servers && term > sum * 1e-17; k += 1) {
    term *= (servers - k) / offeredLoad;
    sum += term;
  }
  return sum;
}

/**
 * Probability that all c servers are busy: P(N = c)/(1 − P(N > c)) for Poisson N with mean `offeredLoad` ≤ c, which
 * keeps P(N > c) below ½.
 */
function poissonRatio(servers: number, offeredLoad: number): number {
  const probability = poissonProbability(servers, offeredLoad);
  let term = 1;
  let above = 0;
  for (let k = servers + 1; term > 1e-17 * above; k += 1) {
    term *= offeredLoad / k;
    above += term;
    if (term === 0) break;
  }
  return probability / (1 - probability * above);
}

/**
 * Poisson PMF, with relative error near 1e-15 even if the factorial would overflow (Loader 2000, "Fast and accurate
 * computation of binomial probabilities").
 * @param count an integer, 0 or more
 * @param mean above 0
 */
export function poissonProbability(count: number, mean: number): number {
  if (count === 0) return Math.exp(-mean);
  return Math.exp(-stirlingError(count) - deviance(count, mean)) / Math.sqrt(2 * Math.PI * count);
}

/**
 * Error of Stirling's factorial approximation: ln n! − ln(√(2πn)(n/e)^n), directly for n < 16 and by its asymptotic
 * series otherwise.
 */
function stirlingError(count: number): number {
  if (count < 16) {
    let logFactorial = 0;
    for (let k = 2; k <= count; k += 1) logFactorial += Math.log(k);
    return logFactorial - (count + 0.5) * Math.log(count) + count - 0.5 * Math.log(2 * Math.PI);
  }
  const inverse = 1 / count;
  const square = inverse * inverse;
  return inverse * (1 / 12 - square * (1 / 360 - square * (1 / 1260 - square * (1 / 1680 - square / 1188))));
}

/** Computes x ln(x/m) + m − x. Uses a series to avoid cancellation if x is close to m. */
function deviance(count: number, mean: number): number {
  if (Math.abs(count - mean) >= 0.1 * (count + mean)) return count * Math.log(count / mean) + mean - count;
  const ratio = (count - mean) / (count + mean);
  let sum = (count - mean) * ratio;
  let term = 2 * count * ratio;
  for (let k = 1; ; k += 1) {
    term *= ratio * ratio;
    const next = sum + term / (2 * k + 1);
    if (next === sum) return next;
    sum = next;
  }
}

/**
 * Erlang C formula: the probability that an arrival waits in M/M/c. Uses C = B/(1 − ρ + ρB) with ρ = a/c, which is
 * numerically stable for any c (Erlang 1917).
 * @param servers c, an integer of 1 or more
 * @param offeredLoad a, the arrival rate times the mean service time, in erlangs, 0 or more
 * @returns a probability, accurate to about 1e-13, or 1 if a ≥ c
 */
export function erlangC(servers: number, offeredLoad: number): number {
  if (offeredLoad >= servers) return 1;
  const blocking = erlangB(servers, offeredLoad);
  const utilization = offeredLoad / servers;
  return blocking / ((servers - offeredLoad) / servers + utilization * blocking);
}

/**
 * Mean queueing delay of a server pool (M/M/c), in mean service times: P(wait)/(c − a) (Erlang 1917). Returns Infinity
 * if a ≥ c.
 * @param servers c, an integer of 1 or more
 * @param offeredLoad a in erlangs, 0 or more
 */
export function meanWaitMMc(servers: number, offeredLoad: number): number {
  if (offeredLoad >= servers) return Number.POSITIVE_INFINITY;
  return erlangC(servers, offeredLoad) / (servers - offeredLoad);
}
