import * as breakerState from "./breaker-states.ts";
import type { PlanReader } from "./plan-reader.ts";
import { Doubles, Int32s } from "./typed-arrays.ts";

const INITIAL_CAPACITY = 64;
/** Absorbs rounding error when the failure count is compared with the threshold. */
const ROUNDING = 1e-9;

/**
 * A circuit breaker (M. Nygard, "Release It!", 2007) with a time-based window, as in Resilience4j.
 * `rate-limiting/circuit-breaker.ts` models its steady state.
 *
 * Closed: all calls pass. After each result, the breaker opens if the last `windowMs` has at least `minimumCalls`
 * results and at least `failureRatio` of them failed.
 * Open: all calls are rejected for `openMs`. The next call makes the breaker half-open.
 * Half-open: only `halfOpenCalls` probes pass. The breaker closes with an empty window if all succeed, and reopens if
 * one fails.
 *
 * Results of calls that started before the last state change are ignored. Record every admitted call, because an
 * unrecorded probe leaves the breaker half-open. Memory use is proportional to the results in one window.
 */
export class BreakerState {
  /** Closed, open, or half-open (see `breaker-states`). Each call to `admits` or `record` changes it at most once. */
  state: i32 = breakerState.closed;
  /** How many times and for how long the breaker had been open when measurement started. */
  openedBefore: i32 = 0;
  openMsBefore: number = 0;

  private readonly windowMs: number;
  private readonly minimumCalls: number;
  private readonly failureRatio: number;
  private readonly openMs: number;
  private readonly halfOpenCalls: i32;
  /** If above 0, the breaker opens after this many consecutive failures and doesn't use a window. */
  private readonly consecutiveFailureLimit: number;
  private sinceMs: number = Number.NEGATIVE_INFINITY;
  private openUntilMs: number = 0;
  private probesLeft: i32 = 0;
  private successesNeeded: i32 = 0;
  private openIntegral: number = 0;
  private openCount: i32 = 0;

  /** A ring buffer of call results: the completion time, and whether the call failed. */
  private times: Doubles = new Doubles(INITIAL_CAPACITY);
  private failures: Int32s = new Int32s(INITIAL_CAPACITY);
  private oldest: i32 = 0;
  private resultCount: i32 = 0;
  private failureCount: i32 = 0;

  constructor(plan: PlanReader) {
    this.windowMs = plan.double();
    this.minimumCalls = plan.double();
    this.failureRatio = plan.double();
    this.openMs = plan.double();
    this.halfOpenCalls = plan.int32();
    this.consecutiveFailureLimit = plan.double();
  }

  get opened(): i32 {
    return this.openCount;
  }

  /** Returns true if a call at `timeMs` is allowed. `timeMs` must not decrease between calls. */
  admits(timeMs: number): boolean {
    if (this.state === breakerState.closed) return true;
    if (this.state === breakerState.open) {
      if (timeMs < this.openUntilMs) return false;
      this.probesLeft = this.halfOpenCalls;
      this.successesNeeded = this.halfOpenCalls;
      this.transition(timeMs, breakerState.halfOpen);
    }
    if (this.probesLeft === 0) return false;
    this.probesLeft--;
    return true;
  }

  /** Records the result of an admitted call that started at `startedMs` and completed at `timeMs`. */
  record(timeMs: number, failed: boolean, startedMs: number): void {
    if (this.state === breakerState.open || startedMs < this.sinceMs) return;
    if (this.state === breakerState.halfOpen) {
      if (failed) this.open(timeMs);
      else if (--this.successesNeeded === 0) this.close(timeMs);
      return;
    }
    if (this.consecutiveFailureLimit > 0) {
      this.failureCount = failed ? this.failureCount + 1 : 0;
      if (this.failureCount >= this.consecutiveFailureLimit) this.open(timeMs);
      return;
    }
    this.expireUntil(timeMs - this.windowMs);
    this.add(timeMs, failed);
    if (this.resultCount >= this.minimumCalls && this.failureCount >= this.failureRatio * this.resultCount - ROUNDING)
      this.open(timeMs);
  }

  /** Returns the total time that the breaker was open up to `timeMs`. Each opening lasts `openMs`. */
  integralOpenMs(timeMs: number): number {
    return this.openIntegral - (this.state === breakerState.open ? Math.max(0, this.openUntilMs - timeMs) : 0);
  }

  startMeasuring(timeMs: number): void {
    this.openedBefore = this.openCount;
    this.openMsBefore = this.integralOpenMs(timeMs);
  }

  private open(timeMs: number): void {
    this.openUntilMs = timeMs + this.openMs;
    this.openIntegral += this.openMs;
    this.openCount++;
    this.transition(timeMs, breakerState.open);
  }

  private close(timeMs: number): void {
    this.oldest = 0;
    this.resultCount = 0;
    this.failureCount = 0;
    this.transition(timeMs, breakerState.closed);
  }

  private transition(timeMs: number, state: i32): void {
    this.state = state;
    this.sinceMs = timeMs;
  }

  /** Removes results recorded at or before `fromMs` from the window. */
  private expireUntil(fromMs: number): void {
    while (this.resultCount > 0 && this.times[this.oldest]! <= fromMs) {
      this.failureCount -= this.failures[this.oldest]!;
      this.oldest = (this.oldest + 1) % this.times.length;
      this.resultCount--;
    }
  }

  private add(timeMs: number, failed: boolean): void {
    if (this.resultCount === this.times.length) this.grow();
    const index = (this.oldest + this.resultCount) % this.times.length;
    this.times[index] = timeMs;
    this.failures[index] = failed ? 1 : 0;
    this.resultCount++;
    if (failed) this.failureCount++;
  }

  private grow(): void {
    const capacity = this.times.length;
    const times = new Doubles(2 * capacity);
    const failures = new Int32s(2 * capacity);
    for (let index = 0; index < this.resultCount; index++) {
      times[index] = this.times[(this.oldest + index) % capacity]!;
      failures[index] = this.failures[(this.oldest + index) % capacity]!;
    }
    this.times = times;
    this.failures = failures;
    this.oldest = 0;
  }
}
