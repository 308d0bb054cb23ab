import { describe, expect, test } from "vitest";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { meanOf, onlyPath, simulateLesson, withEdge } from "./simulate-lesson.ts";

/*
 * One server handles 100 orders/s. With a timeout of 10 service times and three retries, it's safe from a retry storm
 * only up to 100 / (1 + 3) = 25 orders/s ("hidden capacity" in N. Bronson et al., Metastable Failures in Distributed
 * Systems, HotOS 2021). The stall starts at 15 s and lasts 1 s, plus the remaining service time of the order in
 * progress.
 */
const lesson = await templateDesign("retry-storm");
const plain = onlyPath(lesson, "plain");

describe("retry storm lesson", () => {
  const run = simulateLesson(lesson, { scenario: "hiccup", seconds: 95 });

  test("completes nothing and saturates the database a minute after the trigger ends", () => {
    const before = meanOf(run.rates("plain-order", "completed", 2, 15));
    expect(before.low).toBeLessThan(30);
    expect(before.high).toBeGreaterThan(30);
    // A few responses can meet the timeout by chance.
    for (const during of run.rates("plain-order", "completed", 17, 22)) expect(during).toBeLessThan(3);
    for (const after of run.rates("plain-order", "completed", 60, 95)) expect(after).toBeLessThan(0.3);
    for (const failed of run.rates("plain-order", "failed", 60, 95)) expect(failed).toBeGreaterThan(25);
    for (const { pointSeconds, values } of run.station("plain-store", "busy")) {
      const busy = values.slice(20 / pointSeconds, 94 / pointSeconds);
      expect(Math.min(...busy)).toBeGreaterThan(0.99);
    }
  });

  test("grows the queue at λ(1 + r) − μ", () => {
    const growth = run.station("plain-store", "waiting").map(({ values }) => {
      const [first = 0, last = 0] = [values[40], values[90]];
      return (last - first) / 50;
    });
    const { low, high } = meanOf(growth);
    expect(low).toBeLessThan(30 * 4 - 100);
    expect(high).toBeGreaterThan(30 * 4 - 100);
  });

  test.each(["cancelling", "budgeted"])("recovers within seconds on the %s path", (path) => {
    for (const completed of run.rates(`${path}-order`, "completed", 40, 95)) expect(completed).toBeGreaterThan(27);
    const failed = meanOf(run.rates(`${path}-order`, "failed", 40, 95));
    // Allow 1% errors: an order sometimes times out by chance, and an exhausted budget allows no retry.
    expect(failed.value).toBeLessThan(0.3);
  });

  test("adds at most 10% to the database load with a retry budget", () => {
    const calls = run.nodes("budgeted-store").map(({ arrivals }) => arrivals / 95);
    const first = run.nodes("budgeted-api").map(({ arrivals }) => arrivals / 95);
    for (const [index, rate] of calls.entries()) expect(rate).toBeLessThan(1.1 * (first[index] ?? 0) + 1);
  });

  test("recovers only after the load is shed for a while", () => {
    const closed = simulateLesson(plain, { scenario: "hiccup-then-closed", seconds: 75 });
    for (const completed of closed.rates("plain-order", "completed", 25, 45)) expect(completed).toBeLessThan(0.3);
    for (const completed of closed.rates("plain-order", "completed", 66, 70)) expect(completed).toBeGreaterThan(20);
  });
});

describe("retry storm regimes: λ(1 + r) compared with μ", () => {
  /** Counts the runs that complete nothing in their last 20 s. */
  function countCollapsedRuns(design: typeof plain, load: number, scenario: string | null, seconds: number): number {
    const run = simulateLesson(design, { scenario, seconds, load, replications: 8 });
    return run.rates("plain-order", "completed", seconds - 20, seconds).filter((rate) => rate < 1).length;
  }

  test("recovers at 20 and 24 req/s but not at 30 req/s with three retries", () => {
    expect(countCollapsedRuns(plain, 20 / 30, "hiccup", 100)).toBe(0);
    expect(countCollapsedRuns(plain, 24 / 30, "hiccup", 180)).toBe(0);
    expect(countCollapsedRuns(plain, 1, "hiccup", 100)).toBe(8);
  });

  test("collapses without a trigger never at 24 req/s, often within 200 s at 40 req/s, and always within 120 s at 50 req/s", () => {
    expect(countCollapsedRuns(plain, 24 / 30, null, 200)).toBe(0);
    expect(countCollapsedRuns(plain, 40 / 30, null, 200)).toBeGreaterThan(0);
    expect(countCollapsedRuns(plain, 50 / 30, null, 120)).toBe(8);
  });

  test("has a recovery threshold of 50 req/s with one retry", () => {
    const once = withEdge(plain, "plain-api-to-plain-store", { retries: 1 });
    expect(countCollapsedRuns(once, 45 / 30, "hiccup", 120)).toBe(0);
    expect(countCollapsedRuns(once, 60 / 30, "hiccup", 120)).toBe(8);
  });
});
