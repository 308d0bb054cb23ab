import type { Eviction } from "#src/core/engine/caching/key-state.ts";
import { exponential, seededRandom } from "./seeded-random.ts";

/** Returns the Zipf probability of each key, most popular first. */
export function zipfProbabilities(keys: number, skew: number): readonly number[] {
  const weights = Array.from({ length: keys }, (_, rank) => (rank + 1) ** -skew);
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  return weights.map((weight) => weight / total);
}

/**
 * Returns how long an unread key stays cached (characteristic time T), independently of the engine. Bisects Σ (1 −
 * e^(−pT)) = capacity over key popularities p.
 */
export function characteristicTimeGuess(popularity: readonly number[], capacity: number): number {
  let low = 0;
  let high = 1e12;
  for (let step = 0; step < 100; step++) {
    const middle = step < 40 ? Math.sqrt((low + 1) * high) : (low + high) / 2;
    const present = popularity.reduce((sum, p) => sum - Math.expm1(-p * middle), 0);
    if (present < capacity) low = middle;
    else high = middle;
  }
  return high;
}

export interface SimulatedRules {
  readonly capacity: number;
  readonly eviction: Eviction;
  readonly expiry?: { readonly time: number; readonly renewedByHits: boolean };
  /** The final fraction of the TTL in which a hit refreshes the entry. */
  readonly refreshWindow?: number;
}

interface Entry {
  storedAt: number;
  expiresAt: number;
}

/** A cache that tracks individual keys. With LFU, it stores the lowest key numbers, which are the most popular. */
class SimulatedCache {
  private readonly entries = new Map<number, Entry>();
  /** The cached keys, unordered, for random eviction. `keyIndexes` maps each key to its index. */
  private readonly cachedKeys: number[] = [];
  private readonly keyIndexes = new Map<number, number>();
  private readonly rules: SimulatedRules;
  private readonly random: () => number;
  refreshes = 0;

  constructor(rules: SimulatedRules, random: () => number) {
    this.rules = rules;
    this.random = random;
  }

  /** Returns the time when the entry was stored, or null on a miss. */
  read(key: number, now: number): number | null {
    const { expiry, eviction, refreshWindow = 0 } = this.rules;
    const entry = this.entries.get(key);
    if (entry !== undefined && entry.expiresAt > now) {
      const { storedAt } = entry;
      if (expiry?.renewedByHits === true) entry.expiresAt = now + expiry.time;
      else if (expiry !== undefined && entry.expiresAt - now < refreshWindow * expiry.time) {
        this.refreshes += 1;
        entry.storedAt = now;
        entry.expiresAt = now + expiry.time;
      }
      if (eviction === "lru") {
        this.entries.delete(key);
        this.entries.set(key, entry);
      }
      return storedAt;
    }
    if (entry !== undefined) this.drop(key);
    this.store(key, now);
    return null;
  }

  private store(key: number, now: number): void {
    const { capacity, eviction, expiry } = this.rules;
    if (eviction === "lfu") {
      if (key >= capacity) return;
    } else if (this.entries.size >= capacity) {
      if (expiry !== undefined) this.dropExpired(now, (eviction === "lru") === expiry.renewedByHits);
      if (this.entries.size >= capacity) this.drop(this.victim());
    }
    this.entries.set(key, { storedAt: now, expiresAt: now + (expiry?.time ?? Number.POSITIVE_INFINITY) });
    this.keyIndexes.set(key, this.cachedKeys.push(key) - 1);
  }

  /** @param inOrder Whether the entries are sorted by expiration time. */
  private dropExpired(now: number, inOrder: boolean): void {
    for (const [key, entry] of this.entries) {
      if (entry.expiresAt <= now) this.drop(key);
      else if (inOrder) return;
    }
  }

  private drop(key: number): void {
    this.entries.delete(key);
    const last = this.cachedKeys.pop() ?? key;
    if (last !== key) {
      const index = this.keyIndexes.get(key) ?? 0;
      this.cachedKeys[index] = last;
      this.keyIndexes.set(last, index);
    }
    this.keyIndexes.delete(key);
  }

  private victim(): number {
    const oldest = this.entries.keys().next().value ?? -1;
    return this.rules.eviction === "random"
      ? (this.cachedKeys[Math.floor(this.random() * this.cachedKeys.length)] ?? oldest)
      : oldest;
  }
}

export interface SimulatedLevel {
  readonly hitRatio: number;
  readonly meanAge: number;
  readonly staleFraction: number;
  readonly refreshesPerHit: number;
}

/**
 * Simulates independent requests, at an average of one per time unit, to a chain of caches. The first 20% are warm-up.
 * `writeRate` adds writes that bypass the caches and have the same key popularity as reads.
 */
export function simulateCaches(
  popularity: readonly number[],
  levels: readonly SimulatedRules[],
  { requests, seed, writeRate = 0 }: { readonly requests: number; readonly seed: number; readonly writeRate?: number },
): readonly SimulatedLevel[] {
  const random = seededRandom(seed);
  const sampleKey = keySampler(popularity);
  const caches = levels.map((rules) => new SimulatedCache(rules, random));
  const counts = levels.map(() => ({ asked: 0, hits: 0, age: 0, stale: 0, refreshesBefore: 0 }));
  let now = 0;
  const warmUp = Math.floor(requests / 5);
  for (let request = 0; request < requests; request++) {
    now += exponential(random, 1);
    const key = sampleKey(random());
    if (request === warmUp)
      for (const [level, count] of counts.entries()) count.refreshesBefore = caches[level]?.refreshes ?? 0;
    for (const [level, cache] of caches.entries()) {
      const count = counts[level];
      if (count === undefined) throw new Error(`No level ${level}`);
      const storedAt = cache.read(key, now);
      if (request >= warmUp) {
        count.asked += 1;
        if (storedAt !== null) {
          count.hits += 1;
          count.age += now - storedAt;
          if (random() < -Math.expm1(-(popularity[key] ?? 0) * writeRate * (now - storedAt))) count.stale += 1;
        }
      }
      if (storedAt !== null) break;
    }
  }
  return counts.map(({ asked, hits, age, stale, refreshesBefore }, level) => ({
    hitRatio: hits / asked,
    meanAge: age / hits,
    staleFraction: stale / asked,
    refreshesPerHit: ((caches[level]?.refreshes ?? 0) - refreshesBefore) / hits,
  }));
}

function keySampler(popularity: readonly number[]): (at: number) => number {
  const sums = new Float64Array(popularity.length);
  let sum = 0;
  popularity.forEach((p, key) => {
    sum += p;
    sums[key] = sum;
  });
  return (at) => {
    let low = 0;
    let high = sums.length - 1;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((sums[middle] ?? 0) > at * sum) high = middle;
      else low = middle + 1;
    }
    return low;
  };
}
