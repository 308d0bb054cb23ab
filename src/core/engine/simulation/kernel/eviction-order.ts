import { CountHeap } from "./count-heap.ts";
import * as eviction from "./evictions.ts";
import { growInt32Array } from "./grow-arrays.ts";
import type { RandomStream } from "./random-stream.ts";
import { RequestCounts } from "./request-counts.ts";
import { nextCapacity, SlotList } from "./slot-list.ts";
import { Int32s, wholeOf } from "./typed-arrays.ts";

/** A cache eviction policy. Entries are identified by slot, a small integer. */
export abstract class EvictionPolicy {
  /** Called for every lookup, whether it hits or misses. */
  abstract onLookup(key: number): void;
  /** Called when the entry in the slot is accessed. */
  abstract onAccess(slot: i32, key: number): void;
  abstract onInsert(slot: i32, key: number): void;
  /** Called for every prewarmed entry, from least to most popular. */
  abstract onPrewarm(slot: i32, key: number): void;
  abstract onRemove(slot: i32): void;
  /** Returns the slot to evict for `key`, or −1 if the key shouldn't be admitted. The cache must not be empty. */
  abstract victimFor(key: number): i32;
  abstract clear(): void;
}

export function createEvictionPolicy(kind: i32, stream: RandomStream): EvictionPolicy {
  if (kind === eviction.leastFrequentlyUsed) return new LfuEviction();
  if (kind === eviction.atRandom) return new RandomEviction(stream);
  return new FifoOrLruEviction(kind === eviction.leastRecentlyUsed);
}

/** Evicts the oldest entry (FIFO) or the least recently used entry (LRU). */
class FifoOrLruEviction extends EvictionPolicy {
  private readonly list: SlotList = new SlotList();
  private readonly isLru: boolean;

  constructor(isLru: boolean) {
    super();
    this.isLru = isLru;
  }

  override onLookup(_key: number): void {}

  override onAccess(slot: i32, _key: number): void {
    if (!this.isLru) return;
    this.list.remove(slot);
    this.list.append(slot);
  }

  override onInsert(slot: i32, _key: number): void {
    this.list.append(slot);
  }

  override onPrewarm(slot: i32, key: number): void {
    this.onAccess(slot, key);
  }

  override onRemove(slot: i32): void {
    this.list.remove(slot);
  }

  override victimFor(_key: number): i32 {
    return this.list.first;
  }

  override clear(): void {
    this.list.clear();
  }
}

/** The request count added to prewarmed keys, large enough that other keys never catch up. */
const WARM_REQUESTS = 1_048_576;

/** Evicts the least frequently used entry (LFU). Counts include misses and date from the start of the cache. */
class LfuEviction extends EvictionPolicy {
  private readonly counts: RequestCounts = new RequestCounts();
  private readonly heap: CountHeap = new CountHeap();

  override onLookup(key: number): void {
    this.counts.add(key, 1);
  }

  override onAccess(slot: i32, key: number): void {
    this.heap.raise(slot, this.counts.of(key));
  }

  override onInsert(slot: i32, key: number): void {
    this.heap.add(slot, this.counts.of(key));
  }

  override onPrewarm(slot: i32, key: number): void {
    this.heap.raise(slot, this.counts.add(key, WARM_REQUESTS));
  }

  override onRemove(slot: i32): void {
    this.heap.remove(slot);
  }

  override victimFor(key: number): i32 {
    const leastFrequent = this.heap.first;
    return this.counts.of(key) < this.heap.countOf(leastFrequent) ? -1 : leastFrequent;
  }

  override clear(): void {
    this.counts.clear();
    this.heap.clear();
  }
}

const INITIAL_CAPACITY = 16;

class RandomEviction extends EvictionPolicy {
  private readonly stream: RandomStream;
  private slots: Int32s = new Int32s(INITIAL_CAPACITY);
  private positions: Int32s = new Int32s(INITIAL_CAPACITY);
  private count: i32 = 0;

  constructor(stream: RandomStream) {
    super();
    this.stream = stream;
  }

  override onLookup(_key: number): void {}

  override onAccess(_slot: i32, _key: number): void {}

  override onInsert(slot: i32, _key: number): void {
    if (slot >= this.positions.length) this.grow(slot);
    this.slots[this.count] = slot;
    this.positions[slot] = this.count++;
  }

  override onPrewarm(_slot: i32, _key: number): void {}

  override onRemove(slot: i32): void {
    const moved = this.slots[--this.count]!;
    const position = this.positions[slot]!;
    this.slots[position] = moved;
    this.positions[moved] = position;
  }

  override victimFor(_key: number): i32 {
    return this.slots[wholeOf(this.stream.below(this.count))]!;
  }

  override clear(): void {
    this.count = 0;
  }

  private grow(slot: i32): void {
    const capacity = nextCapacity(slot, this.positions.length);
    this.slots = growInt32Array(this.slots, capacity);
    this.positions = growInt32Array(this.positions, capacity);
  }
}
