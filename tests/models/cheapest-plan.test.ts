import { expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { computeInstancePlan } from "#src/analysis/planning/instances/plan-instances.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { client, designOf, serves } from "./design-reports.ts";

/** Returns the plan's changes for two services in series that differ only in CPUs per instance. */
function plannedChanges(first: number, second: number): readonly (readonly [node: string, to: number])[] {
  const service = (cpusPerInstance: number) => serves(10, 1, { cpusPerInstance, dispatch: "shared-queue" });
  const design = designOf({
    nodes: [client, ["first", "service", service(first)], ["second", "service", service(second)]],
    edges: [
      ["client", "first"],
      ["first", "second"],
    ],
    // Each service has a mean latency of 25 ms at 60% utilization. The p90 is 97 ms through both and 58 ms through one.
    journeys: [{ id: "j", source: "client", ratePerSecond: 60, latencyTargets: [{ percentile: 90, ms: 85 }] }],
  });
  const outcome = computeInstancePlan(design, catalog);
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.problem));
  return outcome.value.changes.map(({ node, to }) => [node, to]);
}

it("the instance plan scales the cheaper of two services if scaling either one meets the SLO", () => {
  expect(plannedChanges(16, 1)).toEqual([["second", 2]]);
  expect(plannedChanges(1, 16)).toEqual([["first", 2]]);
});

it("gives each added shard its replica, and leaves the count per shard unchanged", async () => {
  const outcome = computeInstancePlan(await templateDesign("sharded-database"), catalog, { load: 10 });
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.problem));
  const { changes, before, after } = outcome.value;
  expect(changes.filter(({ node }) => node.endsWith("-1"))).toMatchObject([
    { node: "shard-1", to: 9, settings: { instances: 9 } },
    { node: "copy-1", to: 9, settings: { instances: 1 } },
  ]);
  expect(changes.reduce((sum, { from, to }) => sum + to - from, 0)).toBe(after.instances - before.instances);
});
