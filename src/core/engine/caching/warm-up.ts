import { type DemandClass, sumOverKeys, totalRate } from "./cache-demand.ts";
import { solveIncreasing } from "./solve-increasing.ts";

/**
 * Hit ratio at time t after a cold start, before the cache fills: Σ p·(1 − e^(−λt)), where λ is a key's request rate
 * and p is its fraction of all requests. Exact for independent Poisson requests.
 */
function hitRatioWhileFilling(demand: readonly DemandClass[], time: number): number {
  return sumOverKeys(demand, ({ rate }) => rate * -Math.expm1(-rate * time)) / totalRate(demand);
}

/**
 * Time for a cold cache to reach the given fraction of its steady-state hit ratio. The result is capped at the time t
 * that fills the cache, Σ (1 − e^(−λt)) = capacity, because LRU reaches steady state then. The same cap is used with a
 * TTL and for policies that converge later.
 */
export function warmUpTime(
  demand: readonly DemandClass[],
  capacityKeys: number,
  steadyHitRatio: number,
  fraction: number,
): number {
  const total = totalRate(demand);
  if (steadyHitRatio <= 0 || total === 0) return 0;
  const requestedKeys = demand.reduce((keys, group) => keys + (group.rate > 0 ? group.keys : 0), 0);
  const fillTime =
    capacityKeys >= requestedKeys
      ? Number.POSITIVE_INFINITY
      : solveIncreasing(
          (time) => sumOverKeys(demand, ({ rate }) => -Math.expm1(-rate * time)),
          capacityKeys,
          capacityKeys / total,
        );
  const warmTime = solveIncreasing((time) => hitRatioWhileFilling(demand, time), fraction * steadyHitRatio, 1 / total);
  return Math.min(fillTime, warmTime);
}
