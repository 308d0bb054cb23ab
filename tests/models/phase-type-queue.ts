/**
 * A server pool with two-stage service times and queue timeouts (M/PH/c+M). Its exact solution is the reference for
 * testing the approximation.
 */
export interface PhaseChain {
  readonly servers: number;
  readonly offeredLoad: number;
  /** Service time variance / mean²: 0.5 (Erlang-2), or above 1 (hyperexponential with balanced means). */
  readonly scv: number;
  readonly patience: number;
}

export interface PhaseChainSolution {
  readonly abandonedFraction: number;
  readonly meanWait: number;
}

/**
 * Computes the long-run probability of each state by Gauss–Seidel iteration. State (n, k) has n requests in the system,
 * k of them in the first service stage. Ignores values of n with negligible probability.
 */
export function solvePhaseChain({ servers, offeredLoad, scv, patience }: PhaseChain): PhaseChainSolution {
  const isErlang = scv < 1;
  const firstPhaseProbability = isErlang ? 1 : (1 + Math.sqrt((scv - 1) / (scv + 1))) / 2;
  const [first, second] = isErlang ? [2, 2] : [2 * firstPhaseProbability, 2 * (1 - firstPhaseProbability)];
  const maxPopulation = Math.ceil(servers + offeredLoad * patience + 8 * Math.sqrt(offeredLoad * patience) + 30);
  const width = servers + 1;
  const p = new Float64Array((maxPopulation + 1) * width).fill(1 / (maxPopulation + 1) / width);
  const at = (n: number, k: number): number =>
    n < 0 || n > maxPopulation || k < 0 || k > Math.min(n, servers) ? 0 : (p[n * width + k] ?? 0);
  const startProbability = (phase: 0 | 1): number => (phase === 0 ? firstPhaseProbability : 1 - firstPhaseProbability);
  // Rates of entering and leaving the state with n requests, k of them in the first service stage.
  const inflow = (n: number, k: number): number => {
    let rate = 0;
    if (n <= servers)
      rate += offeredLoad * (at(n - 1, k - 1) * startProbability(0) + at(n - 1, k) * startProbability(1));
    else rate += offeredLoad * at(n - 1, k);
    if (n + 1 <= maxPopulation) {
      const busyServers = Math.min(n + 1, servers);
      const hasQueue = n + 1 > servers;
      rate += (Math.max(0, n + 1 - servers) / patience) * (hasQueue ? at(n + 1, k) : 0);
      // A request finishes after its second service stage, or after either if hyperexponential. The next queued one
      // then starts.
      const endsInFirst = isErlang ? 0 : first;
      if (hasQueue) {
        rate +=
          at(n + 1, k) * k * endsInFirst * startProbability(0) +
          at(n + 1, k + 1) * (k + 1) * endsInFirst * startProbability(1);
        rate +=
          at(n + 1, k - 1) * (busyServers - k + 1) * second * startProbability(0) +
          at(n + 1, k) * (busyServers - k) * second * startProbability(1);
      } else {
        rate += at(n + 1, k + 1) * (k + 1) * endsInFirst + at(n + 1, k) * (busyServers - k) * second;
      }
    }
    if (isErlang) rate += at(n, k + 1) * (k + 1) * first;
    return rate;
  };
  const outflow = (n: number, k: number): number =>
    (n < maxPopulation ? offeredLoad : 0) +
    k * first +
    (Math.min(n, servers) - k) * second +
    Math.max(0, n - servers) / patience;
  for (let sweep = 0; sweep < 4000; sweep += 1) {
    let change = 0;
    let total = 0;
    for (let n = 0; n <= maxPopulation; n += 1) {
      for (let k = 0; k <= Math.min(n, servers); k += 1) {
        const next = inflow(n, k) / outflow(n, k);
        change += Math.abs(next - at(n, k));
        p[n * width + k] = next;
        total += next;
      }
    }
    for (let i = 0; i < p.length; i += 1) p[i] = (p[i] ?? 0) / total;
    if (sweep > 20 && change < 1e-9) break;
  }
  let waiting = 0;
  let total = 0;
  for (let n = 0; n <= maxPopulation; n += 1) {
    for (let k = 0; k <= Math.min(n, servers); k += 1) {
      total += at(n, k);
      waiting += at(n, k) * Math.max(0, n - servers);
    }
  }
  const meanWait = waiting / total / offeredLoad;
  return { abandonedFraction: meanWait / patience, meanWait };
}
