import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { forEachStep } from "#src/core/engine/flow/program-walk.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import { planSimulation, type SimulationOptions } from "./simulation-plan.ts";

const defaultOptions = { load: 1, seed: 7, durationMs: 60_000, warmUpMs: 0, scenario: "s" } as const;

/** Two zones behind a load balancer, a cache-aside cache, a database with a standby, and a queue with a worker. */
const nodes = [
  { id: "client", kind: "client" },
  { id: "z1", kind: "availability-zone" },
  { id: "z2", kind: "availability-zone" },
  { id: "lb", kind: "load-balancer" },
  { id: "a", kind: "service", parent: "z1", settings: { instances: 4, discipline: "last-come", shedAfterMs: 50 } },
  { id: "b", kind: "service", parent: "z2", settings: { maxInstances: 9, startUpMs: 5000 } },
  { id: "cache", kind: "cache", parent: "z1", settings: { hitRatio: 0.75, memoryBytes: 1e6 } },
  { id: "db", kind: "relational-database", settings: { standbys: 1 } },
  { id: "queue", kind: "queue", settings: { visibilityTimeoutMs: 9000, maxReceives: 4, retentionHours: 2 } },
  { id: "worker", kind: "worker" },
];
const edges = [
  { id: "in", source: "client", target: "lb" },
  { id: "lb-a", source: "lb", target: "a" },
  { id: "lb-b", source: "lb", target: "b" },
  { id: "a-cache", source: "a", target: "cache" },
  { id: "a-db", source: "a", target: "db", settings: { timeoutMs: 100, cancelOnTimeout: true, retryBudget: 0.1 } },
  { id: "b-db", source: "b", target: "db" },
  { id: "b-queue", source: "b", target: "queue" },
  { id: "queue-worker", source: "queue", target: "worker" },
];
const journeys = [{ id: "j", source: "client", ratePerSecond: 100 }];

interface DesignOverrides {
  readonly effects?: readonly object[];
  readonly nodes?: readonly object[];
  readonly edges?: readonly object[];
  readonly journeys?: readonly object[];
}

function tryPlan(overrides: DesignOverrides = {}, options: Partial<SimulationOptions> = {}) {
  const { effects = [], ...tables } = overrides;
  const text = JSON.stringify({
    format: "plimsoll",
    version: 1,
    ...{ nodes, edges, journeys, ...tables },
    scenarios: [{ id: "s", effects }],
  });
  const read = readDesignFile(text, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return planSimulation(read.value, catalog, { ...defaultOptions, ...options });
}

function buildPlan(overrides: DesignOverrides = {}, options: Partial<SimulationOptions> = {}) {
  const result = tryPlan(overrides, options);
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  const { plan, compiled } = result.value;
  const lookUp = <Item>(ids: readonly string[], table: readonly Item[], id: string): Item => {
    const item = table[ids.indexOf(id)];
    if (item === undefined) throw new Error(`No ${id}`);
    return item;
  };
  return {
    plan,
    compiled,
    node: (id: string) => lookUp(plan.model.nodeIds, plan.behavior.nodes, id),
    edge: (id: string) => lookUp(plan.model.edgeIds, plan.behavior.edges, id),
    /** The timeline, with IDs instead of indices. */
    timeline: plan.timeline.map((effect) => ({
      ...effect,
      ...("node" in effect && { node: plan.model.nodeIds[effect.node] }),
      ...("edges" in effect && { edges: effect.edges.map((edge) => plan.model.edgeIds[edge]) }),
    })),
  };
}

function steps(programs: readonly Program[]): readonly Program[] {
  const found: Program[] = [];
  for (const program of programs) forEachStep(program, (step) => found.push(step));
  return found;
}

describe("time-dependent behavior", () => {
  // 100 req/s of 40 ms each keep 4 workers busy, and an instance has 4 × 0.5 to offer at its target.
  it.each([
    [0.1, 1],
    [2.9, 6],
    [100, 9],
  ])("at %f× load, an autoscaled service starts with %i instances", (load, startInstances) => {
    const settings = {
      instances: 1,
      maxInstances: 9,
      concurrency: 4,
      latencyMs: 40,
      capacityPerSecond: 100,
      targetUtilization: 0.5,
    };
    const { plan } = buildPlan(
      {
        nodes: [
          { id: "client", kind: "client" },
          { id: "api", kind: "service", settings },
        ],
        edges: [{ id: "in", source: "client", target: "api" }],
      },
      { load },
    );
    expect(plan.model.stations.flatMap(({ autoscaling }) => autoscaling ?? [])).toMatchObject([{ startInstances }]);
  });

  it("comes from component settings", () => {
    const { node, plan } = buildPlan();
    expect(node("a")).toEqual({
      instances: 4,
      queueDiscipline: "last-come",
      shedAfterMs: 50,
      detectionMs: 60_000,
      recoveryDetectionMs: 150_000,
      cache: null,
      autoscaling: null,
      failover: null,
      delivery: null,
    });
    expect(node("b")).toMatchObject({
      queueDiscipline: "first-come",
      shedAfterMs: null,
      autoscaling: { metricWindowMs: 30_000, startUpMs: 5000 },
    });
    expect(node("db")).toMatchObject({ failover: { detectionMs: 30_000, promotionMs: 30_000 }, detectionMs: 0 });
    expect(plan.model.calls.find(({ delivery }) => delivery)?.delivery).toMatchObject({
      visibilityTimeoutMs: 9000,
      maxAttempts: 4,
    });
    expect(node("queue").delivery).toEqual({
      retentionMs: 7_200_000,
      maxMessages: null,
      rebalancePauseMs: 0,
    });
    expect(plan.model.stations.every(({ discipline }) => discipline === "first-come")).toBe(true);
  });

  it("comes from connection settings", () => {
    const { edge, plan } = buildPlan();
    expect(edge("a-db")).toEqual({
      source: plan.model.nodeIds.indexOf("a"),
      target: plan.model.nodeIds.indexOf("db"),
      isReplication: false,
      cancelsOnTimeout: true,
      retryBudgetRatio: 0.1,
    });
    expect(edge("b-db")).toMatchObject({ cancelsOnTimeout: false, retryBudgetRatio: null });
  });

  it("includes failover only for components with a standby, replica, or enough members", () => {
    const stores = [
      ["plain", "relational-database", {}],
      ["key", "key-value-store", { standbys: 2 }],
      ["search", "search-index", { standbys: 1, promotionMs: 7 }],
      ["three", "consensus-store", {}],
      ["two", "consensus-store", { members: 2 }],
      ["topic", "stream", {}],
    ].map(([id, kind, settings]) => ({ id, kind, settings }));
    const { node } = buildPlan({
      nodes: [...nodes, ...stores, { id: "replicated", kind: "shard" }, { id: "copy", kind: "read-replica" }],
      edges: [...edges, { id: "r", source: "replicated", target: "copy" }],
    });
    expect(node("replicated").failover).toEqual({ detectionMs: 30_000, promotionMs: 30_000 });
    expect(node("copy").failover).toBeNull();
    expect(["plain", "key", "search", "three", "two"].map((id) => node(id).failover)).toEqual([
      null,
      { detectionMs: 10_000, promotionMs: 2000 },
      { detectionMs: 30_000, promotionMs: 7 },
      { detectionMs: 1000, promotionMs: 500 },
      null,
    ]);
    expect(node("topic").delivery?.rebalancePauseMs).toBe(3000);
  });

  it("uses the longest detection time among upstream routers, including the DNS TTL", () => {
    const dns = { id: "dns", kind: "dns", settings: { recordTtlMs: 45_000 } };
    const { node } = buildPlan({ nodes: [...nodes, dns], edges: [...edges, { id: "d", source: "dns", target: "a" }] });
    expect(node("a").detectionMs).toBe(135_000);
    expect(node("b").detectionMs).toBe(60_000);
    expect(node("lb").detectionMs).toBe(0);
  });

  it("includes each journey's arrival pattern", () => {
    const arrivals = [
      { pattern: "deterministic" },
      { pattern: "bursty", burstFactor: 4, burstShare: 0.2, meanBurstMs: 500 },
      { pattern: "daily", peakFactor: 1.6, periodMs: 1000 },
      { pattern: "trace", timesMs: [0, 10, 10, 30], periodMs: 40 },
      { pattern: "poisson" },
    ];
    const { plan } = buildPlan({
      journeys: arrivals.map((pattern, index) => ({ id: `j${index}`, source: "client", arrivals: pattern })),
    });
    expect(plan.behavior.journeys).toEqual(
      arrivals.map(({ pattern, ...fields }) => ({ arrivals: { type: pattern, ...fields }, operation: "read" })),
    );
    // The trace has four arrivals in 40 ms, or 100 req/s.
    expect(plan.model.journeys.map(({ ratePerSecond }) => ratePerSecond)).toEqual([0, 0, 0, 100, 0]);
  });
});

describe("scenario timeline", () => {
  it("lists effects in time order with default amounts", () => {
    const { timeline, plan } = buildPlan({
      effects: [
        { type: "slow", target: "db", atMs: 3000, forMs: 500 },
        { type: "traffic", atMs: 1000 },
        { type: "errors", target: "b" },
        { type: "down", target: "a", amount: 3, atMs: 2000 },
        { type: "down", target: "b", amount: 1, atMs: 2000 },
        { type: "slow", target: "client" },
        { type: "cold", target: "db" },
        { type: "down", target: "a", amount: 0 },
      ],
    });
    expect(timeline).toEqual([
      { startMs: 0, endMs: null, type: "errors", node: "b", ratio: 1 },
      { startMs: 1000, endMs: null, type: "traffic", journey: null, factor: 2 },
      { startMs: 2000, endMs: null, type: "down", node: "a", instances: 3 },
      // Its autoscaler replaces the instance.
      { startMs: 2000, endMs: 37_000, type: "down", node: "b", instances: 1 },
      { startMs: 3000, endMs: 3500, type: "slow", node: "db", factor: 10 },
    ]);
    // The scenario doesn't change the base model.
    expect(plan.model.journeys[0]?.ratePerSecond).toBe(100);
  });

  it("applies a group's effect to every component in it", () => {
    expect(buildPlan({ effects: [{ type: "down", target: "z1" }] }).timeline).toEqual([
      { startMs: 0, endMs: null, type: "down", node: "a", instances: null },
      { startMs: 0, endMs: null, type: "down", node: "cache", instances: null },
    ]);
  });

  it("partitions one connection, or all connections that cross a component or group boundary", () => {
    const { timeline } = buildPlan({
      effects: ["b-db", "queue", "z1"].map((target) => ({ type: "partition", target })),
    });
    expect(timeline.map((effect) => effect.edges)).toEqual([["b-db"], ["b-queue", "queue-worker"], ["lb-a", "a-db"]]);
  });

  it("rejects an unknown scenario or an unbounded call loop", () => {
    expect(tryPlan({}, { scenario: "t" })).toMatchObject({ ok: false, problem: [{ code: "missing-reference" }] });
    const loopEdges = [...edges, { id: "back", source: "db", target: "b" }];
    expect(tryPlan({ edges: loopEdges })).toMatchObject({ ok: false, problem: [{ code: "unbounded-call-loop" }] });
    expect(buildPlan({}, { scenario: null }).plan.timeline).toEqual([]);
  });
});

describe("caches", () => {
  it("simulates keys from a warm start if the key count is set, and otherwise samples the hit ratio", () => {
    const keyed = { keys: 5000, memoryBytes: 1e6, strategy: "refresh-ahead", ttlMs: 800, refreshWindow: 0.25 };
    const { node } = buildPlan({
      nodes: [
        ...nodes,
        { id: "keyed", kind: "cache", settings: { ...keyed, coalesceMisses: true } },
        { id: "both", kind: "cache", settings: { ...keyed, hitRatio: 0.5 } },
      ],
    });
    expect(node("keyed").cache).toMatchObject({
      content: { keys: 5000, capacityKeys: 1000, hitRatio: null },
      startsWarm: true,
      coalesces: true,
      refreshAfterFraction: 0.75,
      writes: "through",
    });
    expect(node("both").cache).toBeNull();
    expect(node("cache").cache).toBeNull();
  });

  it("derives a key count that gives the same steady-state hit ratio if a cache is flushed", () => {
    for (const effect of [{ type: "cold" }, { type: "down", atMs: 10, forMs: 20 }, { type: "down" }]) {
      const { node } = buildPlan({ effects: [{ ...effect, target: "cache" }] });
      expect(node("cache").cache).toMatchObject({
        content: { hitRatio: null, capacityKeys: 1000 },
        startsWarm: false,
        usesHitRatioUntilFlush: true,
      });
      // For 1,000 entries to give a 75% hit ratio, the total key count must be in this range. Other tests check the
      // exact count.
      expect(node("cache").cache?.content.keys).toBeGreaterThan(1500);
      expect(node("cache").cache?.content.keys).toBeLessThan(4000);
    }
    expect(buildPlan({ effects: [{ type: "down", target: "db" }] }).node("cache").cache).toBeNull();
    expect(buildPlan({}, { mayEmptyCaches: true }).node("cache").cache).not.toBeNull();
  });

  it("tags the hit-or-miss choice with its cache for read-through, parallel, and refresh-ahead calls", () => {
    const readThrough = buildPlan({
      nodes: [
        { id: "client", kind: "client" },
        { id: "cache", kind: "cache", settings: { hitRatio: 0.9, strategy: "refresh-ahead" } },
        { id: "db", kind: "relational-database" },
      ],
      edges: [
        { id: "in", source: "client", target: "cache" },
        { id: "out", source: "cache", target: "db" },
      ],
    });
    const choices = steps(readThrough.plan.model.routines.map(({ program }) => program)).filter(
      ({ op }) => op === "choice",
    );
    expect(choices).toMatchObject([
      { cache: 1, options: [{ probability: 0.9 }, { probability: 1 - 0.9 }] },
      { refreshed: 1, options: [{ probability: 0.9 * 0.05 }, { step: { op: "sequence", steps: [] } }] },
    ]);
    const parallel = buildPlan({
      edges: edges
        .map((edge) =>
          edge.id === "a-cache"
            ? { ...edge, settings: { order: 1 } }
            : edge.id === "a-db"
              ? { ...edge, settings: {} }
              : edge,
        )
        .concat({ id: "a-b", source: "a", target: "b", settings: { order: 1 } }),
    });
    const choice = steps(parallel.plan.model.routines.map(({ program }) => program)).find(({ op }) => op === "choice");
    expect(choice).toMatchObject({
      cache: parallel.plan.model.nodeIds.indexOf("cache"),
      options: [{ probability: 0.75 }, {}],
    });
  });
});

it("records about 300 intervals of a round length by default", () => {
  expect(buildPlan().plan.intervalMs).toBe(200);
  expect(buildPlan({}, { warmUpMs: "found", durationMs: 3_600_000 }).plan.intervalMs).toBe(50_000);
  expect(buildPlan({}, { durationMs: 1 }).plan.intervalMs).toBe(1);
  expect(buildPlan({}, { intervalMs: 1234, tracedRequests: 5 }).plan).toMatchObject({
    intervalMs: 1234,
    tracedRequests: 5,
    durationMs: 60_000,
    warmUpMs: 0,
    load: 1,
    seed: 7,
  });
});
