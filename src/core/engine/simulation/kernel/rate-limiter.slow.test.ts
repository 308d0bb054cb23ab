import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  fixedWindowRejectionRate,
  limiterRejectionRate,
  maxAdmittedPerWindow,
  slidingLogRejectionRate,
  windowLimit,
} from "#src/core/engine/rate-limiting/rate-limiter.ts";
import { randomStream } from "#tests/support/engine/random-stream.ts";
import { rateLimiterOf } from "#tests/support/engine/simulation-mechanisms.ts";
import { bySize } from "#tests/support/sample-size.ts";
import type { Limiter, LimiterPolicy } from "../../model/analysis-model.ts";
import { meanInterval } from "../confidence-interval.ts";

const BATCHES = 20;

function limiterOf(policy: LimiterPolicy, ratePerSecond: number, burst: number, windowMs: number): Limiter {
  return { node: 0, policy, ratePerSecond, burst, windowMs };
}

/** Returns the limiter's rejection rate for each batch of random (Poisson) arrivals. */
function rejectionRates(limiter: Limiter, ratePerSecond: number, arrivals = 20_000): number[] {
  const stream = randomStream({ seed: 11, replication: 0, owner: limiter.policy, purpose: "arrivals" });
  const rateLimiter = rateLimiterOf(limiter);
  let timeMs = 0;
  return Array.from({ length: BATCHES }, () => {
    let count = 0;
    for (let arrival = 0; arrival < arrivals; arrival++) {
      timeMs += (1000 / ratePerSecond) * stream.exponential();
      if (!rateLimiter.admits(timeMs)) count++;
    }
    return count / arrivals;
  });
}

/** Expects the 99.9% confidence interval of the batches to be narrow and to contain the expected value. */
function expectRate(batches: readonly number[], expected: number): void {
  const estimate = meanInterval(batches, 0.999);
  if (estimate.kind !== "interval") throw new Error(estimate.reason);
  expect(Math.abs(estimate.value - expected)).toBeLessThan(estimate.halfWidth);
  expect(estimate.halfWidth).toBeLessThan(0.1 * expected + 0.001);
}

describe("token bucket", () => {
  it.each([
    [0.5, 1, 1 / 3],
    [0.8, 2, 0.19957],
    [0.9, 5, 0.064362],
    [1.1, 5, 0.149679],
    [1.5, 10, 0.333397],
  ])("at ρ = %f with burst size %i has the M/D/1/b rejection rate %f", (utilization, burst, rate) => {
    expectRate(rejectionRates(limiterOf("token-bucket", 40, burst, 1000), 40 * utilization), rate);
  });

  it("starts full and refills at a constant rate up to its burst size", () => {
    const bucket = rateLimiterOf(limiterOf("token-bucket", 10, 3, 1000));
    expect([0, 0, 0, 0].map((at) => bucket.admits(at))).toEqual([true, true, true, false]);
    expect([99, 100, 150, 200].map((at) => bucket.admits(at))).toEqual([false, true, false, true]);
    expect([9000, 9000, 9000, 9000].map((at) => bucket.admits(at))).toEqual([true, true, true, false]);
  });

  it("loses no tokens to rounding", () => {
    // Request each token as soon as it's added, every 1000/3 ms.
    const bucket = rateLimiterOf(limiterOf("token-bucket", 3, 1, 1000));
    for (let token = 0; token < 10_000; token++) expect(bucket.admits((token * 1000) / 3)).toBe(true);
  });
});

describe("window-based rate limiters", () => {
  it("match their analytic rejection rates", () => {
    expectRate(rejectionRates(limiterOf("fixed-window", 10, 0, 1000), 10), fixedWindowRejectionRate(10, 10));
    expectRate(rejectionRates(limiterOf("fixed-window", 10, 0, 500), 14), fixedWindowRejectionRate(7, 5));
    expectRate(rejectionRates(limiterOf("sliding-log", 10, 0, 1000), 9), slidingLogRejectionRate(9, 10));
    expectRate(rejectionRates(limiterOf("sliding-log", 100, 0, 1000), 120), slidingLogRejectionRate(120, 100));
    // The analytic rejection rate of a sliding-counter limiter is accurate to 5%.
    const counter = limiterOf("sliding-counter", 20, 0, 1000);
    const batches = rejectionRates(counter, 22);
    const mean = batches.reduce((sum, rate) => sum + rate, 0) / BATCHES;
    expect(Math.abs(mean / limiterRejectionRate(counter, 22) - 1)).toBeLessThan(0.05);
  });

  it("admit exactly the allowed burst across a window boundary", () => {
    const fixed = rateLimiterOf(limiterOf("fixed-window", 5, 0, 1000));
    const late = Array.from({ length: 7 }, () => fixed.admits(999.9));
    const early = Array.from({ length: 7 }, () => fixed.admits(1000));
    expect([...late, ...early].filter(Boolean)).toHaveLength(10);
    const log = rateLimiterOf(limiterOf("sliding-log", 2, 0, 1000));
    expect([0, 500, 999.9, 1000, 1499, 1500].map((at) => log.admits(at))).toEqual([
      true,
      true,
      false,
      true,
      false,
      true,
    ]);
    // The previous window admitted the limit of 10. At 1,300 ms, 7 of those still count, which leaves room for 3. The
    // requests at 1,100 and 1,250 ms already used 2.
    const counter = rateLimiterOf(limiterOf("sliding-counter", 10, 0, 1000));
    for (let request = 0; request < 10; request++) expect(counter.admits(500)).toBe(true);
    expect(counter.admits(500)).toBe(false);
    expect([1099, 1100, 1199, 1250, 1299, 1300, 1301].map((at) => counter.admits(at))).toEqual([
      false,
      true,
      false,
      true,
      false,
      true,
      false,
    ]);
    expect(counter.admits(3000)).toBe(true);
  });

  it("match naive implementations that scan all admitted requests", async () => {
    const policies = ["fixed-window", "sliding-log", "sliding-counter"] as const;
    await fc.assert(
      fc.property(
        fc.constantFrom(...policies),
        fc.integer({ min: 1, max: 40 }),
        fc.array(fc.integer({ min: 0, max: 30 }), { maxLength: 300 }),
        (policy, ratePerSecond, gaps) => {
          const limiter = limiterOf(policy, ratePerSecond, 0, 250);
          const limit = windowLimit(limiter);
          const rateLimiter = rateLimiterOf(limiter);
          const admitted: number[] = [];
          let now = 0;
          for (const gap of gaps) {
            now += gap;
            const window = Math.floor(now / 250);
            const inWindow = (index: number) => admitted.filter((time) => Math.floor(time / 250) === index).length;
            const count =
              policy === "sliding-log"
                ? admitted.filter((time) => time > now - 250).length
                : inWindow(window) +
                  (policy === "fixed-window" ? 0 : (inWindow(window - 1) * (250 - (now % 250))) / 250);
            const admits = rateLimiter.admits(now);
            expect(admits).toBe(count + 1 <= limit + 1e-9);
            if (admits) admitted.push(now);
          }
          for (const from of admitted)
            expect(admitted.filter((time) => time >= from && time < from + 250).length).toBeLessThanOrEqual(
              maxAdmittedPerWindow(limiter),
            );
        },
      ),
      { seed: 5, numRuns: bySize({ small: 50, full: 200 }) },
    );
  });
});
