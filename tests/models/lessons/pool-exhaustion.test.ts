import { describe, expect, test } from "vitest";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { findFirstTime, meanOf, simulateLesson } from "./simulate-lesson.ts";

/*
 * Starting at 20 s, a query takes 400 ms, so 20 connections complete 50 queries/s while 100/s arrive. After the first
 * slow queries return, about 20 + 50t reports are in flight t seconds into the slowdown. They block 200 threads at 3.6
 * s and 400 threads at 7.6 s.
 */
const lesson = await templateDesign("pool-exhaustion");
const run = simulateLesson(lesson, { scenario: "slow-database", seconds: 70, pointSeconds: 0.1 });

function secondsToSaturation(node: string, servers: number): number {
  const seconds = run.station(node, "busy").map((points) => findFirstTime(points, 20, (busy) => busy > servers - 0.5));
  return meanOf(seconds.map((second) => second - 20)).value;
}

describe("pool exhaustion lesson", () => {
  test("exhausts the database, app, and web pools in order, at the times that the rates predict", () => {
    const [database, application, web] = [
      secondsToSaturation("plain-database", 20),
      secondsToSaturation("plain-app", 200),
      secondsToSaturation("plain-web", 400),
    ];
    // At 100 queries/s, 20 connections fill in 0.2 s.
    expect(database).toBeLessThan(0.5);
    // The arrival count over t seconds varies by √(100 t). That shifts the two times by ±0.2 s and ±0.3 s in the mean
    // of eight runs.
    expect(Math.abs(application - 3.6)).toBeLessThan(0.5);
    expect(Math.abs(web - 7.6)).toBeLessThan(0.8);
  });

  test("fails pages that don't use the database after the web tier starts rejecting requests", () => {
    for (const rate of run.rates("plain-home", "failed", 0, 26)) expect(rate).toBe(0);
    // Threads now free up at 75/s for 150 req/s, so half of the requests of each journey are rejected.
    const rejected = meanOf(run.rates("plain-home", "failed", 32, 50));
    expect(rejected.low).toBeLessThan(25);
    expect(rejected.high).toBeGreaterThan(25);
    const done = meanOf(run.rates("plain-report", "completed", 32, 50));
    expect(Math.abs(done.value - 50)).toBeLessThan(2);
  });

  test("ends a second after the database recovers", () => {
    for (const rate of run.rates("plain-report", "failed", 52, 70)) expect(rate).toBe(0);
    for (const rate of run.rates("plain-home", "failed", 52, 70)) expect(rate).toBe(0);
  });

  test("keeps home pages working with a timeout and a circuit breaker", () => {
    for (const rate of run.rates("guarded-home", "failed", 0, 70)) expect(rate).toBe(0);
    // A report blocks a thread for at most the 100 ms timeout, so reports use 10 of 200 threads.
    for (const { values } of run.station("guarded-app", "busy")) expect(Math.max(...values)).toBeLessThan(40);
    for (const { values } of run.station("guarded-web", "waiting")) expect(Math.max(...values)).toBe(0);
    // The circuit breaker probes every 5 s, so it closes within 5 s of the recovery.
    for (const rate of run.rates("guarded-report", "failed", 56, 70)) expect(rate).toBe(0);
  });
});
