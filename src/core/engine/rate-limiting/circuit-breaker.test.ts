import { describe, expect, it } from "vitest";
import { normalLevel } from "../latency/standard-normal.ts";
import { circuitBreakerCycle, meanPassageTime } from "./circuit-breaker.ts";

const typical = { instances: 1, failureRatio: 0.5, minimumCalls: 20, windowMs: 10_000, openMs: 5000, halfOpenCalls: 1 };
const strict = { instances: 1, failureRatio: 0.2, minimumCalls: 50, windowMs: 1000, openMs: 1000, halfOpenCalls: 5 };

describe("circuitBreakerCycle", () => {
  it("admits every call if failures are rare or there is no traffic", () => {
    for (const failureRatio of [0, 1e-9, 0.01, 0.1])
      expect(circuitBreakerCycle(typical, { ratePerSecond: 100, failureRatio, meanResultMs: 5 }).admittedFraction).toBe(
        1,
      );
    expect(circuitBreakerCycle(typical, { ratePerSecond: 0, failureRatio: 1, meanResultMs: 5 }).admittedFraction).toBe(
      1,
    );
  });

  it("admits one probe per open period if all calls fail", () => {
    // The first call arrives 0.1 s after the 5 s open period, and its result takes another 10 ms.
    const { admittedFraction } = circuitBreakerCycle(typical, { ratePerSecond: 10, failureRatio: 1, meanResultMs: 10 });
    expect(admittedFraction).toBeCloseTo(1 / (10 * 5.11), 9);
  });

  it("admits fewer calls as the error rate rises, and is continuous in the call rate", () => {
    for (const breaker of [typical, strict]) {
      let previous = 1;
      for (let failureRatio = 0.01; failureRatio <= 1; failureRatio += 0.01) {
        const { admittedFraction } = circuitBreakerCycle(breaker, {
          ratePerSecond: 37,
          failureRatio,
          meanResultMs: 20,
        });
        expect(admittedFraction).toBeLessThanOrEqual(previous + 1e-9);
        previous = admittedFraction;
      }
      for (const ratePerSecond of [9.99999, 10.00001, 99.9999, 100.0001, 5000]) {
        const cycleAt = (rate: number) =>
          circuitBreakerCycle(breaker, { ratePerSecond: rate, failureRatio: breaker.failureRatio, meanResultMs: 20 });
        expect(
          Math.abs(cycleAt(ratePerSecond * (1 + 1e-9)).admittedFraction / cycleAt(ratePerSecond).admittedFraction - 1),
        ).toBeLessThan(1e-4);
      }
    }
  });
});

describe("meanPassageTime", () => {
  it("approaches √(2π)e^{z²/2}/z for a high threshold, and is short for a low one", () => {
    const asymptote = (z: number): number => (Math.sqrt(2 * Math.PI) * Math.exp((z * z) / 2)) / z;
    expect(Math.abs(meanPassageTime(12) / asymptote(12) - 1)).toBeLessThan(0.01);
    expect(meanPassageTime(-8)).toBeLessThan(0.03);
    expect(meanPassageTime(40)).toBe(Number.POSITIVE_INFINITY);
    for (const z of [-3, 0, 2, 6]) expect(meanPassageTime(z)).toBeLessThan(meanPassageTime(z + 0.1));
    expect(normalLevel(0.5)).toBeCloseTo(0, 9);
    expect(normalLevel(0.0013498980316301)).toBeCloseTo(3, 9);
  });
});
