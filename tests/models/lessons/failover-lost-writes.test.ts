import { describe, expect, test } from "vitest";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { meanOf, simulateLesson } from "./simulate-lesson.ts";

/*
 * Each path gets 200 writes/s. The upper path's replica lags by 0.5 s, and the lower path's replica is synchronous. The
 * primaries fail at 30 s. Failover takes 10 s for detection and 15 s for promotion.
 */
const lesson = await templateDesign("failover-lost-writes");
const run = simulateLesson(lesson, { scenario: "lost", seconds: 70, replications: 16 });

describe("failover lesson", () => {
  test.each(["late", "waited"])("keeps the %s path down during detection and promotion", (path) => {
    for (const events of run.events(`${path}-primary`)) {
      const at = (type: string) => events.find((event) => event.type === type)?.atMs;
      expect(at("down")).toBe(30_000);
      expect(at("took-over")).toBe(55_000);
    }
    for (const completed of run.rates(`${path}-write`, "completed", 31, 55)) expect(completed).toBe(0);
    for (const failed of run.rates(`${path}-write`, "failed", 56, 70)) expect(failed).toBe(0);
    const rejected = meanOf(run.rates(`${path}-write`, "failed", 0, 70).map((rate) => rate * 70));
    expect(rejected.low).toBeLessThan(200 * 25);
    expect(rejected.high).toBeGreaterThan(200 * 25);
  });

  test("loses rate × lag acknowledged writes with async replication", () => {
    const lag = run.nodes("late-copy").map(({ lagMs }) => lagMs.sum / lagMs.total / 1000);
    const expected = 200 * meanOf(lag).value;
    expect(Math.abs(expected - 100.1)).toBeLessThan(1);
    const lost = meanOf(run.nodes("late-primary").map(({ lostWrites }) => lostWrites));
    expect(lost.low).toBeLessThan(expected);
    expect(lost.high).toBeGreaterThan(expected);
    // The number of lost writes is Poisson with a standard deviation of 10. The 99.9% confidence interval for the mean
    // of 16 runs is about ±10.
    expect(lost.high - lost.low).toBeLessThan(40);
  });

  test("loses no writes with sync replication but adds a round trip to the replica", () => {
    for (const { lostWrites } of run.nodes("waited-primary")) expect(lostWrites).toBe(0);
    const [asyncLatency, syncLatency] = ["late", "waited"].map((path) => run.percentile(`${path}-write`, 0.5, 8).value);
    const addedLatency = (syncLatency ?? 0) - (asyncLatency ?? 0);
    // The network adds 2 ms, and applying the write adds 0.5 ms.
    expect(addedLatency).toBeGreaterThan(2);
    expect(addedLatency).toBeLessThan(3.2);
  });
});
