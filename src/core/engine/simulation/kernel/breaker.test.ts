import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { randomStream } from "#tests/support/engine/random-stream.ts";
import { breakerOf } from "#tests/support/engine/simulation-mechanisms.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { circuitBreakerCycle } from "../../rate-limiting/circuit-breaker.ts";
import { meanInterval } from "../confidence-interval.ts";
import * as breakerState from "./breaker-states.ts";

const settings = { instances: 1, failureRatio: 0.5, minimumCalls: 4, windowMs: 1000, openMs: 300, halfOpenCalls: 2 };

describe("circuit breaker", () => {
  it("opens at the failure ratio after the minimum calls, rejects calls, sends probes, and closes", () => {
    const breaker = breakerOf(settings);
    breaker.record(10, true, 5);
    breaker.record(20, true, 5);
    breaker.record(30, false, 5);
    expect(breaker.state).toBe(breakerState.closed);
    // The fourth call succeeds, but the failure ratio is still 50%.
    breaker.record(40, false, 5);
    expect(breaker.state).toBe(breakerState.open);
    expect([41, 200, 339.9].map((at) => breaker.admits(at))).toEqual([false, false, false]);
    expect(breaker.integralOpenMs(140)).toBe(100);
    expect(breaker.state).toBe(breakerState.open);
    expect([350, 351, 352].map((at) => breaker.admits(at))).toEqual([true, true, false]);
    expect(breaker.state).toBe(breakerState.halfOpen);
    breaker.record(360, false, 350);
    expect(breaker.admits(361)).toBe(false);
    breaker.record(362, false, 351);
    expect(breaker.state).toBe(breakerState.closed);
    expect(breaker.admits(363)).toBe(true);
    expect(breaker.integralOpenMs(9000)).toBe(300);
    expect(breaker.opened).toBe(1);
  });

  it("reopens for the full open period on the first failed probe", () => {
    const breaker = breakerOf({ ...settings, minimumCalls: 1 });
    breaker.record(0, true, 0);
    expect([300, 301].map((at) => breaker.admits(at))).toEqual([true, true]);
    breaker.record(310, true, 300);
    expect(breaker.state).toBe(breakerState.open);
    // The first probe already reopened the breaker, so the second probe's success is ignored.
    breaker.record(320, false, 301);
    expect([609, 610].map((at) => breaker.admits(at))).toEqual([false, true]);
    expect(breaker.integralOpenMs(610)).toBe(600);
    expect(breaker.opened).toBe(2);
  });

  it("resets its window on closing, and ignores calls that started earlier", () => {
    const breaker = breakerOf({ ...settings, halfOpenCalls: 1 });
    for (const at of [1, 2, 3, 4]) breaker.record(at, true, 0);
    expect(breaker.admits(304)).toBe(true);
    // A call that started before the breaker opened doesn't count as a probe.
    breaker.record(305, true, 0);
    expect(breaker.state).toBe(breakerState.halfOpen);
    breaker.record(306, false, 304);
    expect(breaker.state).toBe(breakerState.closed);
    for (const at of [307, 308, 309, 310]) breaker.record(at, true, 304);
    expect(breaker.state).toBe(breakerState.closed);
    for (const at of [311, 312, 313]) breaker.record(at, true, 307);
    expect(breaker.state).toBe(breakerState.closed);
    breaker.record(314, true, 308);
    expect(breaker.state).toBe(breakerState.open);
  });

  it("matches a naive sliding window over all results", async () => {
    await fc.assert(
      fc.property(
        fc.record({
          failureRatio: fc.constantFrom(0.1, 0.25, 0.3, 0.5, 0.75, 1),
          minimumCalls: fc.integer({ min: 1, max: 30 }),
          windowMs: fc.integer({ min: 1, max: 400 }),
        }),
        fc.array(fc.tuple(fc.integer({ min: 0, max: 20 }), fc.boolean(), fc.boolean()), { maxLength: 400 }),
        (overrides, results) => {
          const breaker = breakerOf({ ...settings, ...overrides });
          const list: { at: number; failed: boolean }[] = [];
          let now = 0;
          for (const [gap, first, second] of results) {
            now += gap;
            // A quarter of the calls fail.
            const failed = first && second;
            list.push({ at: now, failed });
            const window = list.filter(({ at }) => at > now - overrides.windowMs);
            const failures = window.filter((result) => result.failed).length;
            breaker.record(now, failed, now);
            const opens =
              window.length >= overrides.minimumCalls && failures >= overrides.failureRatio * window.length - 1e-9;
            expect(breaker.state === breakerState.open).toBe(opens);
            if (opens) return;
          }
        },
      ),
      { seed: 9, numRuns: bySize({ small: 75, full: 300 }) },
    );
  });

  // The analytic model (`circuitBreakerCycle`) approximates a full window, so it's up to 12% too high if the breaker
  // rarely opens.
  it.each([
    [{ ...settings, minimumCalls: 20, windowMs: 1000, openMs: 500, halfOpenCalls: 3 }, 50, 0.4, 0.12],
    [{ ...settings, minimumCalls: 10, windowMs: 10_000, openMs: 5000, halfOpenCalls: 1 }, 20, 0.6, 0.03],
    [
      { ...settings, failureRatio: 0.2, minimumCalls: 50, windowMs: 1000, openMs: 1000, halfOpenCalls: 5 },
      100,
      0.2,
      0.06,
    ],
  ])(
    "admits the long-run fraction that circuitBreakerCycle predicts (%#)",
    (breakerSettings, ratePerSecond, failure, tolerance) => {
      const stream = randomStream({ seed: 4, replication: 0, owner: "breaker", purpose: "calls" });
      const breaker = breakerOf(breakerSettings);
      let now = 0;
      const admittedFractions = Array.from({ length: 20 }, () => {
        let admitted = 0;
        for (let call = 0; call < 60_000; call++) {
          now += (1000 / ratePerSecond) * stream.exponential();
          if (!breaker.admits(now)) continue;
          admitted++;
          breaker.record(now, stream.uniform() < failure, now);
        }
        return admitted / 60_000;
      });
      const estimate = meanInterval(admittedFractions, 0.999);
      if (estimate.kind !== "interval") throw new Error(estimate.reason);
      const cycle = circuitBreakerCycle(breakerSettings, { ratePerSecond, failureRatio: failure, meanResultMs: 0 });
      expect(Math.abs(estimate.value - cycle.admittedFraction)).toBeLessThan(
        estimate.halfWidth + tolerance * cycle.admittedFraction,
      );
      expect(estimate.halfWidth).toBeLessThan(0.1 * cycle.admittedFraction);
      expect(cycle.admittedFraction).toBeLessThan(0.9);
    },
  );
});
