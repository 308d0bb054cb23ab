import { Rung } from "./event-rung.ts";
import { growInt32Array, growList } from "./grow-arrays.ts";
import { Doubles, Int32s, List, prefetch, viewAsDoubles } from "./typed-arrays.ts";

/** Each event occupies 32 contiguous bytes: its time as a double, followed by the int32 fields below. */
const INT32_SHIFT = 3;
const TIMES_SHIFT = 2;
/** The next event in the same list, or the next free slot. */
const NEXT = 2;
const CODE = 3;
const FIRST = 4;
const SECOND = 5;
const STATE = 6;

const NONE = -1;
/** The event was dequeued or purged. */
const FREE = 0;
const PENDING = 1;
/** The event was canceled but not yet purged. */
const CANCELED = 2;
/** Canceled events are purged when they outnumber pending events by more than this. */
const PURGE_SLACK = 64;
/** The capacity of the sorted array of next events. On overflow, the later half moves to unsorted time buckets. */
const FRONT_CAPACITY = 48;
const HALF_OF_FRONT = 24;
const INITIAL_RUNGS = 8;

/**
 * The simulator's priority queue of events, implemented as a ladder queue (W. T. Tang, R. S. M. Goh, and I. L.-J. Thng,
 * ACM TOMACS 15, 2005). Events are ordered by time, with ties in scheduling order. The next few events are in a sorted
 * array, the front. Later events are in rungs: arrays of unsorted time buckets that are split or sorted on demand.
 *
 * Scheduling, dequeuing, and canceling take O(1) average time and allocate no objects. Canceled events are purged
 * lazily, so memory is proportional to the peak number of pending events. An event ID can be reused after the event is
 * dequeued or canceled.
 */
export class EventQueue {
  /** The time of the last dequeued event in the caller's unit, initially 0. Events can't be scheduled earlier. */
  time: number = 0;
  /** The offset of the last dequeued event's fields. */
  private currentOffset: i32 = 0;

  /** Event storage, indexed by slot. */
  private fields: Int32s;
  private times: Doubles;
  private usedSlots: i32 = 0;
  private freeSlot: i32 = NONE;
  private pendingCount: i32 = 0;
  private canceled: i32 = 0;

  /** The next few events, sorted with the earliest last (the front array). */
  private readonly frontTimes: Doubles = new Doubles(FRONT_CAPACITY);
  private readonly frontSlots: Int32s = new Int32s(FRONT_CAPACITY);
  private frontCount: i32 = 0;
  /** The time that separates the sorted front array from the later, unsorted events. */
  private horizon: number = Number.POSITIVE_INFINITY;

  /** Levels of time buckets, latest first: all events in a level are due before those in the previous level. */
  private rungs: List<Rung> = new List<Rung>(INITIAL_RUNGS);
  private allocatedRungs: i32 = 0;
  private depth: i32 = 0;

  /** @param capacity The initial capacity in events, 1 or more. */
  constructor(capacity: i32 = 64) {
    const fields = new Int32s(capacity << INT32_SHIFT);
    this.fields = fields;
    this.times = viewAsDoubles(fields);
  }

  get size(): i32 {
    return this.pendingCount;
  }

  /** The time of the earliest pending event, or Infinity if the queue is empty. */
  get nextTime(): number {
    return this.hasNext() ? this.frontTimes[this.frontCount - 1]! : Number.POSITIVE_INFINITY;
  }

  /**
   * Schedules an event.
   * @param time Must be finite and not before the last dequeued event. Other values throw a RangeError.
   * @param code The event type, an integer from 0 to 2³¹ − 1.
   * @param first An int32 payload.
   * @param second An int32 payload.
   * @returns The event ID.
   */
  schedule(time: number, code: i32, first: i32, second: i32): i32 {
    if (!(time >= this.time && time < Number.POSITIVE_INFINITY)) {
      throw new RangeError("EventQueue: event time must be finite and not in the past");
    }
    const slot = this.allocateSlot();
    const fields = this.fields;
    const event = slot << INT32_SHIFT;
    fields[event + CODE] = code;
    fields[event + FIRST] = first;
    fields[event + SECOND] = second;
    fields[event + STATE] = PENDING;
    this.times[slot << TIMES_SHIFT] = time;
    this.pendingCount++;
    if (this.frontCount === FRONT_CAPACITY) this.spillFront();
    if (time < this.horizon) this.insert(time, slot);
    else this.addToRung(time, slot);
    return slot;
  }

  /**
   * Dequeues the earliest event at or before `untilTime`. If there is no such event, returns false and changes nothing.
   */
  next(untilTime: number = Number.POSITIVE_INFINITY): boolean {
    if (!this.hasNext()) return false;
    const index = this.frontCount - 1;
    const time = this.frontTimes[index]!;
    if (time > untilTime) return false;
    const slot = this.frontSlots[index]!;
    this.frontCount = index;
    this.time = time;
    this.currentOffset = slot << INT32_SHIFT;
    this.releaseSlot(slot);
    this.pendingCount--;
    return true;
  }

  /** The type and payload of the last dequeued event. Read them before scheduling another event. */
  get code(): i32 {
    return this.fields[this.currentOffset + CODE]!;
  }

  get first(): i32 {
    return this.fields[this.currentOffset + FIRST]!;
  }

  get second(): i32 {
    return this.fields[this.currentOffset + SECOND]!;
  }

  /** Cancels a pending event. Throws if no pending event has this ID and `first` payload. */
  cancel(event: i32, first: i32): void {
    const offset = event << INT32_SHIFT;
    if (event >= this.usedSlots || this.fields[offset + STATE] !== PENDING || this.fields[offset + FIRST] !== first) {
      throw new Error("EventQueue: can't cancel an event that isn't pending");
    }
    this.fields[offset + STATE] = CANCELED;
    this.pendingCount--;
    this.canceled++;
    if (this.canceled > this.pendingCount + PURGE_SLACK) this.clearCanceled();
  }

  timeOf(event: i32): number {
    return this.times[event << TIMES_SHIFT]!;
  }

  private allocateSlot(): i32 {
    const free = this.freeSlot;
    if (free !== NONE) {
      this.freeSlot = this.fields[(free << INT32_SHIFT) + NEXT]!;
      return free;
    }
    if (this.usedSlots << INT32_SHIFT === this.fields.length) this.grow();
    return this.usedSlots++;
  }

  private releaseSlot(slot: i32): void {
    const fields = this.fields;
    const event = slot << INT32_SHIFT;
    fields[event + STATE] = FREE;
    fields[event + NEXT] = this.freeSlot;
    this.freeSlot = slot;
  }

  /** Returns true if an event is pending. The earliest one is then last in `frontSlots`. */
  private hasNext(): boolean {
    while (this.frontCount > 0 || this.fillFront()) {
      const slot = this.frontSlots[this.frontCount - 1]!;
      if (!this.isCanceled(slot)) return true;
      this.frontCount--;
      this.purge(slot);
    }
    return false;
  }

  private isCanceled(slot: i32): boolean {
    return this.fields[(slot << INT32_SHIFT) + STATE] === CANCELED;
  }

  private purge(slot: i32): void {
    this.canceled--;
    this.releaseSlot(slot);
  }

  /** Inserts an event into the sorted front array, to run after any events with the same time. */
  private insert(time: number, slot: i32): void {
    const frontTimes = this.frontTimes;
    const frontSlots = this.frontSlots;
    let index = this.frontCount++;
    while (index > 0) {
      const otherTime = frontTimes[index - 1]!;
      if (otherTime > time) break;
      frontTimes[index] = otherTime;
      frontSlots[index] = frontSlots[index - 1]!;
      index--;
    }
    frontTimes[index] = time;
    frontSlots[index] = slot;
  }

  /** Adds an event that isn't due soon to the unsorted time bucket that covers it. */
  private addToRung(time: number, slot: i32): void {
    let index = this.depth - 1;
    while (index > 0 && time >= this.rungs[index]!.end) index--;
    this.append(this.rungs[index]!, time, slot);
  }

  private append(rung: Rung, time: number, slot: i32): void {
    const fields = this.fields;
    const bucket = rung.bucketOf(time);
    if (rung.heads[bucket] === NONE) rung.heads[bucket] = slot;
    else fields[(rung.tails[bucket]! << INT32_SHIFT) + NEXT] = slot;
    rung.tails[bucket] = slot;
    fields[(slot << INT32_SHIFT) + NEXT] = NONE;
  }

  private addRung(start: number, end: number, events: i32): Rung {
    if (this.depth === this.allocatedRungs) this.makeRung();
    const rung = this.rungs[this.depth++]!;
    rung.reset(start, end, events);
    return rung;
  }

  private makeRung(): void {
    if (this.allocatedRungs === this.rungs.length) {
      this.rungs = growList(this.rungs, this.allocatedRungs, 2 * this.allocatedRungs);
    }
    this.rungs[this.allocatedRungs++] = new Rung();
  }

  /** Moves the later half of the full sorted array to a new level of unsorted time buckets. */
  private spillFront(): void {
    const frontTimes = this.frontTimes;
    const frontSlots = this.frontSlots;
    this.horizon = frontTimes[HALF_OF_FRONT - 1]!;
    const rung = this.addRung(this.horizon, frontTimes[0]!, HALF_OF_FRONT);
    for (let index = HALF_OF_FRONT - 1; index >= 0; index--) {
      this.append(rung, frontTimes[index]!, frontSlots[index]!);
    }
    for (let index = HALF_OF_FRONT; index < FRONT_CAPACITY; index++) {
      frontTimes[index - HALF_OF_FRONT] = frontTimes[index]!;
      frontSlots[index - HALF_OF_FRONT] = frontSlots[index]!;
    }
    this.frontCount -= HALF_OF_FRONT;
  }

  /** Refills the empty sorted array with the earliest unsorted events. Returns false if there are none. */
  private fillFront(): boolean {
    while (this.depth > 0) {
      const rung = this.rungs[this.depth - 1]!;
      if (!rung.findNext()) {
        this.depth--;
        continue;
      }
      let latest = rung.start;
      if (!rung.isSimultaneous) {
        let count = 0;
        let earliest = Number.POSITIVE_INFINITY;
        for (let slot = rung.first; slot !== NONE; slot = this.nextSlotOf(slot)) {
          const time = this.times[slot << TIMES_SHIFT]!;
          earliest = Math.min(earliest, time);
          latest = Math.max(latest, time);
          count++;
        }
        if (count > HALF_OF_FRONT) {
          this.split(rung, earliest, latest, count);
          continue;
        }
      }
      this.sortIntoFront(rung);
      if (rung.isEmpty) this.depth--;
      this.horizon = this.depth === 0 ? Number.POSITIVE_INFINITY : latest;
      return true;
    }
    this.horizon = Number.POSITIVE_INFINITY;
    return false;
  }

  private nextSlotOf(slot: i32): i32 {
    return this.fields[(slot << INT32_SHIFT) + NEXT]!;
  }

  /**
   * Moves up to `HALF_OF_FRONT` events from the next time bucket to the sorted array. A bucket has more only if its
   * events are simultaneous, so the first scheduled are moved.
   */
  private sortIntoFront(rung: Rung): void {
    let slot = rung.first;
    for (let remaining = HALF_OF_FRONT; remaining > 0 && slot !== NONE; remaining--) {
      const nextSlot = this.nextSlotOf(slot);
      this.insert(this.times[slot << TIMES_SHIFT]!, slot);
      prefetch(this.fields[(slot << INT32_SHIFT) + FIRST]!);
      slot = nextSlot;
    }
    rung.setHead(slot);
  }

  /**
   * Splits the next time bucket into a new level of narrower buckets. Drops the current level if that leaves it empty.
   */
  private split(rung: Rung, earliest: number, latest: number, count: i32): void {
    let slot = rung.first;
    rung.setHead(NONE);
    if (rung.isEmpty) this.depth--;
    const finer = this.addRung(earliest, latest, count);
    while (slot !== NONE) {
      const nextSlot = this.nextSlotOf(slot);
      if (this.isCanceled(slot)) this.purge(slot);
      else this.append(finer, this.times[slot << TIMES_SHIFT]!, slot);
      slot = nextSlot;
    }
  }

  private clearCanceled(): void {
    const frontTimes = this.frontTimes;
    const frontSlots = this.frontSlots;
    let retained = 0;
    for (let index = 0; index < this.frontCount; index++) {
      const slot = frontSlots[index]!;
      if (this.isCanceled(slot)) this.purge(slot);
      else {
        frontTimes[retained] = frontTimes[index]!;
        frontSlots[retained++] = slot;
      }
    }
    this.frontCount = retained;
    for (let index = 0; index < this.depth; index++) {
      const rung = this.rungs[index]!;
      for (let bucket = rung.next; bucket < rung.buckets; bucket++) this.clearBucket(rung, bucket);
    }
  }

  private clearBucket(rung: Rung, bucket: i32): void {
    const fields = this.fields;
    let last = NONE;
    let slot = rung.heads[bucket]!;
    while (slot !== NONE) {
      const nextSlot = this.nextSlotOf(slot);
      if (this.isCanceled(slot)) {
        if (last === NONE) rung.heads[bucket] = nextSlot;
        else fields[(last << INT32_SHIFT) + NEXT] = nextSlot;
        this.purge(slot);
      } else last = slot;
      slot = nextSlot;
    }
    rung.tails[bucket] = last;
  }

  private grow(): void {
    const fields = growInt32Array(this.fields, 2 * this.fields.length);
    this.fields = fields;
    this.times = viewAsDoubles(fields);
  }
}
