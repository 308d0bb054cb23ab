import { describe, expect, test } from "vitest";
import { endEffectsAt, schedulePlayback } from "./playback-schedule.ts";

const outage = { type: "down", target: "cache" } as const;
const spike = { type: "traffic", amount: 3, forMs: 3_600_000 } as const;

describe("schedulePlayback", () => {
  test("plays a run without effects in real time", () => {
    expect(schedulePlayback([], 50_000)).toMatchObject({ seconds: 60, intervalMs: 1000, speed: 1 });
  });

  test("starts a failure after 10 of 60 seconds", () => {
    expect(schedulePlayback([outage], 50_000)).toEqual({
      effects: [{ ...outage, atMs: 10_000 }],
      seconds: 60,
      intervalMs: 1000,
      speed: 2,
      skipSeconds: 0,
    });
  });

  test("ends a long spike's run once the design has settled, and keeps the spike's duration", () => {
    expect(schedulePlayback([spike], 5000, { settledMs: 80_000 })).toMatchObject({
      effects: [{ ...spike, atMs: 20_000 }],
      seconds: 20 + 100 + 20,
      speed: 5,
    });
  });

  test("shows the recovery if it fits, and otherwise the start of the recovery or of the event", () => {
    const secondsOf = (forMs: number, recoveryMs: number): number =>
      schedulePlayback([{ ...outage, atMs: 0, forMs }], 5000, { recoveryMs }).seconds;
    expect(secondsOf(600_000, 400_000)).toBe(600 + 400 + 20);
    expect(secondsOf(600_000, 4_000_000)).toBe(600 + 300);
    expect(secondsOf(3_600_000, 0)).toBe(300);
  });

  test("shrinks the run if the traffic is too high to play in real time", () => {
    expect(schedulePlayback([outage], 20_000_000)).toMatchObject({
      effects: [{ ...outage, atMs: 50 }],
      seconds: 6.25,
      intervalMs: 25,
      speed: 1,
    });
  });

  test("keeps a scenario's times, skips to its first effect, and continues after its last change", () => {
    const effects = [{ ...outage, atMs: 40_000, forMs: 35_000 }];
    expect(schedulePlayback(effects, 0)).toMatchObject({ effects, seconds: 110, speed: 5, skipSeconds: 20 });
  });

  test("plays a late scenario earlier, with the same spacing, and reaches its last effect", () => {
    const { effects, seconds } = schedulePlayback(
      [
        { ...outage, atMs: 7_200_000, forMs: 60_000 },
        { ...spike, atMs: 9_000_000 },
      ],
      500,
    );
    expect(effects.map(({ atMs }) => atMs)).toEqual([120_000, 1_920_000]);
    expect(seconds).toBe(1920 + 300);
  });

  test("uses the chosen speed, and fits the lead-in to it", () => {
    expect(schedulePlayback([spike], 5000, { speed: 1 })).toMatchObject({ speed: 1, effects: [{ atMs: 5000 }] });
    expect(schedulePlayback([spike], 5000, { speed: "max" }).speed).toBe("max");
  });

  test.each([1, 5000, 80_000, 900_000, 30_000_000])(
    "at %d req/s, reaches an event within 5 s on a machine that simulates 200,000 req/s",
    (arrivals) => {
      for (const effect of [outage, spike, { ...outage, forMs: 600_000 }, { ...spike, atMs: 45_000 }]) {
        const { effects, seconds, intervalMs, speed, skipSeconds } = schedulePlayback([effect], arrivals);
        const startSeconds = (effects[0]?.atMs ?? Number.NaN) / 1000;
        expect((startSeconds - skipSeconds) / Number(speed)).toBeLessThanOrEqual(5);
        expect((startSeconds * arrivals) / 200_000).toBeLessThanOrEqual(5);
        expect(1000 * startSeconds, "the chart has a healthy start").toBeGreaterThanOrEqual(2 * intervalMs);
        expect(seconds).toBeGreaterThan(5 * startSeconds);
      }
    },
  );
});

test("endEffectsAt ends only the target's active effects", () => {
  const others = [
    { type: "slow", target: "db", atMs: 0 },
    { ...outage, atMs: 30_000 },
  ] as const;
  expect(endEffectsAt([{ ...outage, atMs: 10_000 }, ...others], "cache", 25_000)).toEqual([
    { ...outage, atMs: 10_000, forMs: 15_000 },
    ...others,
  ]);
});
