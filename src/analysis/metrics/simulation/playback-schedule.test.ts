import { describe, expect, test } from "vitest";
import { endEffectsAt, schedulePlayback } from "./playback-schedule.ts";

const outage = { type: "down", target: "cache" } as const;

describe("schedulePlayback", () => {
  test("starts a failure after 10 of 60 seconds", () => {
    expect(schedulePlayback([outage], 50_000)).toEqual({
      effects: [{ ...outage, atMs: 10_000 }],
      seconds: 60,
      intervalMs: 1000,
    });
  });

  test("shrinks the run if the traffic is too high to play in real time", () => {
    expect(schedulePlayback([outage], 20_000_000)).toEqual({
      effects: [{ ...outage, atMs: 1000 }],
      seconds: 6,
      intervalMs: 100,
    });
  });

  test("keeps a scenario's times and continues after its last change", () => {
    const effects = [{ ...outage, atMs: 40_000, forMs: 35_000 }];
    expect(schedulePlayback(effects, 0)).toMatchObject({ effects, seconds: 110 });
  });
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
