import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { planSimulation } from "#src/analysis/compile/simulation/simulation-plan.ts";
import { simulateDesign } from "#src/api/simulate-design.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { type DesignText, designOf, present } from "../design-reports.ts";
import { oneService, serves, spike, timed, twoServices } from "./timeline-designs.ts";

/** Makes the API's count automatic. */
function sketchOf(text: DesignText): Design {
  const design = designOf(text);
  const { settings: { instances: _, ...settings } = {}, ...api } = present(design.nodes.get("api"));
  return { ...design, nodes: new Map(design.nodes).set("api", { ...api, settings, guessed: {} }) };
}

const bounded = { queueLimit: 20, dispatch: "shared-queue" };
const blocking = { ...serves(1000), ...bounded, concurrency: 2, latencyMs: 2, holdsWorkerWhileWaiting: true };
const backend = { instances: 1, concurrency: 1000, capacityPerSecond: 50_000, latencyMs: 20 };
const forMs = 150_000;
const cases: readonly (readonly [string, DesignText, ScenarioEffect])[] = [
  ["a spike", oneService({ ...serves(40), ...bounded }), spike(3, forMs / 1000)],
  ["lost instances", oneService({ ...serves(40), ...bounded }), { type: "down", target: "api", amount: 3, forMs }],
  ["a slow dependency", twoServices(blocking, backend), { type: "slow", target: "backend", amount: 5, forMs }],
];

test.each(cases)("after %s, an auto count ends the errors in a minute, as simulated", async (_, text, effect) => {
  const design = sketchOf(text);
  const { timeline, failedRequests } = timed(design, [effect]).impact;
  expect(timeline.findLast(({ failedPerSecond }) => failedPerSecond > 1)?.atMs).toBe(60_000);
  const scenarios = new Map([["s", { id: "s", effects: [{ ...effect, atMs: 10_000 }] }]]);
  const options = { scenario: "s", seconds: 170, replications: 2, warmup: 0, seed: 1 };
  const { series } = (await simulateDesign({ ...design, scenarios }, options)).report;
  const simulated = sumBy(series, ({ journeys }) => sumBy(journeys, ({ failedPerSecond }) => failedPerSecond));
  expect(Math.abs(failedRequests / simulated - 1)).toBeLessThan(0.1);
});

test.each([
  ["an auto count", sketchOf(oneService({ zones: 2 }))],
  ["an autoscaling policy", designOf(oneService({ zones: 2, instances: 2, maxInstances: 4 }))],
])("a simulation replaces the instances that %s loses in a zone outage", (_, design) => {
  const scenarios = new Map([["s", { id: "s", effects: [{ type: "down", target: "zone:1", atMs: 5000 }] }] as const]);
  const options = { load: 1, seed: 1, durationMs: 1000, warmUpMs: 0, scenario: "s" };
  expect(planSimulation({ ...design, scenarios }, catalog, options)).toMatchObject({
    value: { plan: { timeline: [{ type: "down", instances: 1, startMs: 5000, endMs: 65_000 }] } },
  });
});

test("a simulation at a higher load keeps the counts, unless a scenario changes over time", () => {
  const scenarios = new Map([["steady", { id: "steady", effects: [{ type: "traffic", amount: 9 }] }] as const]);
  for (const scenario of [null, "steady"]) {
    const options = { load: 5, seed: 1, durationMs: 1000, warmUpMs: 0, scenario };
    const planned = planSimulation({ ...sketchOf(oneService()), scenarios }, catalog, options);
    expect(planned.ok && planned.value.plan.model.stations.map(({ autoscaling }) => autoscaling)).toEqual([undefined]);
  }
});

test("a deployment lowers the capacity of an auto count until it ends", () => {
  const design = sketchOf(oneService({ ...serves(40), ...bounded }));
  // Two of four instances serve 80 of the 100 req/s.
  const { failedRequests } = timed(design, [{ type: "release", target: "api", amount: 2, forMs }]).impact;
  expect(failedRequests / 150).toBeCloseTo(20, 0);
});
