import type { DemandClass } from "./cache-demand.ts";
import type { Residence } from "./residence-time.ts";

export type Eviction = "lru" | "lfu" | "fifo" | "random";

/** TTL of an entry, in the same time unit as the request rates. */
export interface TimeToLive {
  readonly time: number;
  /** True for a sliding TTL, which restarts on each hit. */
  readonly renewedByHits: boolean;
}

/** Steady-state metrics of one cache key. */
export interface KeyState {
  /** Fraction of time that the key is cached. */
  readonly occupancy: number;
  readonly hitRatio: number;
  /** Minimum time between two misses on the key. */
  readonly minInterarrival: number;
  /** Refresh-ahead fetches per request. */
  readonly refreshRatio: number;
}

/** Returns the metrics of a key with Poisson requests, whose hit ratio equals the fraction of time that it's cached. */
export function poissonKeyState(hitRatio: number, minInterarrival: number): KeyState {
  return { occupancy: hitRatio, hitRatio, minInterarrival, refreshRatio: 0 };
}

/**
 * Models an eviction policy by assuming that all keys have the same time to eviction (the characteristic time).
 * Provides a key's steady-state metrics and how long it stays cached after a miss.
 */
export interface KeyModel {
  state(group: DemandClass, characteristicTime: number, expiry: TimeToLive | null): KeyState;
  residence(rate: number, characteristicTime: number, expiry: TimeToLive | null): Residence;
}

export const absentKey: KeyState = poissonKeyState(0, 0);

/** Returns the TTL if it's fixed, or Infinity if it's sliding or absent. */
export function fixedTtl(expiry: TimeToLive | null): number {
  return expiry === null || expiry.renewedByHits ? Number.POSITIVE_INFINITY : expiry.time;
}

/** Returns the TTL if it's sliding, or Infinity otherwise. */
export function slidingTtl(expiry: TimeToLive | null): number {
  return expiry?.renewedByHits === true ? expiry.time : Number.POSITIVE_INFINITY;
}
