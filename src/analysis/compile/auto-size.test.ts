import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { nodeCaption } from "#src/analysis/appearance/node-appearance.ts";
import { computeInstancePlan } from "#src/analysis/planning/instances/plan-instances.ts";
import { analysisWithEffects } from "#src/analysis/what-if/scenario-analysis.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type { SolverNode } from "#src/core/results/solver-report.ts";
import type { Result } from "#src/core/util/result.ts";
import { loadsAt, reportAt } from "./analyze.ts";
import { withAutoSizes } from "./auto-size.ts";
import { planSimulation } from "./simulation/simulation-plan.ts";

function unwrap<Value>(result: Result<Value, unknown>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

/** A client that calls a chain of components with the IDs a, b, c, and so on. */
function chain(journey: number | object, ...components: readonly object[]): Design {
  const nodes = [
    { id: "client", kind: "client" },
    ...components.map((node, index) => ({ id: "abcd"[index], ...node })),
  ];
  const edges = nodes
    .slice(1)
    .map(({ id }, index) => ({ source: nodes[index]?.id, target: id, settings: { networkMs: 0 } }));
  const traffic = typeof journey === "number" ? { ratePerSecond: journey } : journey;
  const journeys = [{ id: "j", source: "client", operation: "write", ...traffic }];
  return unwrap(
    readDesignFile(JSON.stringify({ format: "plimsoll", version: 1, nodes, edges, journeys }), kindDirectory),
  );
}

function metricsOf(design: Design, id: string, effects: readonly ScenarioEffect[] = [], load = 1): SolverNode {
  const { nodes } = reportAt(unwrap(analysisWithEffects(design, catalog, effects)), load);
  const node = nodes.find((candidate) => candidate.id === id);
  if (node === undefined) throw new Error(`No node ${id}`);
  return node;
}

const newComponent = (kind: string, settings: object = {}): object => ({ kind, settings, guessed: {} });
const service = newComponent("service", { concurrency: 4, capacityPerSecond: 100 });
/** Takes 40 ms per job and has 4 threads. */
const worker = newComponent("worker", { concurrency: 4, capacityPerSecond: 100, holdsWorkerWhileWaiting: true });
const partner = { kind: "external-api", settings: { concurrency: 10_000, capacityPerSecond: 50_000, latencyMs: 200 } };

describe("auto-sized instance count", () => {
  it.each([
    [1, 2],
    [99, 2],
    [100, 3],
    [200, 4],
    [270, 4],
    [700, 10],
    [701, 11],
    [250_000, 3572],
  ])("at %d req/s is %d", (rate, instances) => {
    expect(metricsOf(chain(rate, service), "a")).toMatchObject({
      instances,
      autoSized: true,
    });
  });

  it("covers the daily peak, and is reflected in the monthly cost", () => {
    const daily = { ratePerSecond: 350, arrivals: { pattern: "daily", peakFactor: 2, periodMs: 86_400_000 } };
    const { instances, monthlyCost } = metricsOf(chain(daily, service), "a");
    const pinned = newComponent("service", { concurrency: 4, capacityPerSecond: 100, instances: 10 });
    expect(instances).toBe(10);
    expect(monthlyCost).toBe(metricsOf(chain(daily, pinned), "a").monthlyCost);
  });

  it("includes the time that a blocking worker waits for its calls", () => {
    // 100 jobs/s × 240 ms keep 24 threads, or 6 instances, busy.
    expect(metricsOf(chain(100, newComponent("queue"), worker, partner), "b").instances).toBe(Math.ceil(6 / 0.7));
  });

  it("includes queueing delay at a callee", () => {
    // A single-server callee (M/M/1) at 80% utilization takes 40 ms / (1 − 0.8) = 200 ms, so 20 jobs/s keep 1.2 worker
    // instances busy.
    const callee = { kind: "service", settings: { concurrency: 1, capacityPerSecond: 25 } };
    expect(metricsOf(chain(20, worker, callee), "a").instances).toBe(3);
  });

  it("leaves 30% headroom in a chain of blocking workers", () => {
    const design = chain(300, worker, worker, worker, partner);
    for (const target of ["a", "b", "c"]) {
      const { offeredUtilization } = metricsOf(design, target);
      expect(offeredUtilization).toBeLessThanOrEqual(0.7);
      expect(offeredUtilization).toBeGreaterThan(0.65);
    }
  });

  it("doesn't add workers because a downstream database is saturated", () => {
    const settings = { concurrency: 8, capacityPerSecond: 800, writeWork: 1 };
    // 7,000 jobs/s × (40 ms + 10 ms) keep 87.5 instances busy.
    const { instances } = metricsOf(chain(7000, worker, { kind: "relational-database", settings }), "a");
    expect(instances).toBeGreaterThanOrEqual(125);
    expect(instances).toBeLessThanOrEqual(126);
  });

  it("follows the offered load behind an overloaded caller", () => {
    const small = { kind: "service", settings: { capacityPerSecond: 10 } };
    expect(metricsOf(chain(700, small, service), "b").instances).toBe(10);
  });

  it("covers the connection limit of a WebSocket gateway", () => {
    const settings = { connectionsPerInstance: 20_000, messagesPerConnectionPerSecond: 0.1 };
    // 14,000 messages/s take 140,000 connections, or 7 instances.
    const gateway = metricsOf(chain(14_000, newComponent("websocket-gateway", settings)), "a");
    expect(gateway).toMatchObject({ instances: 10, saturated: false });
  });

  it("covers the consumer that gets the most partitions, and never exceeds the partition count", () => {
    const stream = { kind: "stream", settings: { partitions: 12 } };
    // With 5 consumers, one has 3 of 12 partitions and runs at 85%. With 6, each has 2.
    expect(metricsOf(chain(340, stream, worker), "b").instances).toBe(6);
    expect(metricsOf(chain(5000, stream, worker), "b")).toMatchObject({ instances: 12, saturated: true });
  });

  it("isn't capped by the default partition count", () => {
    const { saturated, offeredUtilization } = metricsOf(chain(5000, newComponent("stream"), worker), "b");
    expect(saturated).toBe(false);
    expect(offeredUtilization).toBeLessThanOrEqual(0.7);
    const pinned = newComponent("worker", { capacityPerSecond: 100, instances: 20 });
    expect(metricsOf(chain(1000, newComponent("stream"), pinned), "b").offeredUtilization).toBeCloseTo(0.5, 9);
  });
});

describe("auto-sizing eligibility", () => {
  it.each<readonly [string, object]>([
    ["a stored service", { kind: "service" }],
    ["a service with a count", newComponent("service", { instances: 1 })],
    ["a service that autoscales", newComponent("service", { maxInstances: 3 })],
    ["a managed service", newComponent("load-balancer", { promisedAvailability: 0.9999 })],
    ...["relational-database", "cache", "queue", "external-api", "lock-service"].map(
      (kind) => [kind, newComponent(kind)] as const,
    ),
  ])("skips %s", (_, node) => {
    const design = chain(1e6, node);
    expect(withAutoSizes(design, catalog).nodes).toBe(design.nodes);
    expect(metricsOf(design, "a")).not.toHaveProperty("autoSized");
  });

  it("replaces the count of a product preset", () => {
    const preset = { kind: "service", settings: { capacityPerSecond: 100, instances: 3 } };
    expect(metricsOf(chain(700, { ...preset, guessed: { instances: "product" } }), "a").instances).toBe(10);
  });
});

describe("computed instance count", () => {
  const design = chain(700, service);

  it("isn't stored, and is computed once", () => {
    const sized = withAutoSizes(design, catalog);
    expect(design.nodes.get("a")?.settings).not.toHaveProperty("instances");
    expect(withAutoSizes(design, catalog)).toBe(sized);
    expect(withAutoSizes(sized, catalog)).toBe(sized);
  });

  it("stays fixed under the load slider and scenarios", () => {
    expect(metricsOf(design, "a", [], 3)).toMatchObject({ instances: 10, saturated: true });
    expect(metricsOf(design, "a", [{ type: "traffic", amount: 3 }])).toMatchObject({ instances: 10, saturated: true });
    expect(metricsOf(design, "a", [{ type: "slow", target: "a", amount: 5 }]).instances).toBe(10);
    expect(metricsOf(design, "a", [{ type: "down", target: "a", amount: 1 }]).offeredUtilization).toBeCloseTo(7 / 9, 9);
  });

  it("is used by the simulator at any load", () => {
    const options = { load: 3, seed: 1, durationMs: 1000, warmUpMs: 0, scenario: null };
    const { plan } = unwrap(planSimulation(design, catalog, options));
    expect(plan.model.stations.map(({ servers, queues }) => servers * queues)).toEqual([10 * 4]);
  });

  it("is the planner's starting point", () => {
    expect(unwrap(computeInstancePlan(design, catalog, {})).changes).toEqual([]);
    expect(unwrap(computeInstancePlan(design, catalog, { load: 2 })).changes).toMatchObject([{ from: 10, to: 20 }]);
  });

  it("appears in the caption as soon as loads are known", () => {
    const [node, kind] = [design.nodes.get("a"), catalog.get("service")];
    const load = loadsAt(unwrap(analysisWithEffects(design, catalog, [])), 1).parts.find(({ id }) => id === "a");
    expect(node && kind && nodeCaption(node, kind, load?.instances)).toBe("10 instances, auto");
  });
});
