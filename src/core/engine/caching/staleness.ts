import { ratioOrZero } from "#src/core/util/numbers.ts";
import type { DemandClass } from "./cache-demand.ts";
import { meanAgeAtHit, staleHitFraction } from "./residence-time.ts";
import type { SteadyCache } from "./steady-cache.ts";

export interface Staleness {
  /** Fraction of all reads that return stale data. */
  readonly staleReadFraction: number;
  /** Mean entry age at a hit, in the time unit of the request rates. Infinity if some entries are never evicted. */
  readonly meanAge: number;
}

/**
 * Computes stale reads if writes bypass the cache, so that entries leave only through expiry or eviction.
 *
 * Writes are Poisson and have the same key popularity as reads. If a key is written at rate ω, an entry of age a is
 * stale with probability 1 − e^(−ωa). Its age at a hit follows the age distribution of a renewal process (D. R. Cox,
 * "Renewal Theory", 1962).
 * @param popularity write rates that sum to 1, for the same groups of keys as `demand`
 * @param writeRate total writes per time unit of `demand`
 */
export function stalenessOf(
  popularity: readonly DemandClass[],
  demand: readonly DemandClass[],
  cache: SteadyCache,
  writeRate: number,
): Staleness {
  let requests = 0;
  let hits = 0;
  let stale = 0;
  let age = 0;
  demand.forEach((group, index) => {
    const weight = group.keys * group.rate;
    requests += weight;
    const hit = weight * (cache.states[index]?.hitRatio ?? 0);
    if (hit === 0) return;
    const residence = cache.residenceOf(group.rate);
    hits += hit;
    stale += hit * staleHitFraction(residence, (popularity[index]?.rate ?? 0) * writeRate);
    age += hit * meanAgeAtHit(residence);
  });
  return { staleReadFraction: ratioOrZero(stale, requests), meanAge: ratioOrZero(age, hits) };
}
