import { upperIncompleteGammaRatio } from "../latency/incomplete-gamma.ts";
import { balancedHyperexponential } from "../latency/service-moments.ts";
import { gaussQuadrature } from "./gauss-quadrature.ts";

/**
 * Exact probability σ of queueing at one of N single servers that receive Poisson traffic round-robin (E_N/M/1). σ is
 * the root below 1 of σ = (Nρ/(Nρ + 1 − σ))^N (Kleinrock 1975, section 6.4, GI/M/1). For mean service time S, a nonzero
 * delay is exponential with rate (1 − σ)/S, so the mean delay is Sσ/(1 − σ).
 * @param phases N, an integer of 1 or more (1 is M/M/1, and a large N approaches D/M/1)
 * @param utilization ρ per server, above 0 and below 1
 */
export function waitProbabilityErlangM1(phases: number, utilization: number): number {
  if (phases === 1) return utilization;
  const scale = 1 / (phases * utilization);
  // Find x, the probability of not waiting, from −ln(1 − x) = N ln(1 + x/(Nρ)). The difference is convex, so after a
  // few fixed-point steps, Newton's method converges from the right.
  let x = 1;
  for (let step = 0; step < 4; step += 1) x = -Math.expm1(-phases * Math.log1p(x * scale));
  for (let step = 0; step < 60 && x < 1; step += 1) {
    const difference = -Math.log1p(-x) - phases * Math.log1p(x * scale);
    const slope = 1 / (1 - x) - (phases * scale) / (1 + x * scale);
    const next = x - difference / slope;
    if (!(next > 0) || Math.abs(next - x) <= 1e-16 * x) break;
    x = next;
  }
  return Math.exp(-phases * Math.log1p(x * scale));
}

/** Dividing by a smaller probability would overflow within one step of the recursion. */
const MIN_PROBABILITY = 1e-150;

/**
 * Exact probability of queueing at one of N groups of c exponential servers that receive Poisson traffic round-robin
 * (E_N/M/c). A nonzero delay is exponential with rate c(1 − σ)/S, with σ from `waitProbabilityErlangM1`.
 *
 * The chain counts arrival stages, N per request. Flow up from stage m balances service completions from m + 1 … m + N.
 * Each probability is therefore a positive sum of higher ones, starting from the geometric tail of GI/M/c (Takács 1962;
 * Neuts 1981).
 * @param phases N, an integer of 1 or more
 * @param servers c, an integer of 1 or more. Takes O(N·c) time.
 * @param utilization ρ per server, above 0 and below 1
 */
export function waitProbabilityErlangMMc(phases: number, servers: number, utilization: number): number {
  const sigma = waitProbabilityErlangM1(phases, utilization);
  if (sigma < MIN_PROBABILITY) return 0;
  const stageRate = phases * servers * utilization;
  const ratio = (phases * utilization) / (phases * utilization + 1 - sigma);
  // Cumulative probabilities of arrival stages 0 … r with one more request present, relative to the last stage before
  // all servers are busy.
  let sums = new Float64Array(phases);
  for (let r = 0, stage = 1, sum = 0; r < phases; r += 1) {
    stage *= ratio;
    sum += stage;
    sums[r] = sum;
  }
  let waiting = sigma / (1 - sigma);
  let total = waiting;
  for (let requests = servers - 1; requests >= 0; requests -= 1) {
    const stages = new Float64Array(phases);
    let later = 0;
    for (let r = phases - 1; r >= 0; r -= 1) {
      const stage = (requests * later + (requests + 1) * (sums[r] ?? 0)) / stageRate;
      stages[r] = stage;
      later += stage;
    }
    // The gap between arrivals is modeled as a series of stages, so a request arrives in the last one.
    const found = stages[phases - 1] ?? 0;
    total += found;
    // Below the mean number of busy servers, the probabilities only decrease, so stop once they're negligible.
    if (requests < servers * utilization && later < 1e-18 * total) break;
    const scale = later > 1e100 ? 1 / later : 1;
    let sum = 0;
    for (let r = 0; r < phases; r += 1) {
      sum += (stages[r] ?? 0) * scale;
      stages[r] = sum;
    }
    sums = stages;
    waiting *= scale;
    total *= scale;
  }
  return waiting / total;
}

const NODES = 24;
/** Maximum number of arrivals counted during one service. */
const MAX_ARRIVALS = 10_000;

/**
 * Rejection rate B of servers with no queue behind a round-robin balancer (Erlang interarrival times).
 *
 * For one server and any service distribution, it's E[m]/(1 + E[m]), where m is the number of arrivals during a
 * service. For c servers, 1/B = Σ C(c, j)·Π (1 − φ(i))/φ(i), where φ is the interarrival transform (Takács 1962,
 * GI/M/c/c). That's exact for exponential service and is used as an approximation otherwise.
 * @param offeredLoad in erlangs, above 0
 * @param variability coefficient of variation of the service time
 */
export function erlangArrivalsBlocking(
  phases: number,
  servers: number,
  offeredLoad: number,
  variability: number,
): number {
  const perService = phases * offeredLoad;
  /**
   * Mean arrivals during an exponential time with this rate: φ/(1 − φ), where φ is the interarrival time's Laplace
   * transform.
   */
  const duringExponential = (rate: number): number => 1 / Math.expm1(phases * Math.log1p(rate / perService));
  if (servers === 1) {
    const meanArrivals = arrivalsDuring(variability, duringExponential, (duration) =>
      duringConstant(phases, perService * duration),
    );
    return meanArrivals / (1 + meanArrivals);
  }
  let sum = 1;
  let term = 1;
  for (let j = 1; j <= servers; j++) {
    term *= (servers - j + 1) / j / duringExponential(j);
    sum += term;
  }
  return 1 / sum;
}

/** Mean arrivals during a service time with mean 1. */
function arrivalsDuring(
  variability: number,
  duringExponential: (rate: number) => number,
  duringTime: (duration: number) => number,
): number {
  if (variability === 1) return duringExponential(1);
  if (variability > 1) {
    const { probabilities, means } = balancedHyperexponential(variability * variability);
    return probabilities.reduce(
      (sum, probability, phase) => sum + probability * duringExponential(1 / (means[phase] ?? 1)),
      0,
    );
  }
  if (variability === 0) return duringTime(1);
  // Average over the gamma-distributed service time (Gauss–Laguerre quadrature).
  const shape = 1 / (variability * variability);
  const { nodes, weights } = gaussQuadrature(
    Array.from({ length: NODES }, (_, k) => 2 * k + shape),
    Array.from({ length: NODES - 1 }, (_, k) => Math.sqrt((k + 1) * (k + shape))),
  );
  return nodes.reduce((sum, node, k) => sum + (weights[k] ?? 0) * duringTime(node / shape), 0);
}

/** Mean arrivals in an interval of `meanPhases` stages on average, if each arrival takes `phases` stages. */
function duringConstant(phases: number, meanPhases: number): number {
  let sum = 0;
  for (let arrival = 1; arrival < MAX_ARRIVALS; arrival++) {
    const probability = 1 - upperIncompleteGammaRatio(arrival * phases, meanPhases);
    sum += probability;
    if (probability < 1e-14) break;
  }
  return sum;
}
