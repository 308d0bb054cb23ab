import { describe, expect, it } from "vitest";
import { seededRandom } from "#src/core/util/random.ts";
import type { Limiter } from "../model/analysis-model.ts";
import {
  fixedWindowRejectionRate,
  limiterRejectionRate,
  maxAdmittedPerWindow,
  slidingLogRejectionRate,
  tokenBucketRejectionRate,
  windowLimit,
} from "./rate-limiter.ts";

function* arrivals(rate: number, count: number, seed: number): Generator<number> {
  const random = seededRandom(seed);
  let time = 0;
  for (let arrival = 0; arrival < count; arrival++) {
    time -= Math.log(1 - random.next()) / rate;
    yield time;
  }
}

const COUNT = 400_000;

function simulateRejectionRate(rate: number, admits: (time: number) => boolean, seed = 11): number {
  let rejected = 0;
  for (const time of arrivals(rate, COUNT, seed)) if (!admits(time)) rejected++;
  return rejected / COUNT;
}

describe("token bucket", () => {
  it.each([
    [0.5, 1, 0.3333, 4],
    [0.8, 2, 0.19957, 5],
    [0.9, 5, 0.064362, 6],
    [0.95, 10, 0.030596, 6],
    [1.1, 5, 0.149679, 6],
    [1.5, 10, 0.333397, 6],
    [0.9, 20, 0.001853, 6],
  ])("at ρ = %s with burst size %s has a rejection rate of %s", (utilization, burst, rejectionRate, digits) => {
    expect(tokenBucketRejectionRate(utilization, burst)).toBeCloseTo(rejectionRate, digits);
  });

  it("matches the closed form of Berger and Whitt within 1e-12", () => {
    for (const [utilization, burst] of [
      [0.3, 3],
      [0.9, 5],
      [1, 4],
      [1.4, 7],
    ] as const) {
      let v = 0;
      let factorial = 1;
      for (let j = 0; j <= burst - 1; j++) {
        if (j > 0) factorial *= j;
        const x = utilization * (burst - 1 - j);
        v += ((-x) ** j / factorial) * Math.exp(x);
      }
      expect(tokenBucketRejectionRate(utilization, burst)).toBeCloseTo(1 - v / (1 + utilization * v), 12);
    }
  });

  it("matches a simulated bucket", () => {
    let tokens = 5;
    let last = 0;
    const rejectionRate = simulateRejectionRate(0.9, (time) => {
      tokens = Math.min(5, tokens + time - last);
      last = time;
      if (tokens < 1) return false;
      tokens -= 1;
      return true;
    });
    expect(Math.abs(rejectionRate - tokenBucketRejectionRate(0.9, 5))).toBeLessThan(0.002);
  });

  it("converges to the expected limits at extreme burst sizes and loads", () => {
    expect(tokenBucketRejectionRate(0, 5)).toBe(0);
    expect(tokenBucketRejectionRate(0.9, 1e9)).toBeLessThan(1e-12);
    expect(tokenBucketRejectionRate(2, 1e9)).toBeCloseTo(0.5, 9);
    expect(tokenBucketRejectionRate(1e7, 10)).toBeCloseTo(1 - 1e-7, 9);
  });
});

describe("fixed window", () => {
  it("rejects the mean excess of a Poisson count over the limit", () => {
    // With a limit of 1 and a mean of a arrivals, a − 1 + e^(−a) are rejected on average.
    for (const mean of [0.2, 1, 3])
      expect(fixedWindowRejectionRate(mean, 1)).toBeCloseTo((mean - 1 + Math.exp(-mean)) / mean, 12);
    // The result is continuous where the function switches between summation methods.
    expect(fixedWindowRejectionRate(99.999999, 100)).toBeCloseTo(fixedWindowRejectionRate(100.000001, 100), 7);
    expect(fixedWindowRejectionRate(9999.9, 10_100)).toBeCloseTo(fixedWindowRejectionRate(10_000.1, 10_100), 5);
    expect(fixedWindowRejectionRate(300, 100)).toBeCloseTo(2 / 3, 9);
  });

  it("matches a simulated window", () => {
    let window = 0;
    let admitted = 0;
    const rejectionRate = simulateRejectionRate(10, (time) => {
      if (Math.floor(time) !== window) {
        window = Math.floor(time);
        admitted = 0;
      }
      return ++admitted <= 10;
    });
    expect(Math.abs(rejectionRate / fixedWindowRejectionRate(10, 10) - 1)).toBeLessThan(0.015);
  });
});

describe("sliding log", () => {
  it("matches a simulated log", () => {
    const log: number[] = [];
    let oldest = 0;
    const rejectionRate = simulateRejectionRate(9, (time) => {
      while (oldest < log.length && (log[oldest] ?? 0) <= time - 1) oldest++;
      if (log.length - oldest >= 10) return false;
      log.push(time);
      return true;
    });
    expect(Math.abs(rejectionRate / slidingLogRejectionRate(9, 10) - 1)).toBeLessThan(0.015);
  });
});

describe("rate limiters", () => {
  const limiter: Limiter = { node: 0, policy: "fixed-window", ratePerSecond: 10, burst: 7, windowMs: 2000 };

  it("round the window limit to at least one whole request, and report the max burst across a window boundary", () => {
    expect(windowLimit(limiter)).toBe(20);
    expect(windowLimit({ ...limiter, ratePerSecond: 0.1, windowMs: 30_000 })).toBe(3);
    expect(windowLimit({ ...limiter, ratePerSecond: 0.1 })).toBe(1);
    expect(maxAdmittedPerWindow(limiter)).toBe(40);
    expect(maxAdmittedPerWindow({ ...limiter, policy: "token-bucket" })).toBe(27);
    expect(maxAdmittedPerWindow({ ...limiter, policy: "sliding-log" })).toBe(20);
  });

  it("reject more as load rises, and never exceed their configured rate", () => {
    for (const policy of ["token-bucket", "fixed-window", "sliding-log", "sliding-counter"] as const) {
      let previous = 0;
      for (const rate of [0.1, 1, 5, 9, 10, 11, 20, 100, 1e4, 1e7]) {
        const rejectionRate = limiterRejectionRate({ ...limiter, policy }, rate);
        expect(rejectionRate).toBeGreaterThanOrEqual(previous);
        expect(rejectionRate).toBeLessThanOrEqual(1);
        expect(rate * (1 - rejectionRate)).toBeLessThanOrEqual(10.0001);
        previous = rejectionRate;
      }
    }
  });
});
