import { createEvictionPolicy, type EvictionPolicy } from "./eviction-order.ts";
import * as eviction from "./evictions.ts";
import { growFloat64Array } from "./grow-arrays.ts";
import { KeySlots } from "./key-slots.ts";
import type { PlanReader } from "./plan-reader.ts";
import type { RandomStream } from "./random-stream.ts";
import { SlotList } from "./slot-list.ts";
import { Doubles, wholeOf } from "./typed-arrays.ts";

/**
 * Simulates a cache key by key, with each key identified by its popularity rank from 0. The analytic models in
 * `caching/` give the averages for the same policies.
 *
 * - LRU, FIFO, and random: overwriting an entry counts as an access.
 * - LFU: evicts the key with the fewest requests, including misses ("perfect LFU": L. Breslau et al., INFOCOM 1999),
 * and breaks ties by LRU. A new key with fewer requests than every entry isn't admitted. The hit ratio converges from
 * below to the ideal in `caching/lfu.ts`, because borderline keys are misranked at first. Above 4 million keys,
 * counters are shared (see `RequestCounts`). A flush resets the counters.
 * - TTL: an expired entry frees its slot immediately. Under LFU, it keeps its slot until it is requested again, because
 * only popularity determines residency.
 *
 * Operations take constant time, or O(log n) under LFU. Each entry uses about 50 bytes.
 */
export class KeyCache {
  private readonly capacityKeys: number;
  /** The total number of keys, or Infinity if unknown. */
  private readonly keys: number;
  /** Infinity if entries never expire. */
  private readonly ttlMs: number;
  private readonly hasSlidingTtl: boolean;
  private readonly stream: RandomStream;
  private readonly slots: KeySlots = new KeySlots();
  private readonly evictionPolicy: EvictionPolicy;
  private readonly removesOnExpiry: boolean;
  /** Cache slots in order of expiration. Empty if expired entries stay in the cache, as under LFU. */
  private readonly expiryOrder: SlotList = new SlotList();
  private expiresAtMs: Doubles = new Doubles(0);
  private storedMs: Doubles = new Doubles(0);

  constructor(plan: PlanReader, stream: RandomStream) {
    this.capacityKeys = plan.double();
    this.keys = plan.double();
    const ttlMs = plan.double();
    this.ttlMs = ttlMs;
    this.hasSlidingTtl = plan.flag();
    const kind = plan.int32();
    this.stream = stream;
    this.removesOnExpiry = ttlMs < Number.POSITIVE_INFINITY && kind !== eviction.leastFrequentlyUsed;
    this.evictionPolicy = createEvictionPolicy(kind, stream);
  }

  /** The number of entries. Expired entries count until the next lookup, or under LFU until their own next lookup. */
  get size(): i32 {
    return this.slots.size;
  }

  /** Looks up a key and returns true on a hit. `timeMs` must not decrease between calls. */
  find(key: number, timeMs: number): boolean {
    this.expire(timeMs);
    this.evictionPolicy.onLookup(key);
    const slot = this.slots.slotOf(key);
    if (slot < 0) return false;
    this.evictionPolicy.onAccess(slot, key);
    if (this.isExpired(slot, timeMs)) return false;
    if (this.hasSlidingTtl) this.renew(slot, timeMs);
    return true;
  }

  /** Stores a fresh entry for the key if the eviction policy admits it. */
  store(key: number, timeMs: number): void {
    this.expire(timeMs);
    const present = this.slots.slotOf(key);
    if (present >= 0) {
      this.evictionPolicy.onAccess(present, key);
      this.storedMs[present] = timeMs;
      this.renew(present, timeMs);
      return;
    }
    if (this.slots.size >= this.capacityKeys) {
      const victim = this.slots.size === 0 ? -1 : this.evictionPolicy.victimFor(key);
      if (victim < 0) return;
      this.drop(victim);
    }
    this.insert(key, timeMs);
  }

  remove(key: number): void {
    const slot = this.slots.slotOf(key);
    if (slot >= 0) this.drop(slot);
  }

  /** Removes all entries, as a restart does. */
  flush(): void {
    this.slots.clear();
    this.evictionPolicy.clear();
    this.expiryOrder.clear();
  }

  /**
   * Fills an empty cache to capacity with the most popular keys. For LRU, more popular keys count as more recently
   * used. For FIFO, the order is random. For LFU, these keys get request counts that others never reach, as in a
   * manually populated cache. Entry ages are spread evenly over the TTL, in random order.
   */
  prewarm(timeMs: number): void {
    const count = wholeOf(Math.min(this.capacityKeys, this.keys));
    const byAge = new Doubles(count);
    for (let index = 0; index < count; index++) {
      const other = wholeOf(this.stream.below(index + 1));
      byAge[index] = byAge[other]!;
      byAge[other] = index;
    }
    const expires = this.ttlMs < Number.POSITIVE_INFINITY;
    // Insert the oldest entries first so that the expiration list is sorted.
    for (let index = 0; index < count; index++) {
      const age = expires ? this.ttlMs * (1 - (index + 0.5) / count) : 0;
      this.insert(byAge[index]!, timeMs - age);
    }
    for (let key = count - 1; key >= 0; key--) this.evictionPolicy.onPrewarm(this.slots.slotOf(key), key);
  }

  /** Returns the time since the key was stored, or NaN if it isn't cached. */
  ageOf(key: number, timeMs: number): number {
    this.expire(timeMs);
    const slot = this.slots.slotOf(key);
    return slot < 0 || this.isExpired(slot, timeMs) ? Number.NaN : timeMs - this.storedMs[slot]!;
  }

  private insert(key: number, storedMs: number): void {
    const slot = this.slots.add(key);
    if (slot >= this.storedMs.length) this.grow();
    this.storedMs[slot] = storedMs;
    this.expiresAtMs[slot] = storedMs + this.ttlMs;
    this.evictionPolicy.onInsert(slot, key);
    if (this.removesOnExpiry) this.expiryOrder.append(slot);
  }

  private renew(slot: i32, timeMs: number): void {
    this.expiresAtMs[slot] = timeMs + this.ttlMs;
    if (!this.removesOnExpiry) return;
    this.expiryOrder.remove(slot);
    this.expiryOrder.append(slot);
  }

  private drop(slot: i32): void {
    this.evictionPolicy.onRemove(slot);
    if (this.removesOnExpiry) this.expiryOrder.remove(slot);
    this.slots.remove(slot);
  }

  private isExpired(slot: i32, timeMs: number): boolean {
    return this.expiresAtMs[slot]! <= timeMs;
  }

  private expire(timeMs: number): void {
    let slot = this.expiryOrder.first;
    while (slot >= 0 && this.isExpired(slot, timeMs)) {
      this.drop(slot);
      slot = this.expiryOrder.first;
    }
  }

  private grow(): void {
    this.expiresAtMs = growFloat64Array(this.expiresAtMs, this.slots.capacity);
    this.storedMs = growFloat64Array(this.storedMs, this.slots.capacity);
  }
}
