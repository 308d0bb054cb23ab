import { describe, expect, it } from "vitest";
import type { TimedEffect } from "../plan.ts";
import { isTransient, RunPhases } from "./run-phases.ts";

const durationMs = 51_200;
const noEffects: readonly TimedEffect[] = [];
const outage = (startMs: number, endMs: number | null): TimedEffect => ({
  type: "down",
  node: 0,
  instances: null,
  startMs,
  endMs,
});

/** Returns a series that drops to its steady level after `transientLength` observations. */
function settling(length: number, transientLength: number): readonly number[] {
  return Array.from({ length }, (_, index) => 10 + (index < transientLength ? 100 : 0) + (index % 7));
}

function growing(length: number): readonly number[] {
  return Array.from({ length }, (_, index) => index);
}

describe("RunPhases", () => {
  it("has a single phase if the warm-up is set", () => {
    const phases = new RunPhases({ durationMs, warmUpMs: 700, timeline: noEffects });
    expect(phases.current).toEqual({ measureFromMs: 700, untilMs: 51_900, isLast: true, observeEveryMs: 0 });
    expect([phases.minTotalMs, phases.maxTotalMs]).toEqual([51_900, 51_900]);
    phases.completePhase([]);
    expect(phases.current).toBeNull();
    expect(phases.warmUp).toEqual({ how: "stated", warmUpMs: 700 });
    expect(() => phases.completePhase([])).toThrow(/already ended/);
  });

  it("checks for the end of the warm-up at doubling times, and then starts measuring", () => {
    const phases = new RunPhases({ durationMs, warmUpMs: "found", timeline: noEffects });
    expect(phases.current).toEqual({ measureFromMs: null, untilMs: 6400, isLast: false, observeEveryMs: 100 });
    expect([phases.minTotalMs, phases.maxTotalMs]).toEqual([57_600, 102_400]);
    // The warm-up covers about half of the samples, so the first check can't confirm steady state.
    phases.completePhase([settling(64, 30), settling(64, 30)]);
    expect(phases.current).toMatchObject({ measureFromMs: null, untilMs: 12_800 });
    expect(phases.warmUp).toBeNull();
    phases.completePhase([settling(128, 30), settling(128, 30)]);
    expect(phases.warmUp).toEqual({ how: "found", warmUpMs: 12_800, cutMs: expect.any(Number) });
    expect(phases.current).toEqual({ measureFromMs: 12_800, untilMs: 64_000, isLast: true, observeEveryMs: 0 });
  });

  it('measures anyway and reports "not-settled" if the series never settles', () => {
    const phases = new RunPhases({ durationMs, warmUpMs: "found", timeline: noEffects });
    const checkTimes: number[] = [];
    while (phases.warmUp === null) {
      const untilMs = phases.current?.untilMs ?? 0;
      checkTimes.push(untilMs);
      phases.completePhase([growing(untilMs / 100)]);
    }
    expect(checkTimes).toEqual([6400, 12_800, 25_600, 51_200]);
    expect(phases.warmUp).toEqual({ how: "not-settled", warmUpMs: 51_200 });
    expect(phases.current).toMatchObject({ measureFromMs: 51_200, untilMs: 102_400 });
  });

  it("skips the warm-up for a transient scenario unless one is set", () => {
    const phases = new RunPhases({ durationMs, warmUpMs: "found", timeline: [outage(5000, 9000)] });
    expect(phases.current).toMatchObject({ measureFromMs: 0, untilMs: durationMs, isLast: true });
    expect(phases.warmUp).toEqual({ how: "none", warmUpMs: 0 });
    expect(new RunPhases({ durationMs, warmUpMs: 100, timeline: [outage(5000, null)] }).warmUp).toMatchObject({
      how: "stated",
    });
  });

  it("treats a permanent outage from time 0 as a steady state, and a cold cache as transient", () => {
    expect(isTransient({ timeline: noEffects })).toBe(false);
    expect(isTransient({ timeline: [outage(0, null)] })).toBe(false);
    expect(isTransient({ timeline: [outage(0, 10)] })).toBe(true);
    expect(isTransient({ timeline: [{ type: "cold", node: 0, startMs: 0, endMs: null }] })).toBe(true);
  });
});
