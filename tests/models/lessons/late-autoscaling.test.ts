import { describe, expect, test } from "vitest";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { findFirstTime, simulateLesson, valueAt } from "./simulate-lesson.ts";

/*
 * The workload is deterministic: 40 req/s, rising to 120 req/s from 60 s to 240 s, at 50 ms per request. Four instances
 * serve 80 req/s. After one 15 s metric window of the spike, utilization is 100% against a 50% target, so the
 * autoscaler requests ⌈4 · 1 / 0.5⌉ = 8 instances (the Kubernetes formula). They start serving 60 s later.
 */
const lesson = await templateDesign("late-autoscaling");
const run = simulateLesson(lesson, { scenario: "spike", seconds: 300, replications: 2, pointSeconds: 0.5 });
const scaleOutAt = 60 + 15 + 60;

describe("autoscaling", () => {
  test("adds instances after the metric window and the startup time", () => {
    for (const events of run.events("late-site")) {
      const [first] = events.filter(({ type }) => type === "scaled");
      expect(first?.atMs).toBe(scaleOutAt * 1000);
      expect(first?.amount).toBe(8);
    }
    for (const points of run.station("late-site", "servers")) {
      expect(valueAt(points, scaleOutAt - 1)).toBe(4);
      expect(valueAt(points, scaleOutAt + 1)).toBe(8);
    }
  });

  test("grows the backlog at λ − nμ until scale-out, and takes as long again to drain it", () => {
    for (const points of run.station("late-site", "waiting")) {
      const peakQueue = Math.max(...points.values);
      expect(Math.abs(peakQueue - (120 - 80) * 75)).toBeLessThan(25);
      // Eight instances serve 160 req/s. The instances requested by the second evaluation start just as the queue
      // empties.
      const drainedAt = findFirstTime(points, scaleOutAt + 1, (waiting) => waiting < 1);
      expect(Math.abs(drainedAt - scaleOutAt - 3000 / (160 - 120))).toBeLessThan(2);
    }
    // For the first 75 s, requests arrive at 120/s and are served at 80/s, so one that arrives 50 s into the spike
    // waits 25 s.
    expect(Math.abs(run.longestSeconds("late-visit") - 25)).toBeLessThan(0.5);
    for (const rate of run.rates("late-visit", "failed", 0, 300)) expect(rate).toBe(0);
  });

  test("rejects the backlog minus the max queue length if the queue is bounded", () => {
    for (const rate of run.rates("bounded-visit", "failed", 0, 300)) {
      expect(Math.abs(rate * 300 - (40 * 75 - 40))).toBeLessThan(30);
    }
    for (const rate of run.rates("bounded-visit", "failed", scaleOutAt + 2, 300)) expect(rate).toBe(0);
    // A full queue of 40 drains at 80 req/s, and service takes 50 ms.
    expect(run.longestSeconds("bounded-visit")).toBeLessThan(0.5 + 0.05 + 0.02);
  });

  test("causes no queueing if there's enough headroom", () => {
    for (const points of run.station("ahead-site", "waiting")) expect(Math.max(...points.values)).toBeLessThan(0.1);
    expect(run.longestSeconds("ahead-visit")).toBeLessThan(0.06);
  });
});
