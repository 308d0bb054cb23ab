import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { loadsAt, prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import type {
  ExperimentOptions,
  OptimizationExperiment,
  SolvedExperiment,
} from "#src/analysis/what-if/optimization-experiment.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { applyExperiment } from "#src/features/guide/model/experiments/apply-experiment.ts";
import {
  explainExperiment,
  formatExperimentHeadline,
} from "#src/features/guide/model/experiments/describe-experiment.ts";
import { runExperiments } from "#src/features/guide/model/experiments/run-experiments.ts";
import { templates } from "#src/io/templates/templates.ts";

function unwrap<Value>(outcome: { ok: true; value: Value } | { ok: false }): Value {
  return outcome.ok ? outcome.value : expect.unreachable(JSON.stringify(outcome));
}

function runAll(design: Design, remedy: ExperimentOptions["remedy"], load = 1): readonly OptimizationExperiment[] {
  const run = runExperiments(design, catalog, { remedy, load });
  for (let step = run.next(); ; step = run.next()) if (step.done) return unwrap(step.value);
}

const best = (...args: Parameters<typeof runAll>) => runAll(...args)[0] ?? expect.unreachable("no experiment ran");
function solved(...args: Parameters<typeof runAll>): SolvedExperiment {
  const experiment = best(...args);
  return experiment.verdict === "ruled-out" ? expect.unreachable(experiment.reason) : experiment;
}
const loadsOf = (design: Design) =>
  new Map(loadsAt(unwrap(prepareAnalysis(design, catalog)), 1).parts.map((node) => [node.id, node]));

/** A database with a capacity of 1,000 req/s behind a web server with a capacity of 2,000 req/s. */
function shop(reads: number, writes: number, { consistency = "eventual", store = {}, call = {} } = {}): Design {
  const file = {
    format: "plimsoll",
    version: 1,
    name: "Shop",
    nodes: [
      { id: "users", kind: "client" },
      {
        id: "web",
        kind: "web-server",
        settings: {
          instances: 1,
          concurrency: 8,
          capacityPerSecond: 2000,
          latencyMs: 4,
          holdsWorkerWhileWaiting: false,
        },
      },
      {
        id: "db",
        kind: "relational-database",
        settings: { capacityPerSecond: 1000, latencyMs: 8, writeWork: 1, ...store },
      },
    ],
    edges: [
      { id: "in", source: "users", target: "web" },
      { id: "query", source: "web", target: "db", settings: call },
    ],
    journeys: [
      { id: "read", source: "users", ratePerSecond: reads, consistency },
      { id: "write", source: "users", ratePerSecond: writes, operation: "write" },
    ],
  };
  return unwrap(readDesignFile(JSON.stringify(file), kindDirectory));
}

test.each([
  ["cache", (0.2 * 800 + 100) / 1000],
  ["replicas", (800 / 2 + 100) / 1000],
  ["shards", 900 / 2000],
  ["larger", 900 / 2000],
  ["instances", 900 / 4000],
  ["cdn", (0.5 * 800 + 100) / 2000],
] as const)("the %s experiment matches the utilization law", (remedy, utilization) => {
  expect(solved(shop(800, 100), remedy).after.utilization).toBeCloseTo(utilization, 6);
});

test("a cache hit skips every query of a read", () => {
  expect(solved(shop(400, 50, { call: { calls: 2 } }), "cache").after.utilization).toBeCloseTo(0.26, 6);
});

test("an index eliminates scans and adds work to each write", () => {
  const { before, after } = solved(
    shop(100, 100, { store: { scanRatio: 0.1, scanWork: 61, indexWork: 0.2 } }),
    "index",
  );
  expect(before.utilization).toBeCloseTo(0.8, 6);
  expect(after.utilization).toBeCloseTo(0.22, 6);
});

test("sharding helps a write-only load, but a cache and replicas don't", () => {
  const design = shop(0, 1500);
  expect(best(design, "shards")).toMatchObject({ verdict: "pays", amount: 4 });
  expect(explainExperiment(best(design, "replicas"))).toMatch(/^All calls to db are writes/);
  expect(formatExperimentHeadline(design, best(design, "cache"))).toBe(
    "Adding a cache in front of db doesn't suit this design",
  );
  expect(explainExperiment(best(design, "cache"))).toMatch(/^100% of the operations on db are writes/);
});

test("sharding is premature until the load grows", () => {
  expect([1, 10].map((load) => best(shop(40, 40), "shards", load).verdict)).toEqual(["early", "pays"]);
});

test("caches and replicas aren't recommended for strongly consistent reads", () => {
  const design = shop(800, 100, { consistency: "strong" });
  for (const remedy of ["cache", "replicas"] as const)
    expect(best(design, remedy)).toMatchObject({ verdict: "ruled-out", reason: expect.stringMatching(/strong/) });
});

test("replicas share table scans instead of eliminating them", () => {
  const { before, after, amount } = solved(shop(100, 0, { store: { scanRatio: 0.1, scanWork: 101 } }), "replicas");
  expect(after.utilization).toBeCloseTo(before.utilization / (1 + amount), 6);
});

test("applying a cache keeps a later rename, and calls the cache before the database", () => {
  const design = shop(800, 100);
  const experiment = solved(design, "cache");
  const renamed = new Map([...design.edges].map(([id, edge]) => [id, { ...edge, name: "Renamed" }]));
  const { edges } = unwrap(applyExperiment({ ...design, edges: renamed }, experiment));
  expect([...edges.values()].map(({ target }) => target)).toEqual(["web", "db-cache", "db"]);
  expect(edges.get("query")).toMatchObject({ name: "Renamed", settings: { of: "db-cache" } });
});

test.each(templates.filter(({ id }) => ["image-upload", "queue-backlog"].includes(id)))(
  "in $id, each applied experiment gives the predicted utilization and takes no traffic from other components",
  async (template) => {
    const design = unwrap(readDesignFile(await template.load(), kindDirectory));
    const before = loadsOf(design);
    const experiments = runAll(design, "all").filter((experiment) => experiment.verdict !== "ruled-out");
    expect(experiments.length).toBeGreaterThan(0);
    for (const experiment of experiments) {
      const after = loadsOf(unwrap(applyExperiment(design, experiment)));
      const sharing = [
        experiment.node,
        ...(experiment.optimization === "replicas" ? [`${experiment.node}/replicas`] : []),
      ];
      expect(Math.max(...sharing.map((id) => after.get(id)?.demandUtilization ?? 0))).toBeCloseTo(
        experiment.after.utilization,
        9,
      );
      for (const { id, demandPerSecond } of before.values()) {
        // Allow 1% less traffic, because the retry rate varies with latency.
        if (id !== experiment.node)
          expect
            .soft(after.get(id)?.demandPerSecond, `${experiment.optimization} ${id}`)
            .toBeGreaterThanOrEqual(0.99 * demandPerSecond);
      }
    }
  },
);
