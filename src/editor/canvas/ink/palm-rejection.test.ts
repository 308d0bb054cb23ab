import { expect, test } from "vitest";
import { createPalmTracker } from "./palm-rejection.ts";

const stylus = { pointerId: 1, pointerType: "pen" };
const touch = (pointerId: number) => ({ pointerId, pointerType: "touch" });

test("a touch during a stroke is a palm until the whole hand lifts", () => {
  const tracker = createPalmTracker();
  expect([tracker.down(stylus), tracker.down(touch(2))]).toEqual([false, true]);
  tracker.up(stylus.pointerId);
  expect(tracker.down(touch(3))).toBe(true);
  tracker.up(2);
  tracker.up(3);
  expect([tracker.hasPalm(), tracker.down(touch(4))]).toEqual([false, false]);
});

test("touches that came first become a palm when the stylus lands", () => {
  const tracker = createPalmTracker();
  expect([tracker.down(touch(2)), tracker.down(touch(3)), tracker.hasPalm()]).toEqual([false, false, false]);
  tracker.down(stylus);
  expect(tracker.hasPalm()).toBe(true);
});
