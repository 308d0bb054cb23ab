import type { DemandClass } from "./cache-demand.ts";
import { absentKey, fixedTtl, type KeyState, poissonKeyState, slidingTtl, type TimeToLive } from "./key-state.ts";
import { boundedResidence, hitRatioFromResidence, meanResidence, type Residence } from "./residence-time.ts";

/**
 * LFU eviction after it has converged, or a preloaded cache. Only the most popular keys are cached, so the hit ratio is
 * their fraction of the requests. This is optimal for independent requests (E. G. Coffman and P. J. Denning, "Operating
 * Systems Theory", 1973). For a cached key with request rate λ, a TTL of D reduces the hit ratio to λD / (1 + λD), or
 * to 1 − e^(−λD) if the TTL is sliding (J. Jung, A. Berger, and H. Balakrishnan, INFOCOM 2003).
 */
export function lfuStates(
  demand: readonly DemandClass[],
  capacityKeys: number,
  expiry: TimeToLive | null,
): readonly KeyState[] {
  const cachedFractions = new Map<DemandClass, number>();
  let remaining = capacityKeys;
  for (const group of [...demand].sort((first, second) => second.rate - first.rate)) {
    const fraction = Math.min(1, remaining / group.keys);
    cachedFractions.set(group, fraction);
    remaining = Math.max(0, remaining - group.keys);
  }
  return demand.map((group) => {
    const fraction = cachedFractions.get(group) ?? 0;
    if (fraction === 0 || group.rate === 0) return absentKey;
    const hitRatio = fraction * hitRatioFromResidence(group.rate, meanResidence(lfuResidence(group.rate, expiry)));
    // If only some keys of this group fit in the cache, the others can miss at any time.
    const minInterarrival = fraction < 1 || expiry === null ? 0 : expiry.time;
    return poissonKeyState(hitRatio, minInterarrival);
  });
}

/** Time that a key stays cached if only its TTL can remove it. */
export function lfuResidence(rate: number, expiry: TimeToLive | null): Residence {
  return boundedResidence(rate, slidingTtl(expiry), fixedTtl(expiry));
}
