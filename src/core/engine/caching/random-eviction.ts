import { absentKey, fixedTtl, type KeyModel, poissonKeyState, slidingTtl, type TimeToLive } from "./key-state.ts";
import { boundedResidence, exponentialResidence, hitRatioFromResidence, meanResidence } from "./residence-time.ts";

/**
 * Random eviction. A key with request rate λ stays cached for an exponential time with mean T, regardless of requests.
 *
 * Without a TTL, the hit ratio equals FIFO's exactly: λT / (1 + λT) (E. Gelenbe, IEEE Trans. Computers 22, 1973). With
 * a fixed TTL of D, the mean time cached is T·(1 − e^(−D/T)). With a sliding TTL, the hit ratio is λ / (λ + 1/T) · (1 −
 * e^(−(λ + 1/T)·D)). Both formulas are exact for a given T. With a TTL, requests are treated as Poisson even behind
 * another cache.
 */
export const random: KeyModel = {
  state: ({ rate, minInterarrival }, characteristicTime, expiry) => {
    if (rate === 0) return absentKey;
    if (minInterarrival > 0 && expiry === null && Number.isFinite(characteristicTime)) {
      const exponentialMean = 1 / rate - minInterarrival;
      const hitRatio = Math.exp(-minInterarrival / characteristicTime) / (1 + exponentialMean / characteristicTime);
      const occupancy = Math.min(1, rate * (1 - hitRatio) * characteristicTime);
      return { occupancy, hitRatio, minInterarrival, refreshRatio: 0 };
    }
    return poissonKeyState(hitRatioOf(rate, characteristicTime, expiry), 0);
  },
  residence: (rate, characteristicTime, expiry) => {
    if (expiry?.renewedByHits !== true) return exponentialResidence(characteristicTime, fixedTtl(expiry));
    if (characteristicTime === Number.POSITIVE_INFINITY) return boundedResidence(rate, expiry.time, characteristicTime);
    const hitRatio = hitRatioOf(rate, characteristicTime, expiry);
    return exponentialResidence(hitRatio / (1 - hitRatio) / rate, Number.POSITIVE_INFINITY);
  },
};

function hitRatioOf(rate: number, characteristicTime: number, expiry: TimeToLive | null): number {
  const idleLimit = slidingTtl(expiry);
  if (idleLimit === Number.POSITIVE_INFINITY)
    return hitRatioFromResidence(rate, meanResidence(exponentialResidence(characteristicTime, fixedTtl(expiry))));
  const exitRate = rate + 1 / characteristicTime;
  return (rate / exitRate) * -Math.expm1(-exitRate * idleLimit);
}
