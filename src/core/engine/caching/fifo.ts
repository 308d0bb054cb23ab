import { absentKey, fixedTtl, type KeyModel, poissonKeyState, slidingTtl, type TimeToLive } from "./key-state.ts";
import { boundedResidence, hitRatioFromResidence, meanResidence, type Residence } from "./residence-time.ts";

/** Expected hits are summed exactly for up to this many requests. Larger counts use an asymptotic formula. */
const maxExactRenewals = 8;

/**
 * FIFO eviction. Every key stays cached for the same time T after insertion, so a key with request rate λ has the hit
 * ratio λT / (1 + λT).
 *
 * Source: E. Gelenbe, "A unified approach to the evaluation of a class of replacement algorithms", IEEE Trans.
 * Computers 22 (1973). Using one T for all keys is exact for large caches (Fricker, Robert, and Roberts 2012). A fixed
 * TTL shortens T. A sliding TTL also evicts idle keys.
 *
 * Behind another cache, requests for a key are at least d apart. `renewalFunction` then gives the mean hits before
 * eviction, which is 0 for T ≤ d. With a sliding TTL, requests are treated as Poisson.
 */
export const fifo: KeyModel = {
  state: ({ rate, minInterarrival }, characteristicTime, expiry) => {
    if (rate === 0) return absentKey;
    const residence = residenceOf(rate, characteristicTime, expiry);
    if (minInterarrival > 0 && residence.probability === 0 && Number.isFinite(residence.minimum)) {
      const hits = renewalFunction(residence.minimum, minInterarrival, 1 / rate - minInterarrival);
      return {
        occupancy: Math.min(1, (rate * residence.minimum) / (1 + hits)),
        hitRatio: hits / (1 + hits),
        minInterarrival: Math.max(residence.minimum, minInterarrival),
        refreshRatio: 0,
      };
    }
    const hitRatio = hitRatioFromResidence(rate, meanResidence(residence));
    return poissonKeyState(hitRatio, Number.isFinite(residence.minimum) ? residence.minimum : 0);
  },
  residence: residenceOf,
};

function residenceOf(rate: number, characteristicTime: number, expiry: TimeToLive | null): Residence {
  return boundedResidence(rate, slidingTtl(expiry), Math.min(characteristicTime, fixedTtl(expiry)));
}

/**
 * Expected number of requests within `time` if the gap between them is a constant d plus an exponentially distributed
 * time. Sums over k the probability that the k-th request arrives in time, P(Erlang(k) ≤ time − k·d). Large counts use
 * time/E + (c² − 1)/2, where E is the gap's mean and c its standard deviation / mean (Cox, "Renewal Theory", 1962).
 */
function renewalFunction(time: number, minInterarrival: number, mean: number): number {
  if (time > maxExactRenewals * minInterarrival) {
    const meanInterarrival = minInterarrival + mean;
    return Math.max(0, time / meanInterarrival + ((mean / meanInterarrival) ** 2 - 1) / 2);
  }
  let count = 0;
  for (let requests = 1; requests * minInterarrival < time; requests++) {
    const x = (time - requests * minInterarrival) / mean;
    let term = Math.exp(-x);
    let poissonCdf = term;
    for (let k = 1; k < requests; k++) {
      term *= x / k;
      poissonCdf += term;
    }
    count += Math.max(0, 1 - poissonCdf);
  }
  return count;
}
