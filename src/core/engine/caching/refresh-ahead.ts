import { clamp } from "#src/core/util/numbers.ts";
import { absentKey, type KeyState } from "./key-state.ts";
import { boundedResidence, meanResidence, residenceSurvival } from "./residence-time.ts";

/**
 * Steady state of a key under refresh-ahead: a hit in the last w of the TTL D refetches the entry asynchronously.
 *
 * With unlimited capacity, the mean time between fetches is D − w + 1/λ, so there are 1 / (1 + λ(D − w)) fetches per
 * request. A fraction e^(−λw) of them are misses, and the rest are refreshes (renewal reward theorem, exact for Poisson
 * requests).
 *
 * A key that's evicted after `idleLimit` without requests must survive until the refresh window opens. Its idle time at
 * that point is approximated by the mean for Poisson requests.
 * @param rate λ, in the time unit of `ttl` (D) and `refreshWindow` (w, from 0 to D)
 */
export function refreshAheadKeyState(rate: number, idleLimit: number, ttl: number, refreshWindow: number): KeyState {
  if (rate === 0) return absentKey;
  const beforeWindow = boundedResidence(rate, idleLimit, ttl - refreshWindow);
  const survivalProbability = residenceSurvival(beforeWindow, ttl - refreshWindow);
  const idle = -Math.expm1(-rate * Math.min(idleLimit, ttl - refreshWindow)) / rate;
  const effectiveWindow = clamp(idleLimit - idle, 0, refreshWindow);
  const requestProbability = -Math.expm1(-rate * effectiveWindow);
  const missed = 1 - survivalProbability * requestProbability;
  const requestsPerFetch = rate * meanResidence(beforeWindow) + survivalProbability * requestProbability + missed;
  const hitRatio = 1 - missed / requestsPerFetch;
  return {
    occupancy: hitRatio,
    hitRatio,
    minInterarrival: 0,
    refreshRatio: (survivalProbability * requestProbability) / requestsPerFetch,
  };
}
