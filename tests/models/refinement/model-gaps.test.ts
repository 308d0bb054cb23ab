import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { findModelGaps } from "#src/analysis/compile/refinement/find-model-gaps.ts";
import { planRefinement } from "#src/analysis/compile/refinement/plan-refinement.ts";
import { type EdgeSample, refineEdge } from "#src/analysis/compile/refinement/refine-nodes.ts";
import { client, type DesignText, designOf, reportOf, serves } from "../design-reports.ts";
import { boundedQueueDesign, oneServerDesign } from "./designs.ts";
import { hardCases } from "./hard-cases.ts";

function reasonsOf(design: DesignText, load = 1): string {
  const analysis = prepareAnalysis(designOf(design), catalog);
  if (!analysis.ok) throw new Error("Invalid design");
  return findModelGaps(analysis.value, load)
    .map(({ reason }) => reason)
    .join("; ");
}

function hardCase(name: string): DesignText {
  const found = hardCases.find((candidate) => candidate.name === name);
  if (found === undefined) throw new Error(`No hard case "${name}"`);
  return found.design;
}

test.each([
  ["repeated calls", oneServerDesign(26, { calls: 3 }), /queues at db several times/],
  ["retries", oneServerDesign(25, { timeoutMs: 40, retries: 1 }), /retries reach db/],
  ["hedging", oneServerDesign(25, { hedgeAfterMs: 40 }), /hedged requests reach db/],
  ["load shedding", oneServerDesign(80, {}, { shedAfterMs: 100 }), /db sheds load/],
  [
    "evenly spaced arrivals",
    {
      ...oneServerDesign(0),
      journeys: [{ id: "j", source: "client", ratePerSecond: 80, arrivals: { pattern: "deterministic" } }],
    },
    /arrivals of “j” aren't random/,
  ],
  ["highly variable service", oneServerDesign(140, {}, serves(10, 2, { variability: 2 })), /db has several servers/],
  ["a quorum", hardCase("1 of 3"), /quorum/],
  ["a bounded queue", boundedQueueDesign(), /worker has a bounded queue/],
  ["constant service", hardCase("variable service, then constant"), /queues before ship/],
  ["nested thread pools", hardCase("four tiers"), /threads of portal block/],
])("finds a gap for %s only if the queue is busy", (_, design, reason) => {
  expect(reasonsOf(design)).toMatch(reason);
  expect(reasonsOf(design, 0.03)).toBe("");
});

test.each([
  ["a busy M/M/1 queue", oneServerDesign(90)],
  ["a busy M/D/1 queue", oneServerDesign(90, {}, { variability: 0 })],
  ["an M/M/1/K queue", oneServerDesign(120, {}, { queueLimit: 5 })],
  ["a timeout that is never reached", oneServerDesign(50, { timeoutMs: 1000, retries: 2 })],
  ["one thread pool", hardCase("one pool")],
])("finds no gap for %s", (_, design) => {
  expect(reasonsOf(design)).toBe("");
});

test.each([
  ["parallel calls", { calls: 4, concurrentCalls: 4 }],
  ["messages", { calls: 4, mode: "asynchronous" }],
])("finds a gap for simultaneous %s at any load, unless there's a server for each", (_, edge) => {
  expect(reasonsOf(oneServerDesign(1, edge))).toMatch(/several requests reach db at the same time/);
  expect(reasonsOf(oneServerDesign(1, edge, serves(10, 8)))).toBe("");
});

test("finds a gap for a fixed number of users only near the saturation of a thread pool", () => {
  expect(reasonsOf(hardCase("fixed number of users"))).toBe("");
  expect(reasonsOf(hardCase("fixed number of users"), 1.125)).toMatch(/threads of counter block/);
});

test("plans no simulation at exactly 100% utilization, even if a timeout bounds the latency", () => {
  const gaps = [{ node: 1, error: 1, reason: "of a test" }];
  const analysis = prepareAnalysis(designOf(oneServerDesign(100, { timeoutMs: 17_000 })), catalog);
  if (!analysis.ok) throw new Error("Invalid design");
  const isPlanned = (load: number) =>
    planRefinement(analysis.value, catalog, reportAt(analysis.value, load), gaps) !== null;
  expect([isPlanned(0.8), isPlanned(1)]).toEqual([true, false]);
});

test.each([
  [{ cpusPerInstance: 2 }, /compete for its vCPUs/],
  // At this load, one instance adds a caveat to the name of its model.
  [{ cpusPerInstance: 2, instances: 1 }, /compete for its vCPUs/],
  [{ cpusPerInstance: 4, cpuLimit: 2 }, /CPU quota/],
])("names a CPU quota only if there is one: %j", (size, reason) => {
  const app = ["app", "service", { productId: "rails", instances: 2, concurrency: 20, ...size }] as const;
  expect(
    reasonsOf({
      nodes: [client, app, ["db", "service"]],
      edges: [
        ["client", "app"],
        ["app", "db"],
      ],
      ratePerSecond: 35,
    }),
  ).toMatch(reason);
});

test("keeps a computed rate if sampling error can explain the simulated one", () => {
  const edge = reportOf({ nodes: [client, ["app", "service"]], edges: [["client", "app"]], ratePerSecond: 5 }).edge(
    "client-app",
  );
  const rateAfter = (callsPerSecond: number) =>
    refineEdge(edge, { simulated: { callsPerSecond, intervals: { callsPerSecond: 0.11 } } } as EdgeSample)
      ?.callsPerSecond;
  expect([5.17, 5.3].map(rateAfter)).toEqual([undefined, 5.3]);
});
