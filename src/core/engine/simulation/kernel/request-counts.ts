import { growInt32Array } from "./grow-arrays.ts";
import { hashOf, hashOfRow } from "./hashes.ts";
import { Int32s, wholeOf } from "./typed-arrays.ts";

/** Each key below this limit has an exact counter. */
const EXACT_COUNTERS = 4_194_304;
const ROWS = 4;
const ROW_LENGTH = 1_048_576;
const INITIAL_CAPACITY = 1024;

/**
 * Counts requests per key, including keys that aren't cached. Keys below 2²² are counted exactly. Other keys share a
 * count-min sketch (G. Cormode and S. Muthukrishnan, Journal of Algorithms 55, 2005) with 4 rows of 2²⁰ counters. After
 * m requests, the sketch never undercounts, and it overcounts by more than 2.6·10⁻⁶·m for a fraction e⁻⁴ of the keys.
 * Uses at most 32 MB.
 */
export class RequestCounts {
  private exact: Int32s = new Int32s(INITIAL_CAPACITY);
  /** The count-min sketch, allocated on first use. */
  private sketch: Int32s = new Int32s(0);

  /** Adds requests to a key's count and returns the new count. */
  add(key: number, requests: i32): i32 {
    if (key >= EXACT_COUNTERS) return this.addToSketch(key, requests);
    const index = wholeOf(key);
    if (index >= this.exact.length) this.grow(index);
    const count = this.exact[index]! + requests;
    this.exact[index] = count;
    return count;
  }

  of(key: number): i32 {
    if (key < EXACT_COUNTERS) return key < this.exact.length ? this.exact[wholeOf(key)]! : 0;
    if (this.sketch.length === 0) return 0;
    let minCount = this.sketch[sketchIndexOf(key, 0)]!;
    for (let row = 1; row < ROWS; row++) {
      const count = this.sketch[sketchIndexOf(key, row)]!;
      if (count < minCount) minCount = count;
    }
    return minCount;
  }

  clear(): void {
    this.exact.fill(0);
    this.sketch.fill(0);
  }

  private addToSketch(key: number, requests: i32): i32 {
    if (this.sketch.length === 0) this.sketch = new Int32s(ROWS * ROW_LENGTH);
    const count = this.of(key) + requests;
    for (let row = 0; row < ROWS; row++) {
      const index = sketchIndexOf(key, row);
      // To limit overcounting, raise a shared counter only to the new estimate (conservative update: C. Estan and G.
      // Varghese, 2002).
      if (this.sketch[index]! < count) this.sketch[index] = count;
    }
    return count;
  }

  private grow(key: i32): void {
    let capacity = this.exact.length;
    while (capacity <= key) capacity *= 2;
    this.exact = growInt32Array(this.exact, capacity);
  }
}

function sketchIndexOf(key: number, row: i32): i32 {
  return row * ROW_LENGTH + (hashOfRow(hashOf(key), row + 1) & (ROW_LENGTH - 1));
}
