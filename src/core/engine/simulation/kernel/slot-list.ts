import { growInt32Array } from "./grow-arrays.ts";
import { Int32s } from "./typed-arrays.ts";

const INITIAL_CAPACITY = 16;

/** A doubly linked list of cache slots (entry indices), stored in two arrays, with constant-time append and removal. */
export class SlotList {
  /** The first slot, or −1 if the list is empty. */
  first: i32 = -1;
  private last: i32 = -1;
  private previous: Int32s = new Int32s(INITIAL_CAPACITY);
  private next: Int32s = new Int32s(INITIAL_CAPACITY);

  /** Appends a slot, which must not be in the list. */
  append(slot: i32): void {
    if (slot >= this.previous.length) this.grow(slot);
    this.previous[slot] = this.last;
    this.next[slot] = -1;
    if (this.last < 0) this.first = slot;
    else this.next[this.last] = slot;
    this.last = slot;
  }

  /** Removes a slot, which must be in the list. */
  remove(slot: i32): void {
    const previous = this.previous[slot]!;
    const next = this.next[slot]!;
    if (previous < 0) this.first = next;
    else this.next[previous] = next;
    if (next < 0) this.last = previous;
    else this.previous[next] = previous;
  }

  clear(): void {
    this.first = -1;
    this.last = -1;
  }

  private grow(slot: i32): void {
    const capacity = nextCapacity(slot, this.previous.length);
    this.previous = growInt32Array(this.previous, capacity);
    this.next = growInt32Array(this.next, capacity);
  }
}

/** Returns double the capacity, or more if `slot` requires it. */
export function nextCapacity(slot: i32, capacity: i32): i32 {
  return slot >= 2 * capacity ? slot + 1 : 2 * capacity;
}
