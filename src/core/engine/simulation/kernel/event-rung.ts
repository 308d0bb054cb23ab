import { Int32s, wholeOf } from "./typed-arrays.ts";

/** The mean number of events per time bucket. */
const PER_BUCKET = 4;
const NONE = -1;

/**
 * One level of `EventQueue`: a time range split into equal buckets. Each bucket lists its events in scheduling order.
 */
export class Rung {
  start: number = 0;
  /** The end of the time range. Later events belong to the next coarser level of the event queue, if any. */
  end: number = 0;
  buckets: i32 = 0;
  /** The first time bucket that might be non-empty. */
  next: i32 = 0;
  /** The first and last event of each bucket, or −1 if the bucket is empty. */
  heads: Int32s = new Int32s(0);
  tails: Int32s = new Int32s(0);
  private span: number = 0;

  /** Resets the time range to `start` through `end`, with enough buckets for the given number of events. */
  reset(start: number, end: number, events: i32): void {
    this.start = start;
    this.end = end;
    this.span = end - start;
    const bucketCount = (events + PER_BUCKET - 1) >> 2;
    this.buckets = bucketCount < 2 ? 2 : bucketCount;
    this.next = 0;
    if (this.heads.length < this.buckets) {
      this.heads = new Int32s(2 * this.buckets);
      this.tails = new Int32s(2 * this.buckets);
    }
    this.heads.fill(NONE, 0, this.buckets);
  }

  /** Returns the bucket for a time, clamped to the remaining buckets. The result is monotonic in `time`. */
  bucketOf(time: number): i32 {
    // If the time range has zero width, events after `start` go in the last bucket.
    const fraction = this.span > 0 ? (time - this.start) / this.span : time > this.start ? 1 : 0;
    const bucket = wholeOf(Math.max(0, Math.min(this.buckets - 1, fraction * this.buckets)));
    return bucket > this.next ? bucket : this.next;
  }

  /** Advances to the next non-empty bucket. Returns false if all buckets are empty. */
  findNext(): boolean {
    const heads = this.heads;
    const buckets = this.buckets;
    let next = this.next;
    while (next < buckets && heads[next] === NONE) next++;
    this.next = next;
    return next < buckets;
  }

  /** True if all events in the next bucket are due at `start`, so they need no sorting and nothing can precede them. */
  get isSimultaneous(): boolean {
    return this.span === 0 && this.next === 0;
  }

  /** The first event in the next time bucket. */
  get first(): i32 {
    return this.heads[this.next]!;
  }

  /** Sets the head of the next bucket. Passing −1 marks the bucket as consumed. */
  setHead(first: i32): void {
    this.heads[this.next] = first;
    if (first === NONE) this.next++;
  }

  get isEmpty(): boolean {
    return this.next === this.buckets;
  }
}
