import { waitRatioMDc } from "./mdc-cosmetatos.ts";

/**
 * Factor by which service variability scales a server pool's mean queueing delay (M/G/c over M/M/c): (1 + c²)/((1 −
 * c²)/R + 2c²), where R is the factor for constant service (Kimura 1986). Exact for exponential service and for one
 * server, and as accurate as R for constant service. For ρ ≥ 0.7, the error is 0.5% up to c² = 1 and 1.5% up to c² = 4.
 * At lower loads, it's 4–7%.
 * @param servers c, an integer of 1 or more
 * @param utilization ρ, above 0 and at most 1
 * @param serviceScv squared coefficient of variation c² of the service time, 0 to 4 (the denominator nears 0 above 4)
 */
export function waitRatioMGc(servers: number, utilization: number, serviceScv: number): number {
  const deterministic = waitRatioMDc(servers, utilization);
  return (1 + serviceScv) / ((1 - serviceScv) / deterministic + 2 * serviceScv);
}
