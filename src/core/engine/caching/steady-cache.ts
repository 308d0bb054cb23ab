import { clamp, ratioOrZero } from "#src/core/util/numbers.ts";
import { type DemandClass, sumOverKeys, totalRate } from "./cache-demand.ts";
import { fifo } from "./fifo.ts";
import { absentKey, type Eviction, type KeyModel, type KeyState, type TimeToLive } from "./key-state.ts";
import { lfuResidence, lfuStates } from "./lfu.ts";
import { lru } from "./lru.ts";
import { random } from "./random-eviction.ts";
import { refreshAheadKeyState } from "./refresh-ahead.ts";
import { boundedResidence, type Residence } from "./residence-time.ts";
import { solveIncreasing } from "./solve-increasing.ts";

export interface CacheRules {
  /** A non-negative integer. */
  readonly capacityKeys: number;
  readonly eviction: Eviction;
  /** The TTL, in the time unit of the request rates. Null if entries never expire. */
  readonly expiry: TimeToLive | null;
  /** A hit within this final fraction of a fixed TTL triggers a refresh. 0 disables refresh-ahead. */
  readonly refreshWindow: number;
}

/** Steady state of a warm cache. Times use the same unit as the request rates. */
export interface SteadyCache {
  readonly hitRatio: number;
  /** Time until a key is evicted. Infinity if the cache never reaches capacity, and for LFU. */
  readonly characteristicTime: number;
  /** Refreshes per hit. */
  readonly refreshRatio: number;
  /** Metrics for each group of keys, in the order of `demand`. */
  readonly states: readonly KeyState[];
  /** Returns how long a key with this request rate stays cached after a miss. */
  readonly residenceOf: (rate: number) => Residence;
}

const models: Readonly<Record<Exclude<Eviction, "lfu">, KeyModel>> = { lru, fifo, random };

/**
 * Computes a cache's steady-state hit ratio, the mean of the keys' hit ratios weighted by request rate. Solves for the
 * time to eviction at which the expected number of cached keys equals the capacity. Takes milliseconds: about 30 passes
 * over at most a few thousand groups of keys (see `zipfPopularity`).
 */
export function solveSteadyCache(demand: readonly DemandClass[], rules: CacheRules): SteadyCache {
  const { capacityKeys, eviction, expiry } = rules;
  if (!(capacityKeys >= 0)) throw new Error(`Invalid capacityKeys: ${capacityKeys}`);
  const total = totalRate(demand);
  const requestedKeys = demand.reduce((keys, group) => keys + (group.rate > 0 ? group.keys : 0), 0);
  if (total === 0 || capacityKeys === 0) {
    const states = demand.map(() => absentKey);
    return { ...aggregateMetrics(demand, states), characteristicTime: 0, residenceOf: () => boundedResidence(0, 0, 0) };
  }
  const refresh = refreshWindowOf(rules);
  if (eviction === "lfu") {
    const lfuKeyStates = lfuStates(demand, capacityKeys, refresh === null ? expiry : null);
    const states = demand.map((group, index) => {
      const state = lfuKeyStates[index] ?? absentKey;
      return refresh === null
        ? state
        : combineLimits(state, refreshAheadKeyState(group.rate, Number.POSITIVE_INFINITY, ...refresh));
    });
    const characteristicTime = Number.POSITIVE_INFINITY;
    return {
      ...aggregateMetrics(demand, states),
      characteristicTime,
      residenceOf: (rate) => lfuResidence(rate, expiry),
    };
  }
  const model = models[eviction];
  const stateAt = (group: DemandClass, time: number): KeyState => {
    if (refresh === null) return model.state(group, time, expiry);
    if (eviction === "lru") return refreshAheadKeyState(group.rate, time, ...refresh);
    return combineLimits(
      model.state(group, time, null),
      refreshAheadKeyState(group.rate, Number.POSITIVE_INFINITY, ...refresh),
    );
  };
  const occupied = (time: number): number => sumOverKeys(demand, (group) => stateAt(group, time).occupancy);
  const characteristicTime =
    capacityKeys >= requestedKeys
      ? Number.POSITIVE_INFINITY
      : solveIncreasing(occupied, capacityKeys, capacityKeys / total);
  const states = demand.map((group) => stateAt(group, characteristicTime));
  return {
    ...aggregateMetrics(demand, states),
    characteristicTime,
    residenceOf: (rate) => model.residence(rate, characteristicTime, expiry),
  };
}

/** Returns the TTL and the length of its refresh window, or null if refresh-ahead is off. */
function refreshWindowOf({ expiry, refreshWindow }: CacheRules): readonly [life: number, lastPart: number] | null {
  if (expiry === null || expiry.renewedByHits || refreshWindow === 0) return null;
  return [expiry.time, refreshWindow * expiry.time];
}

/** Combines the effects of limited capacity and of a TTL with refresh-ahead by taking the lower hit ratio. */
function combineLimits(byCapacity: KeyState, refreshed: KeyState): KeyState {
  const hitRatio = Math.min(byCapacity.hitRatio, refreshed.hitRatio);
  const scale = ratioOrZero(hitRatio, refreshed.hitRatio);
  return { occupancy: hitRatio, hitRatio, minInterarrival: 0, refreshRatio: refreshed.refreshRatio * scale };
}

function aggregateMetrics(
  demand: readonly DemandClass[],
  states: readonly KeyState[],
): Pick<SteadyCache, "hitRatio" | "refreshRatio" | "states"> {
  let requests = 0;
  let hits = 0;
  let refreshes = 0;
  demand.forEach((group, index) => {
    const weight = group.keys * group.rate;
    const { hitRatio, refreshRatio } = states[index] ?? absentKey;
    requests += weight;
    hits += weight * hitRatio;
    refreshes += weight * refreshRatio;
  });
  return {
    hitRatio: requests > 0 ? clamp(hits / requests, 0, 1) : 0,
    refreshRatio: hits > 0 ? Math.min(1, refreshes / hits) : 0,
    states,
  };
}

/**
 * Returns the requests that a cache's misses send to the next tier. A key's miss rate is its request rate times its
 * miss ratio (Che, Tung, and Wang 2002). Its misses are at least one eviction time apart.
 */
export function missDemand(demand: readonly DemandClass[], { states }: SteadyCache): readonly DemandClass[] {
  return demand.map((group, index) => {
    const { hitRatio, minInterarrival } = states[index] ?? absentKey;
    const rate = group.rate * (1 - hitRatio);
    // Rounding must not push the minimum time between requests above the mean.
    return { keys: group.keys, rate, minInterarrival: rate * minInterarrival < 1 ? minInterarrival : 0 };
  });
}
