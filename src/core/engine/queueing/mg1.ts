import { serviceMoments } from "../latency/service-moments.ts";

/**
 * Exact mean queueing delay of one server with service time S (M/G/1), in mean service times: ρE[S²]/(2(1−ρ))
 * (Pollaczek 1930; Khinchine 1932).
 * @param utilization ρ, in [0, 1)
 * @param variability coefficient of variation of the service time, 0 or more
 */
export function meanWaitMG1(utilization: number, variability: number): number {
  return (utilization * serviceMoments(variability).second) / (2 * (1 - utilization));
}

/**
 * Exact mean square of one server's queueing delay W for service time S (M/G/1), in squared mean service times: E[W²] =
 * 2E[W]² + ρE[S³]/(3(1−ρ)) (Takács 1962).
 * @param utilization ρ, in [0, 1)
 * @param variability coefficient of variation of the service time, 0 or more
 */
export function secondMomentOfWaitMG1(utilization: number, variability: number): number {
  const mean = meanWaitMG1(utilization, variability);
  return 2 * mean * mean + (utilization * serviceMoments(variability).third) / (3 * (1 - utilization));
}

/**
 * Variance / mean² of the nonzero queueing delay at one server with service time S (M/G/1): 2ρ − 1 +
 * 4(1−ρ)E[S³]/(3E[S²]²). It's 1 for exponential service and ranges from 1/3 to 1 for constant service.
 * @param utilization ρ, 0 or more, clamped to 1
 * @param variability coefficient of variation of the service time, 0 or more
 */
export function conditionalWaitScv(utilization: number, variability: number): number {
  const rho = Math.min(1, utilization);
  const { second, third } = serviceMoments(variability);
  return 2 * rho - 1 + (4 * (1 - rho) * third) / (3 * second * second);
}
