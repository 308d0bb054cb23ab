import { zipfPopularity } from "./zipf.ts";

/**
 * A group of `keys` equally popular keys, each requested `rate` times per time unit. The caller chooses the unit. For
 * plain Zipf demand, the total rate across all keys is 1.
 */
export interface DemandClass {
  readonly keys: number;
  readonly rate: number;
  /**
   * Minimum time between two requests for one key. It's 0 for Poisson requests, but positive behind another cache,
   * which must evict a key before it can miss again. Always below the mean time between requests.
   */
  readonly minInterarrival: number;
}

/** Independent Poisson requests with Zipf popularity, normalized to a total rate of 1. */
export function zipfDemand(keyCount: number, skew: number): readonly DemandClass[] {
  return zipfPopularity(keyCount, skew).map(({ keys, probability }) => ({
    keys,
    rate: probability,
    minInterarrival: 0,
  }));
}

export function totalRate(demand: readonly DemandClass[]): number {
  let total = 0;
  for (const { keys, rate } of demand) total += keys * rate;
  return total;
}

export function sumOverKeys(demand: readonly DemandClass[], valuePerKey: (group: DemandClass) => number): number {
  let sum = 0;
  for (const group of demand) sum += group.keys * valuePerKey(group);
  return sum;
}
