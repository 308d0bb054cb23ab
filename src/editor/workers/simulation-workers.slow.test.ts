import { expect, test, vi } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type { SimulationRequest, SimulationResponse } from "#src/editor/session/simulation-ports.ts";
import type { WorkerLike } from "./client/worker-client.ts";
import { createSimulationEngine, type SimulationMessage } from "./simulation-engine.ts";
import { createSimulationLoop } from "./simulation-loop.ts";

function design(): Design {
  const read = readDesignFile(
    JSON.stringify({
      format: "plimsoll",
      version: 1,
      journeys: [{ id: "j", source: "client", ratePerSecond: 100 }],
      nodes: [
        { id: "client", kind: "client" },
        { id: "api", kind: "service", settings: { concurrency: 1, capacityPerSecond: 200, latencyMs: 5 } },
      ],
      edges: [{ id: "e", source: "client", target: "api" }],
    }),
    kindDirectory,
  );
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

const request: SimulationRequest = {
  design: design(),
  load: 1,
  seconds: 30,
  intervalMs: 1000,
  effects: [],
  whatIf: [],
  speed: "max",
};

/** In-process worker that clones messages as `postMessage` does. */
class LoopWorker implements WorkerLike<SimulationMessage> {
  isTerminated = false;
  onmessage: ((event: MessageEvent) => void) | null = null;
  onerror: ((event: ErrorEvent) => void) | null = null;
  onmessageerror: ((event: MessageEvent) => void) | null = null;
  private now = 0;
  private readonly receive = createSimulationLoop({
    catalog,
    post: (response) => {
      const data = structuredClone(response);
      queueMicrotask(() => this.onmessage?.({ data } as MessageEvent));
    },
    yieldToEventLoop: () => new Promise((resolve) => setImmediate(() => (this.isTerminated ? null : resolve()))),
    // Each clock read advances time by 6 ms, so time slices end deterministically.
    nowMs: () => (this.now += 6),
  });

  postMessage(message: SimulationMessage): void {
    void this.receive(structuredClone(message));
  }

  terminate(): void {
    this.isTerminated = true;
  }
}

const waitFor = (check: () => void) => vi.waitFor(check, 5000);
const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

function simulator() {
  const workers: LoopWorker[] = [];
  const engine = createSimulationEngine(() => {
    const worker = new LoopWorker();
    workers.push(worker);
    return worker;
  });
  function start(changes: Partial<SimulationRequest> = {}) {
    const responses: SimulationResponse[] = [];
    const running = engine.start({ ...request, ...changes }, (response) => responses.push(response));
    const updates = () => responses.filter((response) => response.type === "progress");
    return {
      ...running,
      responses,
      updates,
      events: () => updates().flatMap(({ eventLog }) => eventLog.map(({ type, node }) => [type, node])),
      async report() {
        await waitFor(() => expect(responses.at(-1)?.type).toMatch(/report|failure/));
        const last = responses.at(-1);
        if (last?.type !== "report") throw new Error(JSON.stringify(last));
        return last.report;
      },
    };
  }
  return { workers, start };
}

test("a run streams each point and trace once", async () => {
  const run = simulator().start({ seconds: 300 });
  const report = await run.report();
  expect(report).toMatchObject({ replications: 1, seconds: 300 });
  expect(report.warmUp.inWords).toMatch(/^None\./);
  expect(run.updates().length).toBeGreaterThan(3);
  const points = run.updates().flatMap((update) => update.points);
  expect(points.length).toBeGreaterThan(100);
  expect(points).toEqual(report.series.slice(0, points.length));
  const traces = run.updates().flatMap((update) => update.traces);
  expect(traces.length).toBeGreaterThan(100);
  expect(new Set(traces.map(({ arrivedMs }) => arrivedMs)).size).toBe(traces.length);
  expect(traces[0]?.spans[0]).toMatchObject({ node: "client", edge: null, parent: -1 });
});

test("a second run reuses the worker, and repeats the first until its timed effect", async () => {
  const { workers, start } = simulator();
  const first = await start().report();
  const second = await start({ effects: [{ type: "down", target: "api", atMs: 20_000 }] }).report();
  expect(workers).toHaveLength(1);
  expect(second.series.slice(0, 19)).toEqual(first.series.slice(0, 19));
  expect(second.happenings[0]).toMatchObject({ type: "down", node: "api", atSeconds: 20 });
});

test("a stopped run terminates its worker and sends no more responses", async () => {
  const { workers, start } = simulator();
  const run = start({ seconds: 3000 });
  run.stop();
  await start().report();
  expect(run.responses).toEqual([]);
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, false]);
});

test("a paused run sends nothing until it's resumed", async () => {
  const run = simulator().start({ seconds: 300 });
  run.send({ type: "pause" });
  await sleep(20);
  const count = run.responses.length;
  await sleep(50);
  expect(run.responses).toHaveLength(count);
  run.send({ type: "resume" });
  expect((await run.report()).seconds).toBe(300);
});

test("a run accepts injected failures, rejects invalid ones, and can finish early", async () => {
  const run = simulator().start({ seconds: 30_000, speed: 20 });
  run.send({ type: "inject", failure: { type: "down", target: "nowhere" } });
  run.send({ type: "inject", failure: { type: "cold", target: "api" } });
  run.send({ type: "inject", failure: { type: "errors", target: "api", amount: 0.5, forMs: 1000 } });
  await waitFor(() => expect(run.events()).toHaveLength(2));
  expect(run.responses.flatMap((response) => (response.type === "rejection" ? response.message : []))).toEqual([
    'Component "nowhere" doesn\'t exist.',
    "This failure has no effect on that component.",
  ]);
  expect(run.events()).toEqual([
    ["errors", "api"],
    ["ended", "api"],
  ]);
  run.send({ type: "finish" });
  const report = await run.report();
  expect(report.seconds).toBeGreaterThan(1);
  expect(report.seconds).toBeLessThan(30_000);
  expect(report.journeys[0]?.errorRateByCause.error).toBeGreaterThan(0);
});

test("a run recovers one component or all of them immediately", async () => {
  const run = simulator().start({ seconds: 30_000, speed: 5 });
  run.send({ type: "inject", failure: { type: "down", target: "api" } });
  await waitFor(() => expect(run.events()).toContainEqual(["down", "api"]));
  run.send({ type: "recover", target: "api" });
  await waitFor(() => expect(run.events()).toContainEqual(["up", "api"]));
  run.send({ type: "inject", failure: { type: "errors", target: "api", amount: 0.5 } });
  run.send({ type: "inject", failure: { type: "traffic", amount: 3 } });
  await waitFor(() => expect(run.events()).toContainEqual(["traffic", null]));
  run.send({ type: "recover", target: null });
  await waitFor(() => expect(run.events()).toContainEqual(["ended", "api"]));
  expect(run.events()).toContainEqual(["ended", null]);
  run.send({ type: "recover", target: "nowhere" });
  await waitFor(() => expect(run.responses.map(({ type }) => type)).toContain("rejection"));
  run.stop();
});

test("an invalid request fails with its reason, and the next run still works", async () => {
  const { start } = simulator();
  const { responses } = start({ effects: [{ type: "down", target: "nowhere", atMs: 0 }] });
  await start().report();
  expect(responses).toEqual([{ type: "failure", message: expect.stringContaining('"nowhere"') }]);
});

test("a worker crash ends the run and is reported", () => {
  const { workers, start } = simulator();
  const { responses } = start({ seconds: 3000 });
  workers[0]?.onerror?.({ message: "out of memory", preventDefault() {} } as ErrorEvent);
  expect(responses).toEqual([{ type: "failure", message: "The simulation failed: out of memory" }]);
  expect(workers[0]?.isTerminated).toBe(true);
});
