import { clamp } from "#src/core/util/numbers.ts";

/**
 * Factor by which timing variability scales one server's mean queueing delay (GI/G/1 over M/M/1): (arrivalScv +
 * serviceScv)/2 · g, where g < 1 corrects Kingman's bound (Krämer and Langenbach-Belz 1976). Exact for Poisson
 * arrivals.
 * @param utilization ρ, above 0 and at most 1
 * @param arrivalScv squared coefficient of variation of the interarrival time, 0 or more
 * @param serviceScv squared coefficient of variation of the service time, 0 or more
 */
export function waitRatioGG1(utilization: number, arrivalScv: number, serviceScv: number): number {
  const sum = arrivalScv + serviceScv;
  if (sum === 0) return 0;
  const excess = 1 - arrivalScv;
  const exponent =
    arrivalScv <= 1
      ? (-2 * (1 - utilization) * excess * excess) / (3 * utilization * sum)
      : ((1 - utilization) * excess) / (arrivalScv + 4 * serviceScv);
  return (sum / 2) * Math.exp(exponent);
}

/**
 * Probability of queueing at one server with any timing variability (GI/G/1; Krämer and Langenbach-Belz 1976, as given
 * in Whitt 1983, equations 49–50). For Poisson arrivals, it's exact and equals ρ.
 * @param utilization ρ, 0 to 1
 * @param arrivalScv squared coefficient of variation of the interarrival time, 0 or more
 * @param serviceScv squared coefficient of variation of the service time, 0 or more
 */
export function waitProbabilityGG1(utilization: number, arrivalScv: number, serviceScv: number): number {
  const rho = utilization;
  const squares = rho * rho * (4 * arrivalScv + serviceScv);
  const h =
    arrivalScv <= 1
      ? (1 + arrivalScv + rho * serviceScv) / (1 + rho * (serviceScv - 1) + squares)
      : (4 * rho) / (arrivalScv + squares);
  return clamp(rho + (arrivalScv - 1) * rho * (1 - rho) * h, 0, 1);
}

/**
 * Factor by which arrival and service variability scale a server pool's mean queueing delay (GI/G/c over M/M/c; Whitt
 * 1993, "Approximations for the GI/G/m queue", equations 2.10–2.25). The error against exact and simulated values
 * ranges from 2% (variance / mean² = 9, ρ ≥ 0.9) to 9% (ρ = 0.7). It's much larger if the delay is negligible.
 * @param servers c, an integer of 1 or more
 * @param utilization ρ, above 0 and at most 1
 * @param arrivalScv squared coefficient of variation of the interarrival time, 0 or more
 * @param serviceScv squared coefficient of variation of the service time, 0 or more
 */
export function waitRatioGGc(servers: number, utilization: number, arrivalScv: number, serviceScv: number): number {
  const mean = (arrivalScv + serviceScv) / 2;
  if (mean === 0) return 0;
  return correction(servers, utilization, arrivalScv, serviceScv) * mean;
}

function correction(servers: number, utilization: number, arrivalScv: number, serviceScv: number): number {
  const gamma = Math.min(
    0.24,
    ((1 - utilization) * (servers - 1) * (Math.sqrt(4 + 5 * servers) - 2)) / (16 * servers * utilization),
  );
  const phi1 = 1 + gamma;
  const phi2 = 1 - 4 * gamma;
  const phi3 = phi2 * Math.exp((-2 * (1 - utilization)) / (3 * utilization));
  const phi4 = Math.min(1, (phi1 + phi3) / 2);
  const mean = (arrivalScv + serviceScv) / 2;
  const psi = mean >= 1 ? 1 : phi4 ** (2 * (1 - mean));
  if (arrivalScv >= serviceScv) {
    return (4 * (arrivalScv - serviceScv) * phi1 + serviceScv * psi) / (4 * arrivalScv - 3 * serviceScv);
  }
  return ((serviceScv - arrivalScv) * phi3 + (serviceScv + 3 * arrivalScv) * psi) / (2 * arrivalScv + 2 * serviceScv);
}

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

/**
 * Mean queueing delay with constant service times relative to exponential ones (M/D/c over M/M/c): ½(1 + γ), where γ =
 * (1−ρ)(c−1)(√(4+5c) − 2)/(16ρc) (Cosmetatos 1975). Exact for one server and in heavy traffic, and within 1% for ρ ≥
 * 0.7. Because γ diverges at low load, the ratio is capped at its true upper bound of 1.
 * @param servers c, an integer of 1 or more
 * @param utilization ρ, above 0 and at most 1
 */
function waitRatioMDc(servers: number, utilization: number): number {
  const gamma = ((1 - utilization) * (servers - 1) * (Math.sqrt(4 + 5 * servers) - 2)) / (16 * utilization * servers);
  return Math.min(1, (1 + gamma) / 2);
}
