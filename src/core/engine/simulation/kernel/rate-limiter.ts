import * as limiterPolicy from "./limiter-policies.ts";
import type { PlanReader } from "./plan-reader.ts";
import { Doubles, wholeOf } from "./typed-arrays.ts";

const INITIAL_CAPACITY = 16;
const ROUNDING = 1e-9;

/**
 * A rate limiter that matches the analytic models in `rate-limiting/`. Rejected requests don't count against the limit.
 *
 * - Token bucket: refills at a constant rate, holds `burst` tokens, and starts full.
 * - Fixed window: admits the first N requests of each window. Windows start at multiples of `windowMs`.
 * - Sliding log: admits a request if fewer than N were admitted in (now − `windowMs`, now].
 * - Sliding counter: admits a request if that keeps the weighted count within N. The weighted count is the current
 * window's count plus the previous window's count times its overlap with the sliding window.
 *
 * N is `windowLimit` in the analytic models. Memory is constant, except for the log of at most N timestamps.
 */
export class RateLimiter {
  /** The number of requests received and admitted since measurement started. */
  requested: number = 0;
  admitted: number = 0;

  private readonly policy: i32;
  private readonly ratePerSecond: number;
  private readonly windowMs: number;
  private readonly burst: number;
  private readonly limit: number;
  private tokens: number;
  private lastMs: number = 0;
  private currentWindow: number = 0;
  private currentCount: number = 0;
  private previousCount: number = 0;
  /** A ring buffer of admission times. */
  private log: Doubles;
  private oldest: i32 = 0;
  private logged: i32 = 0;

  constructor(plan: PlanReader) {
    const policy = plan.int32();
    this.policy = policy;
    this.ratePerSecond = plan.double();
    this.windowMs = plan.double();
    const burst = plan.double();
    this.burst = burst;
    this.tokens = burst;
    const limit = plan.double();
    this.limit = limit;
    this.log = new Doubles(policy === limiterPolicy.slidingLog ? wholeOf(Math.min(limit, INITIAL_CAPACITY)) : 0);
  }

  /** Returns true if a request at `timeMs` is admitted. `timeMs` must not decrease between calls. */
  admits(timeMs: number): boolean {
    if (this.policy === limiterPolicy.tokenBucket) return this.tryTakeToken(timeMs);
    if (this.policy === limiterPolicy.slidingLog) return this.tryAdmitByLog(timeMs);
    return this.tryAdmitByCounter(timeMs, this.policy === limiterPolicy.slidingCounter);
  }

  startMeasuring(): void {
    this.requested = 0;
    this.admitted = 0;
  }

  private tryTakeToken(timeMs: number): boolean {
    this.tokens = Math.min(this.burst, this.tokens + ((timeMs - this.lastMs) * this.ratePerSecond) / 1000);
    this.lastMs = timeMs;
    // Incremental refills can leave a token slightly below 1 because of rounding.
    if (this.tokens < 1 - ROUNDING) return false;
    this.tokens = Math.max(0, this.tokens - 1);
    return true;
  }

  private tryAdmitByCounter(timeMs: number, isSliding: boolean): boolean {
    const windowIndex = Math.floor(timeMs / this.windowMs);
    if (windowIndex !== this.currentWindow) {
      this.previousCount = windowIndex === this.currentWindow + 1 ? this.currentCount : 0;
      this.currentCount = 0;
      this.currentWindow = windowIndex;
    }
    const covered = isSliding ? this.previousCount * (1 - (timeMs / this.windowMs - windowIndex)) : 0;
    if (this.currentCount + covered + 1 > this.limit + ROUNDING) return false;
    this.currentCount++;
    return true;
  }

  private tryAdmitByLog(timeMs: number): boolean {
    const from = timeMs - this.windowMs;
    while (this.logged > 0 && this.log[this.oldest]! <= from) {
      this.oldest = (this.oldest + 1) % this.log.length;
      this.logged--;
    }
    if (this.logged >= this.limit) return false;
    if (this.logged === this.log.length) this.grow();
    this.log[(this.oldest + this.logged) % this.log.length] = timeMs;
    this.logged++;
    return true;
  }

  private grow(): void {
    const capacity = this.log.length;
    const grown = new Doubles(wholeOf(Math.min(this.limit, 2 * capacity)));
    for (let index = 0; index < this.logged; index++) grown[index] = this.log[(this.oldest + index) % capacity]!;
    this.log = grown;
    this.oldest = 0;
  }
}
