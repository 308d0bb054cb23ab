import { upperIncompleteGammaRatio } from "../latency/incomplete-gamma.ts";
import { balancedHyperexponential } from "../latency/service-moments.ts";
import { gaussQuadrature } from "./gauss-quadrature.ts";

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
