import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { AnalysisResponse } from "#src/editor/session/ports.ts";
import { createFakeWorkers } from "#tests/support/editor/fake-worker.ts";
import { createAnalysisEngine } from "./analysis-engine.ts";

const request = (revision: number) => ({ revision, design: emptyDesign(), load: 1, withCurve: true });
const details = (serial: number, load = 1) => ({ type: "details", serial, load, report: {}, pending: 0 });
const atLoad = (load: number) => ({ load, withCurve: true });

function setUp() {
  const { workers, startWorker } = createFakeWorkers();
  const responses: AnalysisResponse[] = [];
  const engine = createAnalysisEngine(startWorker, { nowMs: () => Date.now() });
  engine.onResponse((response) => responses.push(response));
  return { workers, responses, engine };
}

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

test("the analysis engine retries once after a worker crash, then reports a failure", () => {
  const { workers, responses, engine } = setUp();
  engine.analyze(request(7));
  workers[0]?.crash();
  expect(workers[1]?.messages).toMatchObject([{ type: "analyse", revision: 7 }]);
  expect(responses).toEqual([]);
  workers[1]?.crash();
  expect(responses).toMatchObject([{ type: "failure", revision: 7 }]);
  expect(workers.length).toBe(2);
  engine.analyze(request(8));
  workers[2]?.respond(details(2));
  expect(responses.at(-1)).toMatchObject({ type: "details", revision: 8 });
});

test("the analysis engine replaces a worker that spends too long on an outdated design", () => {
  const { workers, engine } = setUp();
  engine.analyze(request(1));
  vi.advanceTimersByTime(1000);
  engine.analyze(request(2));
  expect(workers.length).toBe(1);
  vi.advanceTimersByTime(1500);
  engine.analyze(request(3));
  expect(workers[0]?.isTerminated).toBe(true);
  expect(workers[1]?.messages).toMatchObject([{ revision: 3 }]);
});

test("an analysis that times out is reported, and a load change restarts it", () => {
  const { workers, responses, engine } = setUp();
  engine.analyze(request(1));
  vi.advanceTimersByTime(30_000);
  expect(workers[0]?.isTerminated).toBe(true);
  expect(responses).toMatchObject([{ type: "failure", revision: 1 }]);
  engine.changeLoad(atLoad(2));
  expect(workers[1]?.messages).toMatchObject([{ type: "analyse", revision: 1, load: 2 }]);
});

test("a retry after a timeout gets twice the time", () => {
  const { responses, engine } = setUp();
  engine.analyze(request(1));
  vi.advanceTimersByTime(30_000);
  engine.analyze({ ...request(1), isRetry: true });
  vi.advanceTimersByTime(59_000);
  expect(responses).toMatchObject([{ message: "The analysis timed out after 30 seconds." }]);
  vi.advanceTimersByTime(1000);
  expect(responses.at(-1)).toMatchObject({ message: "The analysis timed out after 60 seconds." });
});

test("a retry replaces a worker that reported a failure", () => {
  const { workers, engine } = setUp();
  engine.analyze(request(1));
  workers[0]?.respond({ type: "failure", serial: 1, load: 1, message: "Failed to fetch a module" });
  engine.analyze({ ...request(1), isRetry: true });
  expect(workers[0]?.isTerminated).toBe(true);
  expect(workers[1]?.messages).toMatchObject([{ type: "analyse", revision: 1 }]);
});

test("stages of an earlier request are dropped, even if it has the same revision", () => {
  const { workers, responses, engine } = setUp();
  engine.analyze(request(5));
  engine.analyze({ ...request(5), whatIfEffects: [{ type: "down", target: "db" }] });
  workers[0]?.respond(details(1));
  expect(responses).toEqual([]);
  workers[0]?.respond(details(2));
  expect(responses).toMatchObject([{ type: "details", revision: 5, load: 1 }]);
});

test("the curve is requested again after a request without it", () => {
  const { workers, engine } = setUp();
  engine.analyze(request(1));
  engine.changeLoad({ load: 1, withCurve: false });
  engine.changeLoad(atLoad(1));
  workers[0]?.respond(details(1));
  vi.advanceTimersByTime(20);
  expect(workers[0]?.messages).toMatchObject([atLoad(1), atLoad(1)]);
});

test("one load is in flight at a time, only the latest is sent, and at most 60 per second", () => {
  const { workers, engine } = setUp();
  const expectSent = (...loads: number[]) => expect(workers[0]?.messages).toMatchObject(loads.map(atLoad));
  engine.analyze(request(1));
  engine.changeLoad(atLoad(2));
  workers[0]?.respond(details(1));
  expectSent(1);
  vi.advanceTimersByTime(20);
  for (const load of [3, 4, 5]) engine.changeLoad(atLoad(load));
  workers[0]?.respond({ ...details(1), type: "risks" });
  vi.advanceTimersByTime(20);
  expectSent(1, 2);
  workers[0]?.respond(details(1, 2));
  workers[0]?.respond(details(1, 5));
  engine.changeLoad(atLoad(5));
  vi.advanceTimersByTime(20);
  expectSent(1, 2, 5);
});

test("the analysis engine ignores a stopped worker's messages", () => {
  const { workers, responses, engine } = setUp();
  engine.analyze(request(1));
  workers[0]?.crash();
  workers[0]?.respond(details(1));
  expect(responses).toEqual([]);
  engine.dispose();
  expect(workers[1]?.isTerminated).toBe(true);
});
