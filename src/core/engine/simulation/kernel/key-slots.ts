import { growFloat64Array, growInt32Array } from "./grow-arrays.ts";
import { hashOf } from "./hashes.ts";
import { Doubles, Int32s } from "./typed-arrays.ts";

const INITIAL_SLOTS = 16;

/**
 * Maps integer keys from 0 to 2⁵³ to dense slot numbers, which are stable until the key is removed. The hash table uses
 * linear probing and backward-shift deletion (D. E. Knuth, "The Art of Computer Programming," vol. 3, 6.4, Algorithm
 * R), with a load factor of at most 50%.
 */
export class KeySlots {
  private keys: Doubles = new Doubles(INITIAL_SLOTS);
  /** Each bucket holds slot + 1, or 0 if it is empty. */
  private table: Int32s = new Int32s(2 * INITIAL_SLOTS);
  private mask: i32 = 2 * INITIAL_SLOTS - 1;
  private free: Int32s = new Int32s(INITIAL_SLOTS);
  private freeCount: i32 = 0;
  private used: i32 = 0;
  private count: i32 = 0;

  get size(): i32 {
    return this.count;
  }

  /** The required length of arrays that are indexed by slot. */
  get capacity(): i32 {
    return this.keys.length;
  }

  keyOf(slot: i32): number {
    return this.keys[slot]!;
  }

  /** Returns −1 if the key has no slot. */
  slotOf(key: number): i32 {
    const table = this.table;
    const keys = this.keys;
    const mask = this.mask;
    let bucket = hashOf(key) & mask;
    while (true) {
      const slot = table[bucket]! - 1;
      if (slot < 0 || keys[slot] === key) return slot;
      bucket = (bucket + 1) & mask;
    }
  }

  add(key: number): i32 {
    if (this.count === this.keys.length) this.grow();
    const slot = this.freeCount > 0 ? this.free[--this.freeCount]! : this.used++;
    this.keys[slot] = key;
    this.insert(key, slot);
    this.count++;
    return slot;
  }

  remove(slot: i32): void {
    const table = this.table;
    const mask = this.mask;
    let hole = hashOf(this.keyOf(slot)) & mask;
    while (table[hole] !== slot + 1) hole = (hole + 1) & mask;
    for (let bucket = (hole + 1) & mask; table[bucket] !== 0; bucket = (bucket + 1) & mask) {
      const home = hashOf(this.keyOf(table[bucket]! - 1)) & mask;
      // Shift an entry back into the gap, unless the bucket that it hashes to is between the gap and the entry.
      if (((bucket - home) & mask) < ((bucket - hole) & mask)) continue;
      table[hole] = table[bucket]!;
      hole = bucket;
    }
    table[hole] = 0;
    this.free[this.freeCount++] = slot;
    this.count--;
  }

  clear(): void {
    this.table.fill(0);
    this.freeCount = 0;
    this.used = 0;
    this.count = 0;
  }

  private insert(key: number, slot: i32): void {
    let bucket = hashOf(key) & this.mask;
    while (this.table[bucket] !== 0) bucket = (bucket + 1) & this.mask;
    this.table[bucket] = slot + 1;
  }

  private grow(): void {
    const capacity = 2 * this.keys.length;
    this.keys = growFloat64Array(this.keys, capacity);
    this.free = growInt32Array(this.free, capacity);
    this.table = new Int32s(2 * capacity);
    this.mask = 2 * capacity - 1;
    // The table grows only when all slots are in use, so there are no free slots to skip.
    for (let slot = 0; slot < this.used; slot++) this.insert(this.keyOf(slot), slot);
  }
}
