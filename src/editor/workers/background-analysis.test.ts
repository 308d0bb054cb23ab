import { expect, test, vi } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type {
  BackgroundAnalysisQuery,
  BackgroundAnalysisRequest,
  BackgroundAnalysisResponse,
} from "#src/editor/session/ports.ts";
import { createFakeWorkers } from "#tests/support/editor/fake-worker.ts";
import { createBackgroundAnalysisEngine } from "./background-analysis-engine.ts";
import { runBackgroundAnalysis } from "./run-background-analysis.ts";

function design(): Design {
  const read = readDesignFile(
    JSON.stringify({
      format: "plimsoll",
      version: 1,
      journeys: [{ id: "j", source: "client", ratePerSecond: 3000, ranges: { ratePerSecond: [2000, 4000] } }],
      nodes: [
        { id: "client", kind: "client" },
        { id: "api", kind: "service" },
      ],
      edges: [{ id: "e", source: "client", target: "api" }],
    }),
    kindDirectory,
  );
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

const question: BackgroundAnalysisQuery = { type: "plan", load: 1, headroom: 0.3, mayReduce: false };

function setUp() {
  const { workers, startWorker } = createFakeWorkers();
  return { workers, engine: createBackgroundAnalysisEngine(startWorker) };
}

test("a background analysis reports progress and a result, and its worker is reused", () => {
  const { workers, engine } = setUp();
  const responses: BackgroundAnalysisResponse[] = [];
  engine.start({ design: design(), question }, (response) => responses.push(response));
  workers[0]?.respond({ type: "progress", progress: { done: 3, total: null } });
  workers[0]?.respond({ type: "result", value: { headroom: 0.3 } });
  expect(responses.map(({ type }) => type)).toEqual(["progress", "result"]);
  engine.start({ design: design(), question }, (response) => responses.push(response));
  expect(workers).toHaveLength(1);
  engine.dispose();
  expect(workers[0]?.isTerminated).toBe(true);
});

test("stopping a background analysis terminates only its worker and drops its responses", () => {
  const { workers, engine } = setUp();
  const responses: BackgroundAnalysisResponse[] = [];
  const stop = engine.start({ design: design(), question }, (response) => responses.push(response));
  engine.start({ design: design(), question: { type: "whatIf", load: 1, whatIfEffects: [] } }, (response) =>
    responses.push(response),
  );
  stop();
  workers[0]?.respond({ type: "result", value: { headroom: 0.3 } });
  expect([workers[0]?.isTerminated, workers[1]?.isTerminated]).toEqual([true, false]);
  workers[1]?.respond({ type: "failure", message: "no" });
  expect(responses).toEqual([{ type: "failure", message: "no" }]);
  stop();
  expect(responses).toHaveLength(1);
});

test("a worker crash is reported, and the next background analysis starts a new worker", () => {
  const { workers, engine } = setUp();
  const responses: BackgroundAnalysisResponse[] = [];
  engine.start({ design: design(), question }, (response) => responses.push(response));
  workers[0]?.crash();
  expect(responses).toEqual([{ type: "failure", message: "The background analysis failed: out of memory" }]);
  engine.start({ design: design(), question }, () => {});
  expect(workers).toHaveLength(2);
});

/** Runs a query through the engine and the worker's code. */
async function responsesTo(query: BackgroundAnalysisQuery, stepMs = 0): Promise<readonly BackgroundAnalysisResponse[]> {
  const { workers, engine } = setUp();
  const responses: BackgroundAnalysisResponse[] = [];
  engine.start({ design: design(), question: query }, (response) => responses.push(response));
  let now = 0;
  await runBackgroundAnalysis(structuredClone(workers[0]?.messages[0]) as BackgroundAnalysisRequest, {
    catalog,
    runTrials: vi.fn(),
    post: (response) => workers[0]?.respond(structuredClone(response)),
    nowMs: () => (now += stepMs),
  });
  return responses;
}

test("the worker computes capacity plans, and reports progress", async () => {
  const responses = await responsesTo(question, 120);
  expect(responses[0]?.type).toBe("progress");
  expect(responses.at(-1)).toMatchObject({ type: "result", value: { changes: [{ node: "api", from: 1, to: 3 }] } });
});

test("a what-if analysis reports component failures first, then the complete result", async () => {
  expect(await responsesTo({ type: "whatIf", load: 1, whatIfEffects: [] })).toMatchObject([
    { type: "partial", value: { consequences: [{ loss: { target: "api" } }], spared: [] } },
    {
      type: "result",
      value: { consequences: [{ loss: { target: "api" } }, { loss: { target: "e" } }], spared: [{ node: "api" }] },
    },
  ]);
});

test("the worker reports the error if the design can't be analyzed", async () => {
  const responses = await responsesTo({ type: "whatIf", load: 1, whatIfEffects: [{ type: "down", target: "gone" }] });
  expect(responses).toEqual([{ type: "failure", message: expect.stringContaining("gone") }]);
});
