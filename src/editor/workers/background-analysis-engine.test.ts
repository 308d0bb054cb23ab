import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { BackgroundAnalysisQuery } from "#src/editor/session/ports.ts";
import { createFakeWorkers } from "#tests/support/editor/fake-worker.ts";
import { type BackgroundAnalysisMessage, createBackgroundAnalysisEngine } from "./background-analysis-engine.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const fixes = { type: "fixes", load: 1, whatIfEffects: [] } as const;
const likely = { ...fixes, type: "likely", shown: null, journeys: [] } as const;
const whatIf = { ...fixes, type: "whatIf" } as const;
const questions = { type: "questions", load: 1, inputs: [] } as const;

const advance = (ms = 0) => vi.advanceTimersByTimeAsync(ms);
const typeOf = (message: unknown) => (message as BackgroundAnalysisMessage).question.type;

function setUp() {
  const fakes = createFakeWorkers();
  const { workers } = fakes;
  const startWorker = vi.fn(fakes.startWorker);
  const engine = createBackgroundAnalysisEngine(startWorker);
  const received: string[] = [];
  return {
    workers,
    startWorker,
    engine,
    received,
    start: (question: BackgroundAnalysisQuery) =>
      engine.start({ design: emptyDesign(), question }, ({ type }) => received.push(`${question.type} ${type}`)),
    jobsByWorker: () => workers.map(({ messages }) => messages.map(typeOf)),
    terminated: () => workers.map(({ isTerminated }) => isTerminated),
    async finish(...indexes: readonly number[]): Promise<void> {
      await advance();
      for (const index of indexes) {
        workers[index]?.respond({ type: "result", value: [] });
        await advance();
      }
    },
  };
}

test("one worker runs fixes, ranges, and questions in that order, one at a time", async () => {
  const { start, finish, jobsByWorker, received } = setUp();
  for (const query of [questions, likely, fixes]) start(query);
  await advance();
  expect(jobsByWorker()).toEqual([["fixes"]]);
  await finish(0, 0, 0);
  expect(jobsByWorker()).toEqual([["fixes", "likely", "questions"]]);
  expect(received).toEqual(["fixes result", "likely result", "questions result"]);
});

test("a canceled job finishes unseen if it's running, and never runs if it's queued", async () => {
  const { start, finish, jobsByWorker, received, terminated } = setUp();
  const cancels = [start(fixes), start(likely)];
  await advance();
  for (const cancel of [...cancels, ...cancels]) cancel();
  start(questions);
  await finish(0);
  for (const cancel of cancels) cancel();
  await advance(60_000);
  await finish(0);
  expect(jobsByWorker()).toEqual([["fixes", "questions"]]);
  expect(received).toEqual(["questions result"]);
  expect(terminated()).toEqual([false]);
});

test("a job that still runs 2 s after it's canceled is terminated", async () => {
  const { start, finish, received, terminated } = setUp();
  const cancel = start(likely);
  await advance(5000);
  cancel();
  start(fixes);
  await advance(1999);
  expect(terminated()).toEqual([false]);
  await advance(1);
  expect(terminated()).toEqual([true, false]);
  await finish(0);
  expect(received).toEqual([]);
  await finish(1);
  expect(received).toEqual(["fixes result"]);
});

test("a long analysis runs beside the queue, reports progress, and cancels at once", async () => {
  const { start, finish, workers, received, terminated } = setUp();
  start(fixes);
  await advance();
  const cancel = start(whatIf);
  workers[1]?.respond({ type: "progress", progress: { done: 1, total: 2 } });
  start(likely);
  await finish(0, 0);
  cancel();
  expect(received).toEqual(["whatIf progress", "fixes result", "likely result"]);
  expect(terminated()).toEqual([false, true]);
});

test("the queue and long analyses each reuse their worker, and other workers stop", async () => {
  const { start, finish, jobsByWorker, terminated } = setUp();
  for (const query of [whatIf, whatIf, fixes]) start(query);
  await finish(0, 1, 2);
  for (const query of [whatIf, likely]) start(query);
  await advance();
  expect(jobsByWorker()).toEqual([["whatIf", "whatIf"], ["whatIf"], ["fixes", "likely"]]);
  expect(terminated()).toEqual([false, true, false]);
});

test("a crash or a failed download fails only its job, and the queue gets a new worker", async () => {
  const { start, finish, workers, received } = setUp();
  for (const query of [fixes, likely, questions]) start(query);
  await advance();
  workers[0]?.crash();
  await advance();
  workers[1]?.respond({ type: "failure", message: "Failed to fetch a module" });
  await finish(2);
  expect(received).toEqual(["fixes failure", "likely failure", "questions result"]);
});

test("the crash of a canceled job fails no job", async () => {
  const { start, finish, workers, received } = setUp();
  const cancel = start(fixes);
  start(likely);
  await advance();
  cancel();
  workers[0]?.crash();
  await advance(60_000);
  await finish(1);
  expect(received).toEqual(["likely result"]);
});

test("the queue continues if a worker can't start", async () => {
  const { start, finish, startWorker, received } = setUp();
  startWorker.mockImplementationOnce(() => {
    throw new Error("blocked");
  });
  for (const query of [fixes, likely]) start(query);
  await finish(0);
  expect(received).toEqual(["fixes failure", "likely result"]);
});

test("dispose stops running, canceled, and queued jobs", async () => {
  const { start, finish, engine, received, terminated } = setUp();
  const cancel = start(fixes);
  for (const query of [likely, whatIf]) start(query);
  await advance();
  cancel();
  engine.dispose();
  await finish(0, 1);
  expect(terminated()).toEqual([true, true]);
  expect(received).toEqual([]);
  expect(vi.getTimerCount()).toBe(0);
});
