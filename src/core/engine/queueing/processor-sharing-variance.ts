import { balancedHyperexponential } from "../latency/service-moments.ts";
import { hyperexponentialWaitPhases } from "./mg1-wait-distribution.ts";

/**
 * Variance that sharing one server adds to the latency T (M/G/1 processor sharing): E[Var(T | x)] over the service time
 * x, in squared mean service times. Exact for constant, exponential, and balanced hyperexponential service. Gamma
 * service is interpolated linearly in c² between the first two.
 *
 * Var(T | x) = 2/(1 − ρ)² ∫ (x − u)·P(W > u) du from 0 to x, where W is the same queue's FCFS delay (Yashkov 1983; Ott
 * 1984).
 * @param utilization ρ, above 0 and below 1
 * @param variability coefficient of variation of the service time, 0 or more
 */
export function sharingVariance(utilization: number, variability: number): number {
  const slowdown = 1 / (1 - utilization);
  const scv = variability * variability;
  if (scv > 1) {
    const { probabilities } = balancedHyperexponential(scv);
    const [shortVariance, longVariance] = sharingVarianceByPhase(utilization, variability);
    return probabilities[0] * shortVariance + probabilities[1] * longVariance;
  }
  const exponential = (2 * utilization) / (2 - utilization);
  return slowdown * slowdown * (scv * exponential + (1 - scv) * constantService(utilization));
}

/**
 * Variance term for constant service times. Uses P(wait > u) = 1 − (1 − ρ)e^(ρu) at utilization ρ, valid for u below
 * the service time (Erlang 1909).
 */
function constantService(utilization: number): number {
  // Sum the series for (e^ρ − 1 − ρ)/ρ², because the direct form loses precision at low utilization ρ.
  let term = 0.5;
  let sum = term;
  for (let k = 3; term > 1e-17 * sum; k += 1) {
    term *= utilization / k;
    sum += term;
  }
  return 2 * (0.5 - (1 - utilization) * sum);
}

/**
 * Returns `sharingVariance` separately for short and long requests (hyperexponential phases): 2/(1 − ρ)² Σ cₖm/(κₖ +
 * 1/m), where P(W > u) = Σ cₖe^(−κₖu) and m is the phase's mean.
 * @param variability above 1
 */
export function sharingVarianceByPhase(utilization: number, variability: number): readonly [number, number] {
  const slowdown = 1 / (1 - utilization);
  const phases = hyperexponentialWaitPhases(utilization, variability);
  const phaseVariance = (mean: number): number =>
    2 * slowdown * slowdown * phases.reduce((sum, { weight, rate }) => sum + (weight * mean) / (rate + 1 / mean), 0);
  const { means } = balancedHyperexponential(variability * variability);
  return [phaseVariance(means[0]), phaseVariance(means[1])];
}
