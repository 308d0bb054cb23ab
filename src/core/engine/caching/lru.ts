import { absentKey, fixedTtl, type KeyModel, poissonKeyState, slidingTtl } from "./key-state.ts";
import { boundedResidence, hitRatioFromResidence, meanResidence } from "./residence-time.ts";

/**
 * LRU eviction, using Che's approximation. A key is evicted if it isn't requested within the characteristic time T, so
 * a key with request rate λ has the hit ratio h = 1 − e^(−λT).
 *
 * Sources: H. Che, Y. Tung, and Z. Wang, "Hierarchical web caching systems", IEEE JSAC 2002; justified in C. Fricker,
 * P. Robert, and J. Roberts, ITC 24 (2012). Assumes independent requests and equal object sizes. Error against exact
 * values: −3% at a capacity of 2 keys, −1% at 5, and within 0.4% at 10 or more.
 *
 * A sliding TTL of D replaces T with min(T, D) and adds no error. A fixed TTL caps the time that a key stays cached
 * (see `boundedResidence`).
 *
 * Behind another cache, the gap between requests is a constant d plus an exponential with mean m. Then h = 1 − e^(−(T −
 * d)/m) for T > d, and 0 otherwise (V. Martina, M. Garetto, and E. Leonardi, INFOCOM 2014). With a fixed TTL, such
 * requests are treated as Poisson.
 */
export const lru: KeyModel = {
  state: (group, characteristicTime, expiry) => {
    const { rate, minInterarrival } = group;
    if (rate === 0) return absentKey;
    const idleLimit = Math.min(characteristicTime, slidingTtl(expiry));
    const ttl = fixedTtl(expiry);
    if (ttl < Number.POSITIVE_INFINITY) {
      return poissonKeyState(
        hitRatioFromResidence(rate, meanResidence(boundedResidence(rate, idleLimit, ttl))),
        Math.min(idleLimit, ttl),
      );
    }
    if (idleLimit === Number.POSITIVE_INFINITY) return poissonKeyState(1, 0);
    if (minInterarrival === 0) return poissonKeyState(-Math.expm1(-rate * idleLimit), idleLimit);
    const exponentialMean = 1 / rate - minInterarrival;
    const hitRatio = idleLimit > minInterarrival ? -Math.expm1(-(idleLimit - minInterarrival) / exponentialMean) : 0;
    return {
      occupancy: Math.min(1, rate * (Math.min(idleLimit, minInterarrival) + exponentialMean * hitRatio)),
      hitRatio,
      minInterarrival: Math.max(idleLimit, minInterarrival),
      refreshRatio: 0,
    };
  },
  residence: (rate, characteristicTime, expiry) =>
    boundedResidence(rate, Math.min(characteristicTime, slidingTtl(expiry)), fixedTtl(expiry)),
};
