import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { topActions } from "#src/analysis/advice/top-actions.ts";
import { withAutoSizes } from "#src/analysis/compile/auto-size.ts";
import { computeEstimates } from "#src/analysis/planning/estimates/compute-estimates.ts";
import type { PlanOptions } from "#src/analysis/planning/instances/instance-plan.ts";
import { computeInstancePlan } from "#src/analysis/planning/instances/plan-instances.ts";
import { computeScalingPlan } from "#src/analysis/planning/scaling/plan-scaling.ts";
import { updateNode } from "#src/analysis/remedies/graph-edits.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import type { Design } from "#src/core/design/document.ts";
import { autoSizeRule } from "#src/core/design/guesses.ts";
import { sizeComponents } from "#src/features/interview/model/evaluation/sketch/size-components.ts";
import { client, designOf, named, present } from "../models/design-reports.ts";
import { generatedDesigns } from "../support/realistic/realistic-designs.ts";
import { sketchFrom } from "../support/sketches.ts";

const capacityPerSecond = 1000;
const statelessKinds = ["service", "web-server", "worker", "api-gateway", "reverse-proxy", "authentication-service"];

/** The policy by counting in integers, so that it shares no arithmetic with the source. */
function expectedCount(rate: number, targetPercent = 70): number {
  let count = 1;
  while (100 * rate > targetPercent * count * capacityPerSecond || rate >= (count - 1) * capacityPerSecond) count++;
  return count;
}

function tier(kind: string, ratePerSecond: number, instances: number): Design {
  const settings = { instances, capacityPerSecond, concurrency: 8, latencyMs: 8 };
  return designOf({ nodes: [client, ["api", kind, settings]], edges: [["client", "api"]], ratePerSecond });
}

function consumer(stream: object, ratePerSecond: number): Design {
  return designOf({
    nodes: [client, ["log", "stream", stream], ["api", "worker", { instances: 1, capacityPerSecond: 100 }]],
    edges: [
      ["client", "log"],
      ["log", "api"],
    ],
    journeys: [{ id: "j", source: "client", operation: "write", ratePerSecond }],
  });
}

function stateOf(design: Design) {
  const { analysis } = present(evaluateVariant({ design, catalog }));
  return { design, catalog, whatIfEffects: [], analysis, report: fullReportAt(analysis, catalog, 1) };
}

const countIn = (design: Design | undefined, id = "api") => Number(design?.nodes.get(id)?.settings?.["instances"]);
const countsSetBy = (edit: DesignEdit | undefined) => edit?.nodeSettings?.["api"]?.["instances"] ?? [];

function planned(design: Design, options: PlanOptions = {}, id = "api"): number {
  const plan = computeInstancePlan(design, catalog, options);
  return (plan.ok && plan.value.changes.find(({ node }) => node === id)?.to) || countIn(design, id);
}

function plannedInSteps(design: Design, options: PlanOptions = {}, id = "api"): number {
  const plan = computeScalingPlan(design, catalog, { load: 1, ...options });
  return countIn(plan.ok ? plan.value.steps.at(-1)?.design : undefined, id);
}

function autoSized(design: Design): number {
  const guessed = { ...present(design.nodes.get("api")), guessed: { instances: "product" } };
  return countIn(withAutoSizes({ ...design, nodes: new Map(design.nodes).set("api", guessed) }, catalog));
}

function estimated(rate: number): number {
  const traffic = { dailyActiveUsers: 86_400 * rate, requestsPerUserPerDay: 1, peakFactor: 1 };
  const groups = computeEstimates({ ...traffic, serverCapacityPerSecond: capacityPerSecond }, null);
  return named(
    groups.flatMap(({ rows }) => rows),
    "servers-by-capacity",
  ).value;
}

/** Gives auto-sized components one thread each, and scales traffic until the busiest other component is at 50%. */
function withBusyTiers(sketch: Design): Design {
  const variant = present(evaluateVariant({ design: sketch, catalog }));
  const others = variant.loads().filter(({ autoSized }) => !autoSized);
  const factor = 0.5 / Math.max(...others.map(({ demandUtilization }) => demandUtilization));
  let design = sketch;
  for (const { node, serving } of variant.compiled.resolved.nodes) {
    if (serving === null || node.guessed?.["instances"] !== autoSizeRule) continue;
    design = updateNode(design, node.id, {
      concurrency: 1,
      capacityPerSecond: serving.capacityPerSecond / serving.concurrency,
    });
  }
  // An SLO can require more than the policy does.
  const journeys = [...design.journeys].map(
    ([id, journey]) =>
      [id, { ...journey, ratePerSecond: factor * (journey.ratePerSecond ?? 0), latencyTargets: [] }] as const,
  );
  return { ...design, journeys: new Map(journeys) };
}

function expectAgreement(kind: string, rate: number, start: number, expected: number): void {
  const design = tier(kind, rate, start);
  const state = stateOf(design);
  const counts = {
    report: named(state.report.nodes, "api").instancesRecommended,
    auto: autoSized(design),
    plan: planned(design),
    reduce: planned(tier(kind, rate, 3 * expected), { mayReduce: true }),
    steps: plannedInSteps(design),
    estimate: estimated(rate),
    interview: countIn(sizeComponents({ design, scaling: new Map([["api", "scaled"]]), singleIds: new Set() })),
  };
  expect(counts).toEqual(Object.fromEntries(Object.keys(counts).map((feature) => [feature, expected])));
  expect(new Set(state.report.risks.flatMap(({ fix }) => countsSetBy(fix?.edit))), "fixes").toEqual(
    new Set([expected]),
  );
  const actions = topActions(state).flatMap(({ edit }) => countsSetBy(edit));
  if (state.report.verdict.overloaded || actions.length > 0) expect(actions[0], "action").toBe(expected);
  const { risks } = stateOf(tier(kind, rate, expected)).report;
  expect(
    risks.filter(({ title, fix }) => /overloads/.test(title) || [countsSetBy(fix?.edit)].flat().length > 0),
  ).toEqual([]);
}

describe("every feature recommends the same count", () => {
  // Rates on a grid hit the policy's boundaries exactly.
  const rates = fc.oneof(
    fc.integer({ min: 8, max: 35 }).map((hundreds) => 100 * hundreds),
    fc.integer({ min: 701, max: 60_000 }),
  );

  it.each([
    [1300, 1, 3],
    [1300, 2, 3],
    [2000, 3, 4],
    [2700, 1, 4],
  ])("at %d req/s with %d instances: %d", (rate, start, expected) => expectAgreement("service", rate, start, expected));

  it("for any stateless component, rate, and starting count", async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...statelessKinds), rates, fc.nat(), (kind, rate, offset) => {
        const expected = expectedCount(rate);
        expectAgreement(kind, rate, 1 + (offset % (expected - 1)), expected);
      }),
      { seed: 46, numRuns: 40, endOnFailure: true },
    );
  });

  it("for any utilization target and load", async () => {
    const kinds = fc.constantFrom(...statelessKinds);
    await fc.assert(
      fc.property(kinds, rates, fc.integer({ min: 30, max: 95 }), fc.constantFrom(1, 2), (kind, rate, target, load) => {
        const [design, options] = [tier(kind, rate, 2), { load, headroom: 1 - target / 100 }];
        const expected = expectedCount(rate * load, target);
        expect([planned(design, options), plannedInSteps(design, options)]).toEqual([expected, expected]);
      }),
      { seed: 46, numRuns: 40, endOnFailure: true },
    );
  });

  it.each([1300, 2050, 2700])("for a database's own replicas at %d reads/s", (ratePerSecond) => {
    // A plan would resize a smaller machine before it adds replicas.
    const settings = { capacityPerSecond, cpusPerInstance: 96, replicasPerShard: 1, readFrom: "replicas" };
    const design = designOf({
      nodes: [client, ["db", "relational-database", settings]],
      edges: [["client", "db"]],
      ratePerSecond,
    });
    const fix = stateOf(design).report.risks.find(({ rule }) => rule === "structure.saturated")?.fix;
    const plan = computeScalingPlan(design, catalog, { load: 1 });
    const inSteps = plan.ok ? plan.value.steps.at(-1)?.design.nodes.get("db")?.settings : undefined;
    const expected = { replicasPerShard: expectedCount(ratePerSecond) };
    expect([fix?.edit.nodeSettings?.["db"], inSteps]).toMatchObject([expected, expected]);
  });

  it("for a consumer whose partitions don't divide evenly", () => {
    // With 5 consumers, one has 3 of 12 partitions and runs at 85%. With 6, each has 2.
    const design = consumer({ partitions: 12 }, 340);
    const { instancesNeeded, instancesRecommended } = named(stateOf(design).report.nodes, "api");
    expect(instancesNeeded).toBe(6);
    expect([instancesRecommended, autoSized(design), planned(design), plannedInSteps(design)]).toEqual([6, 6, 6, 6]);
  });

  it("for a consumer of a stream with auto partitions", () => {
    const stored = consumer({}, 3100);
    const log = { ...present(stored.nodes.get("log")), guessed: {} };
    const design = { ...stored, nodes: new Map(stored.nodes).set("log", log) };
    const recommended = (sized: Design) => named(stateOf(sized).report.nodes, "api").instancesRecommended;
    expect([recommended(design), autoSized(design), planned(design), plannedInSteps(design)]).toEqual([45, 45, 45, 45]);
    expect(recommended(updateNode(design, "api", { instances: 45 }))).toBeUndefined();
  });

  it.each([5, 23, 39, 40])("for a consumer whose auto partitions also feed %d instances of another", (others) => {
    const sketch = sketchFrom(`devices writes 1500/s -> kafka -> api (worker) x2, audit (worker) x${others}`);
    const design = updateNode(sketch, "api", { capacityPerSecond: 100, concurrency: 1, latencyMs: 10 });
    const metricsOf = (instances: number) =>
      named(stateOf(updateNode(design, "api", { instances })).report.nodes, "api");
    expect(metricsOf(2)).toMatchObject({ instancesNeeded: 22, instancesRecommended: 22 });
    expect([autoSized(design), planned(design), plannedInSteps(design)]).toEqual([22, 22, 22]);
    expect(metricsOf(21).demandUtilization).toBeCloseTo(15 / 21, 6);
  });

  it("for the auto-sized components of generated sketches", () => {
    let compared = 0;
    for (const { id: seed, open } of generatedDesigns(8, 12)) {
      const sized = withAutoSizes(withBusyTiers(open()), catalog);
      const { report } = stateOf(sized);
      for (const { id, guessed } of sized.nodes.values()) {
        if (guessed?.["instances"] !== autoSizeRule) continue;
        const [count, label] = [countIn(sized, id), `${id} in ${seed}`];
        const outages = report.risks.filter(
          ({ nodes, rule }) => nodes[0] === id && rule === "structure.survivors-overloaded",
        );
        expect.soft(outages, label).toEqual([]);
        if (count <= 2) continue;
        const small = updateNode(sized, id, { instances: 2 });
        const { nodes } = present(evaluateVariant({ design: small, catalog })).report();
        const counts = [named(nodes, id).instancesRecommended, planned(small, {}, id), plannedInSteps(small, {}, id)];
        expect.soft(counts, label).toEqual([count, count, count]);
        compared++;
      }
    }
    expect(compared).toBeGreaterThan(5);
  });
});
