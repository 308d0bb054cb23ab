import { expect, test, vi } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type { BackgroundAnalysisQuery, BackgroundAnalysisResponse } from "#src/editor/session/ports.ts";
import { createFakeWorkers } from "#tests/support/editor/fake-worker.ts";
import { type BackgroundAnalysisMessage, createBackgroundAnalysisEngine } from "./background-analysis-engine.ts";
import { createBackgroundRunner } from "./background-runner.ts";

function design(rate = 3000): Design {
  const latencyTargets = [{ percentile: 99, ms: 500 }];
  const read = readDesignFile(
    JSON.stringify({
      format: "plimsoll",
      version: 1,
      journeys: [
        {
          id: "j",
          source: "client",
          latencyTargets,
          ratePerSecond: rate,
          ranges: { ratePerSecond: [rate / 1.5, rate / 0.75] },
        },
      ],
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

/** Returns a function that runs a query through the engine and the code of one worker. */
function connect(stepMs = 0) {
  const { workers, engine } = setUp();
  let now = 0;
  const run = createBackgroundRunner({
    catalog,
    runTrials: vi.fn(),
    post: (response) => workers[0]?.respond(structuredClone(response)),
    nowMs: () => (now += stepMs),
  });
  return async (query: BackgroundAnalysisQuery, subject = design()) => {
    const responses: BackgroundAnalysisResponse[] = [];
    engine.start({ design: subject, question: query }, (response) => responses.push(response));
    await Promise.resolve();
    await run(structuredClone(workers[0]?.messages.at(-1)) as BackgroundAnalysisMessage);
    return responses;
  };
}

const responsesTo = (query: BackgroundAnalysisQuery, stepMs = 0) => connect(stepMs)(query);

const fixes = { type: "fixes", load: 1, whatIfEffects: [] } as const;
const likely = { ...fixes, type: "likely", shown: null, journeys: [] } as const;

test("analyses of one design compile it once", async () => {
  const run = connect();
  const healthy = design(600);
  await run(likely, healthy);
  // Compiling looks up each component's type.
  const lookUpKind = vi.spyOn(catalog, "get");
  expect(await run(fixes, healthy)).toEqual([{ type: "result", value: [] }]);
  expect(lookUpKind).not.toHaveBeenCalled();
  await run(fixes, design(600));
  expect(lookUpKind).toHaveBeenCalled();
  lookUpKind.mockRestore();
});

test("a used worker agrees with a new one after the load, scenario, or design changes", async () => {
  const run = connect();
  const first = design(600);
  const cases: readonly (readonly [BackgroundAnalysisQuery, Design])[] = [
    [fixes, first],
    [likely, first],
    [{ ...likely, load: 2 }, first],
    [{ ...likely, load: 2, whatIfEffects: [{ type: "down", target: "api" }] }, first],
    [likely, first],
    [likely, design(900)],
  ];
  let previous: unknown;
  for (const [query, subject] of cases) {
    const responses = await run(query, subject);
    expect(responses).toMatchObject([{ type: "result" }]);
    expect(responses).toEqual(await connect()(query, subject));
    expect(responses).not.toEqual(previous);
    previous = responses;
  }
});

test("bands are computed only on request, and don't change the tiles' ranges", async () => {
  const run = connect();
  const healthy = design(600);
  const plain = await run(likely, healthy);
  const banded = await run({ ...likely, withBands: true }, healthy);
  expect(plain).not.toHaveProperty("0.value.journeys.0.band");
  expect(banded).toHaveProperty("0.value.journeys.0.band.0.p99Ms");
  const notOnTiles = ["band", "answeredRatio", "maxPerSecond"];
  const tileRanges = (responses: unknown) =>
    JSON.stringify(responses, (key, value) => (notOnTiles.includes(key) ? undefined : value));
  expect(tileRanges(banded)).toBe(tileRanges(plain));
});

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
