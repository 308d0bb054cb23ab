import { ArrivalProcess } from "./arrival-process.ts";
import type { PlanReader } from "./plan-reader.ts";
import type { RandomStream } from "./random-stream.ts";
import { type Doubles, wholeOf } from "./typed-arrays.ts";

/**
 * Replays recorded arrival times, repeating every period. The times must ascend from 0 to below the period. Each
 * arrival is replayed `factor` times, randomly rounded up or down to preserve the mean. If the factor changes, future
 * arrivals are resampled. Calling `next` at the time that it last returned consumes that arrival.
 */
export class TraceArrivals extends ArrivalProcess {
  private readonly times: Doubles;
  private readonly periodMs: number;
  private readonly stream: RandomStream;
  /** The index of the next unconsumed arrival, counted across periods. */
  private entry: number = 0;
  /** The index and time of the last returned arrival, and its remaining repeats. */
  private lastReturned: number = -1;
  private lastReturnedMs: number = Number.POSITIVE_INFINITY;
  private repeats: number = 0;

  constructor(plan: PlanReader, stream: RandomStream) {
    super();
    this.periodMs = plan.double();
    this.times = plan.float64Array();
    this.stream = stream;
  }

  private timeOf(entry: number): number {
    const count = this.times.length;
    const period = Math.floor(entry / count);
    return period * this.periodMs + this.times[wholeOf(entry - period * count)]!;
  }

  override next(timeMs: number, factor: number): number {
    if (timeMs >= this.lastReturnedMs) {
      if (this.repeats > 0 && timeMs === this.lastReturnedMs) {
        this.repeats--;
        return this.lastReturnedMs;
      }
      this.entry = this.lastReturned + 1;
    }
    this.lastReturnedMs = Number.POSITIVE_INFINITY;
    if (this.times.length === 0 || !(factor > 0)) return this.lastReturnedMs;
    while (this.timeOf(this.entry) < timeMs) this.entry++;
    const whole = Math.floor(factor);
    let candidate = this.entry;
    while (true) {
      const replays = whole + (this.stream.uniform() < factor - whole ? 1 : 0);
      if (replays === 0) {
        candidate++;
        continue;
      }
      this.lastReturned = candidate;
      this.lastReturnedMs = this.timeOf(candidate);
      this.repeats = replays - 1;
      return this.lastReturnedMs;
    }
  }
}
