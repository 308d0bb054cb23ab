import { describe, expect, test } from "vitest";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { meanOf, simulateLesson } from "./simulate-lesson.ts";

/*
 * A page gets 100 req/s and takes 320 ms to render. Each expiry causes 1 + 100 × 0.32 = 33 fetches, or one with request
 * coalescing (A. Vattani, F. Chierichetti, K. Lowenstein, Optimal Probabilistic Cache Stampede Prevention, VLDB 2015).
 */
const lesson = await templateDesign("cache-stampede");
const fetchSeconds = 0.32;

describe("cache stampede lesson", () => {
  const run = simulateLesson(lesson, { scenario: "emptied", seconds: 80, replications: 16, pointSeconds: 0.01 });

  test("fetches the page 1 + λT times per expiry, or once with request coalescing", () => {
    const bursts = run.station("plain-renderer", "busy").map(({ values }) => countBursts(values));
    const fetches = run.nodes("plain-renderer").map(({ arrivals }, index) => arrivals / (bursts[index] ?? 0));
    const { low, high } = meanOf(fetches);
    const expected = 1 + 100 * fetchSeconds;
    expect(low).toBeLessThan(expected);
    expect(high).toBeGreaterThan(expected);
    expect(high - low).toBeLessThan(6);
    /*
     * The cache is flushed once in 80 s, and the page expires 10 s after each fetch. A request that misses just before
     * the page is stored fetches it again. At 100 req/s and 0.5 ms of network latency, this happens 1 time in 20.
     */
    const coalesced = meanOf(run.nodes("joined-renderer").map(({ arrivals }) => arrivals));
    expect(coalesced.low).toBeGreaterThan(7);
    expect(coalesced.high).toBeLessThan(10);
    for (const { values } of run.station("joined-renderer", "busy")) {
      expect(Math.max(...values)).toBeLessThanOrEqual(2 + 1e-9);
      expect(values.filter((busy) => busy > 1 + 1e-9).length).toBeLessThan(values.length / 50);
    }
  });

  test("peaks at 1 + λT concurrent fetches just before the first one completes", () => {
    const peakConcurrency = run
      .station("plain-renderer", "busy")
      .map(({ values }) => Math.max(...values.slice(2000, 2100)));
    const { low, high } = meanOf(peakConcurrency);
    // The 33 concurrent fetches appear slightly lower, because each sample is a 10 ms average that includes only half
    // of that interval's arrivals.
    expect(low).toBeLessThan(33);
    expect(high).toBeGreaterThan(32);
    expect(low).toBeGreaterThan(20);
  });

  test("delays a coalesced request by at most one fetch", () => {
    expect(run.longestSeconds("joined-visit")).toBeLessThan(fetchSeconds + 0.05);
    expect(run.nodes("joined-renderer").every(({ failedByCause }) => failedByCause.every((count) => count === 0))).toBe(
      true,
    );
  });

  test("queues fetches and delays the page if 3× traffic exceeds the concurrency limit", () => {
    const busy = simulateLesson(lesson, {
      scenario: "emptied-busy",
      seconds: 24,
      replications: 8,
      warmUpSeconds: 15,
      pointSeconds: 0.01,
    });
    const pendingFetches = busy.station("plain-renderer", "busy").map(({ values }, index) => {
      const waiting = busy.station("plain-renderer", "waiting")[index]?.values ?? [];
      return Math.max(...values.slice(2000, 2100).map((working, point) => working + (waiting[2000 + point] ?? 0)));
    });
    // 1 + 300 req/s × 0.32 s = 97 fetches compete for 64 slots.
    const { low, high } = meanOf(pendingFetches);
    expect(low).toBeLessThan(97);
    expect(high).toBeGreaterThan(94);
    expect(low).toBeGreaterThan(70);
    expect(busy.longestSeconds("plain-visit")).toBeGreaterThan(1.5 * fetchSeconds);
    expect(busy.longestSeconds("joined-visit")).toBeLessThan(fetchSeconds + 0.05);
  });
});

/** Counts the transitions from zero to a positive value. */
function countBursts(values: readonly number[]): number {
  return values.filter((value, index) => value > 0 && (values[index - 1] ?? 0) === 0).length;
}
