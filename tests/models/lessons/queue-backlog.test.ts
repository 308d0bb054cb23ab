import { describe, expect, test } from "vitest";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { findFirstTime, simulateLesson, valueAt } from "./simulate-lesson.ts";

/*
 * The workload is deterministic: 75 orders/s at 40 ms each. From 20 s to 60 s, only one of five workers runs (25
 * orders/s). The backlog grows at 50/s to 2,000, and then drains at 50/s.
 */
const lesson = await templateDesign("queue-backlog");
const run = simulateLesson(lesson, { scenario: "stopped", seconds: 120, replications: 2, pointSeconds: 0.1 });

describe("queue backlog lesson", () => {
  test("grows the backlog at the arrival rate minus the service rate", () => {
    for (const points of run.station("endless-workers", "waiting")) {
      expect((valueAt(points, 59) - valueAt(points, 21)) / 38).toBeCloseTo(50, 1);
      expect(Math.abs(Math.max(...points.values) - 2000)).toBeLessThan(5);
    }
  });

  test("drains the queue in backlog / (μ − λ)", () => {
    for (const points of run.station("endless-workers", "waiting")) {
      const drainedAt = findFirstTime(points, 60, (waiting) => waiting < 1);
      expect(Math.abs(drainedAt - 60 - 2000 / (125 - 75))).toBeLessThan(0.5);
    }
  });

  test("has the longest delay for the last order served during the slowdown", () => {
    // An order that arrives x seconds into the 40 s slowdown completes at 3x. The last one served arrives at 13.3 s and
    // waits 26.7 s.
    for (const { messageAgeMs } of run.nodes("endless-workers")) {
      expect(Math.abs(messageAgeMs.maximum / 1000 - 80 / 3)).toBeLessThan(0.3);
    }
    for (const rate of run.rates("endless-order", "failed", 0, 120)) expect(rate).toBe(0);
  });

  test("rejects orders beyond 500 and drains sooner if the queue is bounded", () => {
    for (const points of run.station("bounded-workers", "waiting")) {
      expect(Math.max(...points.values)).toBeLessThanOrEqual(500);
      const fullAt = findFirstTime(points, 20, (waiting) => waiting > 498);
      expect(Math.abs(fullAt - 30)).toBeLessThan(0.5);
      const drainedAt = findFirstTime(points, 60, (waiting) => waiting < 1);
      expect(Math.abs(drainedAt - 70)).toBeLessThan(0.5);
    }
    // The queue rejects 50 orders/s from 30 s to 60 s.
    for (const rate of run.rates("bounded-order", "failed", 0, 120)) {
      expect(Math.abs(rate * 120 - 1500)).toBeLessThan(20);
    }
    for (const { messageAgeMs } of run.nodes("bounded-workers")) {
      expect(Math.abs(messageAgeMs.maximum / 1000 - 20)).toBeLessThan(0.3);
    }
  });
});
