import { describe, expect, test } from "vitest";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { findFirstTime, meanOf, simulateLesson, valueAt } from "./simulate-lesson.ts";

/*
 * Clients read 4,000 Zipf-distributed articles at λ = 400 req/s, and the database can serve μ = 90 req/s. With request
 * coalescing, each requested article is fetched once. By time t, that's D(t) = Σ (1 − e^(−λ p t)) fetches, where p is
 * an article's popularity. The database catches up when D(t) = μt. Without coalescing, a read at time t hits only if
 * its article was requested before s(t), the arrival time of the read that the database completes at t. The test
 * computes this in small time steps.
 */
const lesson = await templateDesign("cold-cache");
const [readsPerSecond, fetchesPerSecond, keys, flushedAt] = [400, 90, 4000, 20];
const weights = Array.from({ length: keys }, (_, index) => 1 / (index + 1));
const total = weights.reduce((sum, weight) => sum + weight, 0);
const popularity = weights.map((weight) => weight / total);

/** Returns the number of articles requested in the first `seconds`, and the fraction of reads that they receive. */
function warmedArticles(seconds: number): { readonly hitRatio: number; readonly articles: number } {
  let hitRatio = 0;
  let articles = 0;
  for (const probability of popularity) {
    const requestedProbability = 1 - Math.exp(-readsPerSecond * probability * seconds);
    hitRatio += probability * requestedProbability;
    articles += requestedProbability;
  }
  return { hitRatio, articles };
}

function recoveryWithCoalescing(): number {
  let seconds = 1;
  while (warmedArticles(seconds).articles > fetchesPerSecond * seconds) seconds += 0.1;
  return seconds;
}

function recoveryWithoutCoalescing(): { readonly seconds: number; readonly maxQueueLength: number } {
  const step = 0.05;
  /** Cumulative fetches requested by the end of each step. */
  const requested: number[] = [0];
  let done = 0;
  let maxQueueLength = 0;
  for (let index = 1; ; index++) {
    const seconds = index * step;
    while (done + 1 < requested.length && (requested[done + 1] ?? 0) <= fetchesPerSecond * (seconds - step)) done++;
    const misses = readsPerSecond * (1 - warmedArticles(done * step).hitRatio) * step;
    const now = (requested[index - 1] ?? 0) + misses;
    requested.push(now);
    maxQueueLength = Math.max(maxQueueLength, now - fetchesPerSecond * seconds);
    if (seconds > 1 && now <= fetchesPerSecond * seconds) return { seconds, maxQueueLength };
  }
}

describe("cold cache lesson", () => {
  const run = simulateLesson(lesson, { scenario: "restart", seconds: 80, replications: 6 });
  const idleAgain = (path: string) =>
    run.station(`${path}-store`, "waiting").map((points) => findFirstTime(points, flushedAt + 2, (value) => value < 1));

  test("has a 95% hit ratio and 20% database utilization before the restart", () => {
    for (const points of run.hitRatios("plain-cache")) expect(valueAt(points, 15)).toBeGreaterThan(0.9);
    for (const { values } of run.station("plain-store", "busy")) {
      expect(values.slice(5, 20).reduce((sum, busy) => sum + busy, 0) / 15 / 9).toBeLessThan(0.25);
    }
  });

  test("saturates the database for as long as the fluid model predicts", () => {
    const plain = recoveryWithoutCoalescing();
    const coalesced = recoveryWithCoalescing();
    expect(plain.seconds).toBeGreaterThan(1.9 * coalesced);
    for (const [path, seconds] of [
      ["plain", plain.seconds],
      ["joined", coalesced],
    ] as const) {
      const duration = meanOf(idleAgain(path).map((second) => second - flushedAt));
      // Allow 10%, because the expected value ignores the random fluctuations of a nearly empty queue.
      expect(Math.abs(duration.value - seconds)).toBeLessThan(0.1 * seconds);
      for (const { values } of run.station(`${path}-store`, "busy")) {
        const busy = values.slice(flushedAt + 1, Math.floor(flushedAt + 0.85 * seconds));
        expect(Math.min(...busy) / 9).toBeGreaterThan(0.99);
      }
    }
    const peakQueue = meanOf(run.station("plain-store", "waiting").map(({ values }) => Math.max(...values)));
    expect(Math.abs(peakQueue.value - plain.maxQueueLength)).toBeLessThan(0.1 * plain.maxQueueLength);
  });

  test("fails reads until the database catches up, which takes half as long with coalescing", () => {
    const failed = (path: string, from: number, until: number) =>
      meanOf(run.rates(`${path}-read`, "failed", from, until));
    expect(failed("plain", 0, 20).value).toBe(0);
    expect(failed("plain", 24, 50).low).toBeGreaterThan(50);
    expect(failed("joined", 24, 34).low).toBeGreaterThan(50);
    expect(failed("joined", 46, 80).value).toBe(0);
    expect(failed("plain", 66, 80).value).toBe(0);
  });

  test("has no errors at 20% load, which the database can serve without a cache", () => {
    const lowLoad = simulateLesson(lesson, { scenario: "restart", seconds: 60, load: 0.2, replications: 4 });
    for (const rate of lowLoad.rates("plain-read", "failed", 0, 60)) expect(rate).toBe(0);
  });
});
