import { growFloat64Array, growInt32Array } from "./grow-arrays.ts";
import { nextCapacity } from "./slot-list.ts";
import { Doubles, Int32s } from "./typed-arrays.ts";

const INITIAL_CAPACITY = 16;

/** A binary min-heap of cache slots (entry indices) ordered by count. Ties go to the least recently updated slot. */
export class CountHeap {
  private size: i32 = 0;
  private updateCount: number = 0;
  /** Cache entry indices, in heap order. */
  private slots: Int32s = new Int32s(INITIAL_CAPACITY);
  // These arrays are indexed by cache entry (slot).
  private positions: Int32s = new Int32s(INITIAL_CAPACITY);
  private counts: Int32s = new Int32s(INITIAL_CAPACITY);
  private orders: Doubles = new Doubles(INITIAL_CAPACITY);

  /** The slot with the lowest count, or −1 if the heap is empty. */
  get first(): i32 {
    return this.size === 0 ? -1 : this.slots[0]!;
  }

  countOf(slot: i32): i32 {
    return this.counts[slot]!;
  }

  /** Adds a slot, which must not be in the heap. */
  add(slot: i32, count: i32): void {
    if (slot >= this.positions.length) this.grow(slot);
    this.counts[slot] = count;
    this.orders[slot] = this.updateCount++;
    this.siftUp(this.size++, slot);
  }

  /** Increases the count of a slot, which must be in the heap. */
  raise(slot: i32, count: i32): void {
    const position = this.positions[slot]!;
    this.counts[slot] = count;
    this.orders[slot] = this.updateCount++;
    this.siftUp(this.siftHoleDown(position), slot);
  }

  /** Removes a slot, which must be in the heap. */
  remove(slot: i32): void {
    const position = this.positions[slot]!;
    const moved = this.slots[--this.size]!;
    if (moved !== slot) this.siftUp(this.siftHoleDown(position), moved);
  }

  clear(): void {
    this.size = 0;
  }

  private siftHoleDown(position: i32): i32 {
    let hole = position;
    let child = 2 * hole + 1;
    while (child < this.size) {
      if (child + 1 < this.size && this.isBefore(this.slots[child + 1]!, this.slots[child]!)) child++;
      this.put(hole, this.slots[child]!);
      hole = child;
      child = 2 * hole + 1;
    }
    return hole;
  }

  private siftUp(position: i32, slot: i32): void {
    let hole = position;
    while (hole > 0) {
      const parent = (hole - 1) >> 1;
      const parentSlot = this.slots[parent]!;
      if (!this.isBefore(slot, parentSlot)) break;
      this.put(hole, parentSlot);
      hole = parent;
    }
    this.put(hole, slot);
  }

  private put(position: i32, slot: i32): void {
    this.slots[position] = slot;
    this.positions[slot] = position;
  }

  private isBefore(slot: i32, other: i32): boolean {
    const count = this.counts[slot]!;
    const otherCount = this.counts[other]!;
    return count < otherCount || (count === otherCount && this.orders[slot]! < this.orders[other]!);
  }

  private grow(slot: i32): void {
    const capacity = nextCapacity(slot, this.positions.length);
    this.slots = growInt32Array(this.slots, capacity);
    this.positions = growInt32Array(this.positions, capacity);
    this.counts = growInt32Array(this.counts, capacity);
    this.orders = growFloat64Array(this.orders, capacity);
  }
}
