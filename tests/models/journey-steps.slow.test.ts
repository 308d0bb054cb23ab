import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { reportAt } from "#src/analysis/compile/analyze.ts";
import { traceRouting } from "#src/analysis/compile/trace-routing.ts";
import {
  describeStep,
  formatStepTime,
  type JourneySteps,
  journeySteps,
  journeyToFeature,
} from "#src/analysis/metrics/steps/journey-steps.ts";
import { analysisWithEffects } from "#src/analysis/what-if/scenario-analysis.ts";
import { addSimilarJourney, setJourneyOperation } from "#src/core/design/commands/journey-commands.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { RoutingReport } from "#src/core/results/journey-flow-report.ts";
import type { Result } from "#src/core/util/result.ts";
import { templates } from "#src/io/templates/templates.ts";
import { templateDesign } from "../support/io/sample-designs.ts";
import { sketchFrom } from "../support/sketches.ts";

function unwrap<Value>(result: Result<Value, unknown>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

function reportOf(design: Design, load = 1, effects: readonly ScenarioEffect[] = []): AnalysisReport {
  const analysis = unwrap(analysisWithEffects(design, catalog, effects));
  return reportAt(analysis, load, { pathsOf: [], isBrief: true, mayBePending: true, withFlows: true });
}

function stepsOf({ journeys }: RoutingReport, id = journeys[0]?.id): JourneySteps {
  const flow = journeys.find((journey) => journey.id === id)?.flow;
  if (flow === undefined) throw new Error(`No flow for ${id}`);
  return journeySteps(flow);
}

/** Builds a client and lightly loaded services with fixed times. Each call is "source target", with optional settings. */
function services(times: Readonly<Record<string, number>>, calls: Readonly<Record<string, object>>): Design {
  const nodes = Object.entries(times).map(([id, latencyMs]) => ({
    id,
    kind: "service",
    settings: { latencyMs, capacityPerSecond: 100_000 / latencyMs, concurrency: 100, variability: 0 },
  }));
  const edges = Object.entries(calls).map(([ends, settings]) => {
    const [source, target] = ends.split(" ");
    return { id: `${source}-${target}`, source, target, settings: { networkMs: 1, ...settings } };
  });
  const file = {
    ...{ format: "plimsoll", version: 1, nodes: [{ id: "client", kind: "client" }, ...nodes], edges },
    journeys: [{ id: "j", source: "client", ratePerSecond: 1 }],
  };
  return unwrap(readDesignFile(JSON.stringify(file), kindDirectory));
}

const plain = (text: string): string => text.replace(/\s/gu, " ");
const summaryOf = ({ steps }: JourneySteps): readonly string[] =>
  steps.map((step) => plain(`${step.label} ${step.nodeId} ${formatStepTime(step)}`).trim());

describe("journey steps", () => {
  it.each(templates.map(({ id }) => id))("add up to the mean latency of every journey in %s", async (id) => {
    const report = reportOf(await templateDesign(id));
    for (const journey of report.journeys) {
      const { steps, meanMs } = stepsOf(report, journey.id);
      const { mean } = journey.latencyMs;
      expect(meanMs === null).toBe(mean === null);
      if (mean === null) continue;
      const sumMs = steps.reduce((sum, { addedMs }) => sum + (addedMs ?? 0), 0);
      expect(Math.abs(sumMs - mean)).toBeLessThanOrEqual(1e-5 * mean);
      expect(steps.filter(({ addedMs }) => addedMs === null || addedMs < 0)).toEqual([]);
    }
    expect(report.journeys.map((journey) => journey.id)).toContain(journeyToFeature(report.journeys));
  });

  it("count only the slower of two parallel calls", () => {
    const calls = { "client a": {}, "a b": { order: 1 }, "a c": { order: 1 }, "a d": { order: 2 } };
    const steps = stepsOf(reportOf(services({ a: 4, b: 9, c: 39, d: 2 }, calls)));
    expect(summaryOf(steps)).toEqual(["1 a 5 ms", "2 b (10 ms)", "3 c 40 ms", "4 d 3 ms"]);
    expect(steps.steps.map(({ startMs }) => Math.round(startMs))).toEqual([0, 5, 5, 45]);
    expect(steps.slowest?.nodeId).toBe("c");
  });

  it("don't show an overloaded alternative as a parallel call", () => {
    const text =
      "users 2700 reads/s -> cdn -> alb -> gateway -> menu x6, search service x3; search service -> elasticsearch";
    const { meanMs, stepByNode } = stepsOf(reportOf(sketchFrom(text)));
    expect(meanMs).toBeGreaterThan(0);
    expect(stepByNode.get("elasticsearch")).toMatchObject({ addedMs: null, hiddenMs: null });
  });

  it("count a rare, slow parallel call for the requests that wait for it", () => {
    const calls = { "client a": {}, "a b": { order: 1 }, "a c": { order: 1, calls: 0.05 }, "a d": { order: 2 } };
    const steps = stepsOf(reportOf(services({ a: 4, b: 9, c: 149, d: 2 }, calls)));
    expect(summaryOf(steps)).toEqual(["1 a 5 ms", "2 b 9.5 ms", "3 c 7.5 ms", "4 d 3 ms"]);
    expect(steps.steps.map(({ startMs }) => Math.round(startMs))).toEqual([0, 5, 5, 22]);
  });

  it("give a load balancer's copies one number", () => {
    const { steps } = stepsOf(reportOf(sketchFrom("users 10/s -> lb -> api a, api b")));
    expect(steps.map(({ label }) => label)).toEqual(["1", "2", "2"]);
  });

  it("number one alternative's calls before the next alternative", () => {
    const text = "users 10 reads/s -> api gateway -> menu, orders\nmenu -> postgres\norders -> mysql";
    const { steps } = stepsOf(reportOf(sketchFrom(text)));
    expect(steps.slice(1).map(({ label, nodeId }) => `${label} ${nodeId}`)).toEqual([
      "2 menu",
      "3 postgresql",
      "4 orders",
      "5 mysql",
    ]);
  });

  it("count the response that completes a quorum", () => {
    const quorum = { order: 1, quorum: 2 };
    const design = services(
      { a: 4, b: 9, c: 19, d: 99 },
      { "client a": {}, "a b": quorum, "a c": quorum, "a d": quorum },
    );
    expect(summaryOf(stepsOf(reportOf(design)))).toEqual(["1 a 5 ms", "2 b (10 ms)", "3 c 20 ms", "4 d (100 ms)"]);
  });

  it("weight a component by the requests that visit it", () => {
    const { steps } = stepsOf(reportOf(services({ a: 4, b: 99 }, { "client a": {}, "a b": { calls: 0.2 } })));
    expect(steps.map((step) => plain(describeStep(step)))).toEqual([
      "Step 1 adds 5 ms to the mean latency",
      "Step 2 adds 20 ms to the mean latency (20% of requests)",
    ]);
  });

  it("include async work in the path but not in the latency", () => {
    const calls = { "client a": {}, "a b": { mode: "asynchronous" }, "b c": {} };
    const steps = stepsOf(reportOf(services({ a: 4, b: 50, c: 50, unused: 1 }, calls)));
    expect(summaryOf(steps)).toEqual(["1 a 5 ms"]);
    expect([...steps.nodeIds]).toEqual(["client", "a", "b", "c"]);
    expect([...steps.edgeIds]).toEqual(["client-a", "a-b", "b-c"]);
  });

  it("include a fallback only if it's used, and charge a timeout to the call that timed out", () => {
    const calls = { "client a": {}, "a b": { timeoutMs: 50 }, "a c": { condition: "fallback" } };
    expect(summaryOf(stepsOf(reportOf(services({ a: 4, b: 9, c: 2 }, calls))))).toEqual(["1 a 5 ms", "2 b 10 ms"]);
    const slow = stepsOf(reportOf(services({ a: 4, b: 500, c: 2 }, calls)));
    expect(summaryOf(slow)).toEqual(["1 a 5 ms", "2 b 50 ms", "3 c 3 ms"]);
  });

  it("add up in a call loop", () => {
    const report = reportOf(services({ a: 4, b: 9 }, { "client a": {}, "a b": { calls: 0.5 }, "b a": {} }));
    expect(summaryOf(stepsOf(report))).toEqual(["1 a 10 ms", "2 b 10 ms"]);
  });

  it("keep the path but have no latency if a component is overloaded", () => {
    const steps = stepsOf(reportOf(services({ a: 4, b: 1000 }, { "client a": {}, "a b": {} }), 500));
    expect(summaryOf(steps)).toEqual(["1 a", "2 b"]);
    expect(steps.meanMs).toBeNull();
  });

  it("show a database and its replicas as one step", () => {
    const sketch = sketchFrom("users reads 100/s -> api -> postgres");
    const nodes = [...sketch.nodes].map(([id, node]) => {
      const settings = { ...node.settings, replicasPerShard: 2, readFrom: "replicas" };
      return [id, node.kind === "relational-database" ? { ...node, settings } : node] as const;
    });
    const report = reportOf({ ...sketch, nodes: new Map(nodes) });
    expect(report.journeys[0]?.flow?.nodes.some((id) => id.endsWith("/replicas"))).toBe(true);
    expect(stepsOf(report).steps.map(({ label, visits }) => [label, visits?.toFixed(3)])).toEqual([
      ["1", "1.000"],
      ["2", "1.000"],
    ]);
  });
});

describe("tracing paths without solving", () => {
  const routeOf = ({ steps, nodeIds, edgeIds }: JourneySteps) => [
    steps.filter(({ nodeId }) => nodeId !== [...nodeIds][0]).map(({ nodeId }) => nodeId),
    nodeIds,
    edgeIds,
  ];

  it.each(["url-shortener", "photo-sharing", "chat"])(
    "matches the analysis of %s, but has no latencies",
    async (id) => {
      const design = await templateDesign(id);
      const report = reportOf(design, 0.01);
      const traced = unwrap(traceRouting(design, catalog));
      expect(report.edges).toMatchObject(traced.edges);
      for (const journeyId of design.journeys.keys()) {
        expect(routeOf(stepsOf(traced, journeyId))).toEqual(routeOf(stepsOf(report, journeyId)));
        expect(stepsOf(traced, journeyId).meanMs).toBeNull();
      }
    },
  );

  it("traces one round of a loop that never ends, as the analysis does", () => {
    const design = services({ a: 1, b: 1 }, { "client a": {}, "a b": {}, "b a": { calls: 3 } });
    const [journey] = unwrap(traceRouting(design, catalog)).journeys;
    expect(journey?.flow?.nodes).toEqual(["client", "a", "b"]);
    expect(journey?.flow?.edges).toEqual(reportOf(design).journeys[0]?.flow?.edges);
  });
});

it("a new journey is named after its source and operation, and follows a similar journey", () => {
  const design = services({ a: 1, b: 1 }, { "client a": { calls: { j: 1 } }, "a b": { calls: {} } });
  const once = unwrap(addSimilarJourney(design, { id: "first", source: "client" }));
  const twice = unwrap(addSimilarJourney(once, { id: "second", source: "client" }));
  expect([...twice.journeys.values()].map(({ name }) => name)).toEqual([
    undefined,
    "client: writes",
    "client: writes 2",
  ]);
  expect([...stepsOf(reportOf(twice), "second").edgeIds]).toEqual(["client-a"]);
  const journey = twice.journeys.get("second");
  if (journey === undefined) throw new Error("No journey");
  const nameAfterSwitch = (name: string): string | undefined =>
    unwrap(setJourneyOperation(twice, { journey: { ...journey, name }, operation: "read" })).journeys.get("second")
      ?.name;
  expect([nameAfterSwitch("client: writes 2"), nameAfterSwitch("Checkout")]).toEqual(["client: reads", "Checkout"]);
});
