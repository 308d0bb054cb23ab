import { expect, test, vi } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { planDesignRun, reportDesignRun } from "#src/core/metrics/simulation/simulate-design.ts";
import type {
  SimulationOptions,
  SimulationProgress,
  SimulationRequest,
  SimulationResponse,
} from "#src/editor/session/simulation-ports.ts";
import { createSimulationEngine, type SimulationWorker } from "./simulation-engine.ts";
import { createSimulationLoop } from "./simulation-loop.ts";
import { parseSimulationMessage, parseSimulationWorkerMessage, type SimulationMessage } from "./simulation-protocol.ts";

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
      scenarios: [{ id: "lost", effects: [{ type: "down", target: "api" }] }],
    }),
    kindDirectory,
  );
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

const options: SimulationOptions = {
  load: 1,
  seed: 3,
  seconds: 30,
  warmUpSeconds: "found",
  replications: 3,
  scenario: null,
};

/** In-process worker that clones messages as `postMessage` does. */
class LoopWorker implements SimulationWorker {
  isTerminated = false;
  readonly receivedTypes: SimulationMessage["type"][] = [];
  onmessage: ((event: MessageEvent) => void) | null = null;
  onerror: ((event: ErrorEvent) => void) | null = null;
  onmessageerror: ((event: MessageEvent) => void) | null = null;
  private readonly loop;

  constructor(nowMs: () => number) {
    this.loop = createSimulationLoop({
      catalog,
      post: (workerMessage) => {
        const data = structuredClone(workerMessage);
        queueMicrotask(() => {
          if (!this.isTerminated) this.onmessage?.({ data } as MessageEvent);
        });
      },
      yieldToEventLoop: () => new Promise((resolve) => setImmediate(() => (this.isTerminated ? null : resolve()))),
      nowMs,
    });
  }

  postMessage(message: SimulationMessage): void {
    const read = parseSimulationMessage(structuredClone(message));
    if (read === null) throw new Error(`Unknown message type: ${message.type}`);
    this.receivedTypes.push(message.type);
    if (!this.isTerminated) void this.loop.receive(read);
  }

  terminate(): void {
    this.isTerminated = true;
  }
}

function simulator(maxWorkers: number) {
  const workers: LoopWorker[] = [];
  let now = 0;
  // Each clock read advances time by 6 ms, so time slices end deterministically.
  const nowMs = () => (now += 6);
  const engine = createSimulationEngine({
    startWorker: () => {
      const worker = new LoopWorker(nowMs);
      workers.push(worker);
      return worker;
    },
    maxWorkers,
    clock: { nowMs },
  });
  const start = (request: SimulationRequest) => {
    const responses: SimulationResponse[] = [];
    const running = engine.start(request, (response) => responses.push(response));
    const end = () => vi.waitFor(() => expect(lastOf(responses)?.type).not.toMatch(/progress/), 5000);
    return { responses, running, end };
  };
  return { engine, workers, start };
}

const lastOf = (responses: readonly SimulationResponse[]): SimulationResponse | undefined => responses.at(-1);

function progressIn(responses: readonly SimulationResponse[]): readonly SimulationProgress[] {
  return responses.flatMap((response) => (response.type === "progress" ? [response.progress] : []));
}

const measure: SimulationRequest = { design: design(), options, mode: { type: "measure" } };
const watch: SimulationRequest = { ...measure, mode: { type: "watch", speed: "max" } };

test("runs split across workers give the same report as a single thread", async () => {
  const planned = planDesignRun(design(), catalog, options);
  if (!planned.ok) throw new Error("The simulation plan is invalid");
  const singleThread = new SimulationRun(planned.value.plan, options.replications);
  while (!singleThread.advance(10_000));
  const expected = reportDesignRun(planned.value, singleThread.result, null);
  for (const maxWorkers of [1, 2, 5]) {
    const { engine, workers, start } = simulator(maxWorkers);
    const { responses, end } = start(measure);
    await end();
    expect(workers).toHaveLength(Math.min(3, maxWorkers));
    const response = lastOf(responses);
    if (response?.type !== "report") throw new Error(JSON.stringify(response));
    const { eventsPerSecond, ...report } = response.report;
    const { eventsPerSecond: _, ...expectedReport } = expected.report;
    expect(report).toEqual(expectedReport);
    expect(response.comparison).toEqual(expected.comparison);
    expect(response.traces).toEqual(expected.traces);
    expect(eventsPerSecond).toBeGreaterThan(0);
    const fractions = progressIn(responses).map(({ done }) => done);
    expect(fractions).toEqual(fractions.toSorted((left, right) => left - right));
    // Workers are reused after a run ends.
    const again = start(measure);
    await again.end();
    expect(workers).toHaveLength(Math.min(3, maxWorkers));
    engine.dispose();
    expect(workers.every(({ isTerminated }) => isTerminated)).toBe(true);
  }
});

test("a stopped simulation terminates its workers and sends no more responses", async () => {
  const { workers, start } = simulator(2);
  const { responses, running } = start({ ...measure, options: { ...options, seconds: 3000 } });
  await vi.waitFor(() => expect(responses.length).toBeGreaterThan(2), 5000);
  running.stop();
  const count = responses.length;
  await new Promise((resolve) => setTimeout(resolve, 50));
  expect(responses).toHaveLength(count);
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, true]);
  running.pause();
  expect(workers[0]?.receivedTypes).not.toContain("pause");
  const next = start(measure);
  await next.end();
  expect(workers).toHaveLength(4);
});

test("a paused simulation sends nothing until it's resumed", async () => {
  const { start } = simulator(1);
  const { responses, running, end } = start({ ...measure, options: { ...options, seconds: 300 } });
  await vi.waitFor(() => expect(responses.length).toBeGreaterThan(1), 5000);
  running.pause();
  await new Promise((resolve) => setTimeout(resolve, 20));
  const count = responses.length;
  await new Promise((resolve) => setTimeout(resolve, 50));
  expect(responses).toHaveLength(count);
  running.resume();
  await end();
  expect(lastOf(responses)).toMatchObject({ type: "report", report: { seconds: 300 } });
});

test("a measured simulation streams the mean series of its runs, with each second sent once", async () => {
  const { start } = simulator(1);
  const { responses, end } = start({ ...measure, options: { ...options, seconds: 300 } });
  await end();
  const response = lastOf(responses);
  if (response?.type !== "report") throw new Error(JSON.stringify(response));
  const points = progressIn(responses).flatMap((progress) => progress.points);
  expect(points.length).toBeGreaterThan(200);
  const { series } = response.report;
  expect(points.map(({ second, journeys, nodes }) => ({ second, journeys, nodes }))).toEqual(
    series.slice(0, points.length).map(({ second, journeys, nodes }) => ({ second, journeys, nodes })),
  );
});

test("a live simulation streams each point and trace once", async () => {
  const { start } = simulator(4);
  const { responses, end } = start({ ...watch, options: { ...options, seconds: 300 } });
  await end();
  const response = lastOf(responses);
  if (response?.type !== "report") throw new Error(JSON.stringify(response));
  expect(response.report).toMatchObject({ replications: 1, seconds: 300, warmUp: { how: "none" } });
  expect(response.report.journeys[0]?.latencyMs.mean).toMatchObject({
    value: expect.any(Number),
    halfWidth95: null,
    reason: expect.stringMatching(/2 runs/),
  });
  const updates = progressIn(responses);
  expect(updates.length).toBeGreaterThan(3);
  const points = updates.flatMap((progress) => progress.points);
  expect(points.map(({ second }) => second)).toEqual(points.map((_, index) => index));
  expect(points).toEqual(response.report.series.slice(0, points.length));
  const traces = updates.flatMap((progress) => progress.traces);
  expect(traces.length).toBeGreaterThan(100);
  expect(new Set(traces.map(({ arrivedMs }) => arrivedMs)).size).toBe(traces.length);
  expect(traces[0]?.spans[0]).toMatchObject({ node: "client", edge: null, parent: -1 });
});

test("a live simulation follows its speed, accepts injected failures, and can finish early", async () => {
  const { start } = simulator(1);
  const { responses, running, end } = start({
    ...watch,
    options: { ...options, seconds: 30_000 },
    mode: { type: "watch", speed: 20 },
  });
  await vi.waitFor(() => expect(progressIn(responses).length).toBeGreaterThan(0), 5000);
  running.injectFailure({ type: "down", target: "nowhere" });
  running.injectFailure({ type: "cold", target: "api" });
  running.injectFailure({ type: "errors", target: "api", amount: 0.5, forMs: 1000 });
  const loggedEvents = () => progressIn(responses).flatMap((progress) => progress.eventLog);
  await vi.waitFor(() => expect(loggedEvents().map(({ type }) => type)).toContain("ended"), 5000);
  const problems = responses.flatMap((response) => (response.type === "problem" ? [response] : []));
  expect(problems.map(({ endsRun, problems: [first] }) => [endsRun, first?.message])).toEqual([
    [false, 'Component "nowhere" doesn\'t exist.'],
    [false, "This failure has no effect on that component."],
  ]);
  expect(loggedEvents().map(({ type, node }) => [type, node])).toEqual([
    ["errors", "api"],
    ["ended", "api"],
  ]);
  running.finish();
  await end();
  const response = lastOf(responses);
  if (response?.type !== "report") throw new Error(JSON.stringify(response));
  expect(response.report.seconds).toBeGreaterThan(1);
  expect(response.report.seconds).toBeLessThan(30_000);
  expect(response.report.journeys[0]?.errorRateByCause.error).toBeGreaterThan(0);
  expect(response.comparison.withoutTheory).toMatch(/failure was injected/);
});

test("a live simulation recovers one component or all of them immediately", async () => {
  const { start } = simulator(1);
  const { responses, running, end } = start({
    ...watch,
    options: { ...options, seconds: 30_000 },
    mode: { type: "watch", speed: 5 },
  });
  await vi.waitFor(() => expect(progressIn(responses).length).toBeGreaterThan(0), 5000);
  const loggedEvents = () =>
    progressIn(responses).flatMap(({ eventLog }) => eventLog.map(({ type, node }) => [type, node]));
  running.injectFailure({ type: "down", target: "api" });
  await vi.waitFor(() => expect(loggedEvents()).toContainEqual(["down", "api"]), 5000);
  running.recover("api");
  await vi.waitFor(() => expect(loggedEvents()).toContainEqual(["up", "api"]), 5000);
  running.injectFailure({ type: "errors", target: "api", amount: 0.5 });
  running.injectFailure({ type: "traffic", amount: 3 });
  await vi.waitFor(() => expect(loggedEvents()).toContainEqual(["traffic", null]), 5000);
  running.recover(null);
  await vi.waitFor(() => expect(loggedEvents()).toContainEqual(["ended", "api"]), 5000);
  expect(loggedEvents()).toContainEqual(["ended", null]);
  running.recover("nowhere");
  await vi.waitFor(() => expect(responses.some(({ type }) => type === "problem")).toBe(true), 5000);
  running.finish();
  await end();
});

test("an invalid request reports a problem, and the next simulation still works", async () => {
  const { workers, start } = simulator(3);
  const { responses, end } = start({ ...measure, options: { ...options, scenario: "rain" } });
  await end();
  expect(responses).toEqual([
    { type: "problem", problems: [expect.objectContaining({ path: "$.scenarios" })], endsRun: true },
  ]);
  // The other workers are terminated, because they might report the same problem.
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([false, true, true]);
  const next = start(measure);
  await next.end();
  expect(lastOf(next.responses)?.type).toBe("report");
});

test("a worker crash ends the simulation and is reported", async () => {
  const { workers, start } = simulator(2);
  const { responses } = start({ ...measure, options: { ...options, seconds: 3000 } });
  workers[1]?.onerror?.({ message: "out of memory" } as ErrorEvent);
  expect(responses).toEqual([{ type: "failure", message: "The simulation failed: out of memory" }]);
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, true]);
});

test("the simulation protocol parsers reject malformed messages", () => {
  const message = { type: "measure", design: design(), options, replications: [0] };
  expect(parseSimulationMessage(message)).not.toBeNull();
  for (const invalid of [
    { ...message, replications: [] },
    { ...message, replications: [-1] },
    { ...message, options: { ...options, load: 0 } },
    { ...message, options: { ...options, seed: 0.5 } },
    { ...message, options: { ...options, seconds: Number.POSITIVE_INFINITY } },
    { ...message, options: { ...options, warmUpSeconds: -1 } },
    { ...message, options: { ...options, replications: 1001 } },
    { ...message, design: {} },
    { type: "watch", design: design(), options, speed: 0 },
    { type: "speed", speed: "fast" },
    { type: "recover" },
    { type: "disturb", disturbance: { type: "explode" } },
    { type: "disturb", disturbance: { type: "slow", target: "api", amount: Number.NaN } },
    { type: "leg", leg: { measureFromMs: null, untilMs: 0, isLast: true, observeEveryMs: 0 } },
    { type: "study" },
    "noise",
  ]) {
    expect(parseSimulationMessage(invalid)).toBeNull();
  }
  expect(parseSimulationWorkerMessage({ type: "report", report: {} })).toBeNull();
  expect(parseSimulationWorkerMessage({ type: "going", events: -1, simulatedMs: 0, points: [] })).toBeNull();
  expect(parseSimulationWorkerMessage({ type: "going", events: 1, simulatedMs: 0, points: [] })).not.toBeNull();
});
