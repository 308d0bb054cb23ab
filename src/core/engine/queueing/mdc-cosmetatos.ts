/**
 * Mean queueing delay with constant service times relative to exponential ones (M/D/c over M/M/c): ½(1 + γ), where γ =
 * (1−ρ)(c−1)(√(4+5c) − 2)/(16ρc) (Cosmetatos 1975). Exact for one server and in heavy traffic, and within 1% for ρ ≥
 * 0.7. Because γ diverges at low load, the ratio is capped at its true upper bound of 1.
 * @param servers c, an integer of 1 or more
 * @param utilization ρ, above 0 and at most 1
 */
export function waitRatioMDc(servers: number, utilization: number): number {
  const gamma = ((1 - utilization) * (servers - 1) * (Math.sqrt(4 + 5 * servers) - 2)) / (16 * utilization * servers);
  return Math.min(1, (1 + gamma) / 2);
}
