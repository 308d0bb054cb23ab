import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { computeInstancePlan } from "#src/analysis/planning/instances/plan-instances.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { bySize, range } from "../support/sample-size.ts";
import {
  client,
  type DesignText,
  designOf,
  type EdgeText,
  type NodeText,
  named,
  present,
  reportAfter,
  reportOf,
  serves,
} from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

/** Each machine is one queue with one 1,000 req/s server (M/M/1). */
const machine = serves(1);

function traffic(reads: number, writes: number): readonly object[] {
  return [
    { id: "read", source: "client", operation: "read", ratePerSecond: reads },
    { id: "write", source: "client", operation: "write", ratePerSecond: writes },
  ];
}

function database(settings: object, reads = 900, writes = 100, kind = "relational-database"): DesignText {
  return {
    nodes: [client, ["db", kind, { ...machine, ...settings }]],
    edges: [["client", "db"]],
    journeys: traffic(reads, writes),
  };
}

describe.each(["relational-database", "document-store"])("shards of a %s", (kind) => {
  const sharded = (settings: object) => reportOf(database({ shards: 8, writeWork: 1, ...settings }, 900, 100, kind));

  it("add their capacity if traffic is even", () => {
    const { report, node } = sharded({});
    expectNear(report.maxLoad, 8);
    expectNear(node("db").capacityPerSecond, 8000);
    expect(report.risks.map(({ rule }) => rule)).not.toContain("structure.hot-shard");
  });

  it("are limited by the hot shard", () => {
    const { report, node, journey } = sharded({ hotShardShare: 0.4, shardKey: "tenant_id" });
    expectNear(report.maxLoad, 2.5);
    expectNear(node("db").capacityPerSecond, 2500);
    expectNear(node("db").headroom, 2.5);
    expectNear(node("db").offeredUtilization, 0.4);
    expectNear(journey("read").latencyMs.mean, 0.4 / (1 - 0.4) + 0.6 / (1 - 0.6 / 7));
    const [sharding] = report.data.sharding;
    expect(sharding).toMatchObject({ node: "db", shards: 8, shardKey: "tenant_id" });
    expect(sharding?.perShard).toMatchObject([
      { index: 0, count: 1, utilization: expect.closeTo(0.4), failoverMs: null },
      { index: 1, count: 7, utilization: expect.closeTo(0.6 / 7) },
    ]);
  });

  it("each cost a primary, its standbys, and its replicas", () => {
    const one = present(reportOf(database({}, 900, 100, kind)).report.cost.monthlyTotal);
    const { report } = sharded({ standbys: 1, replicasPerShard: 2 });
    expectNear(report.cost.monthlyTotal, 8 * 4 * one);
    expectNear(report.data.sharding[0]?.perShard[0]?.monthlyCost, 4 * one);
  });
});

describe("replicas per shard", () => {
  const settings = { shards: 4, replicasPerShard: 2, hotShardShare: 0.4 };

  it.each([
    ["primary", 0.4 * 1.6, 0.4 * 0.4],
    ["replicas", 0.4 * 0.4, 0.4 * (0.4 + 1.2 / 2)],
    ["both", 0.4 * (0.4 + 1.2 / 3), 0.4 * (0.4 + 1.2 / 3)],
  ])("apply every write and split the reads if readFrom is %s", (readFrom, primary, replica) => {
    const text = database({ ...settings, readFrom }, 1200, 400);
    const { report, node, edge, journey } = reportOf(text);
    const [hot] = report.data.sharding[0]?.perShard ?? [];
    expect(hot).toMatchObject({ replicas: 2, failoverMs: 60_000 });
    expectNear(hot?.utilization, primary);
    expectNear(hot?.replicaUtilization, replica);
    // p99 lag is half of a 0.5 ms round trip, plus the p99 of the replica's exponentially distributed latency.
    expectNear(hot?.replicationLagMs, 0.25 + Math.log(100) / (1 - replica), 0.005);
    expectNear(edge("db/replication").callsPerSecond, 400);
    expectNear(edge("client-db").callsPerSecond, 1600);

    // Each sample has at least 24,000 requests, so four standard errors are 3% for rates and utilization and 6% for
    // latency.
    const run = simulated(text, 60);
    for (const id of ["db", "db/replicas"]) {
      expectNear(run.node(id).arrivalsPerSecond, node(id).arrivalsPerSecond, 0.03);
      expectNear(run.node(id).utilization, node(id).utilization, 0.03);
    }
    expectNear(run.edge("db/replication").callsPerSecond, 400, 0.03);
    expectNear(run.journey("read").latencyMs.mean.value, journey("read").latencyMs.mean, 0.06);
    expectNear(run.node("db/replicas").replicationLagMs?.value, report.data.replicas[0]?.lagMs.mean, 0.06);
  });

  it("serve a shard's reads while its primary is down", () => {
    const scenarios = [{ id: "outage", effects: [{ type: "down", target: "db", amount: 1 }] }];
    for (const readFrom of ["replicas", "both"]) {
      const text = { ...database({ ...settings, readFrom }), scenarios };
      const [analysis, run] = [reportOf(text, { scenario: "outage" }), simulated(text, 20, { scenario: "outage" })];
      expect([analysis.journey("read").errorRate, run.journey("read").errorRate]).toEqual([0, 0]);
      expectNear(analysis.journey("write").errorRate, 0.4);
      expectNear(run.journey("write").errorRate, 0.4, 0.11);
    }
  });

  it("fail together with their database", () => {
    const scenarios = [{ id: "outage", effects: [{ type: "down", target: "db" }] }];
    const text = {
      ...database({ ...settings, readFrom: "replicas", failureDetectionMs: 0, promotionMs: 1 }),
      scenarios,
    };
    expect(reportOf(text, { scenario: "outage" }).journey("read").errorRate).toBe(1);
    expect(simulated(text, 2, { scenario: "outage" }).journey("read").errorRate).toBe(1);
  });

  it("overload only their own shard's primary if the last one fails", () => {
    const { analysis } = reportOf(database({ shards: 4, replicasPerShard: 1, readFrom: "replicas" }, 2400, 800));
    const { consequences } = whatIf(analysis, catalog, { load: 1 });
    const failure = consequences.find(({ loss }) => loss.target === "db/replicas" && loss.isLeast);
    expect(failure?.after.failedPerSecond).toBe(0);
    expectNear(failure?.moreLoaded.find(({ node }) => node === "db")?.utilizationAfter, 0.8);
  });
});

describe("advice for a sharded database", () => {
  const explicit: DesignText = {
    nodes: [client, ["router", "shard-router"], ...range(4).map((shard): NodeText => [`s${shard}`, "shard", machine])],
    edges: [
      ["client", "router"],
      ...range(4).map((shard): EdgeText => ["router", `s${shard}`, { weight: shard === 0 ? 3 : 1 }]),
    ],
    ratePerSecond: 2400,
  };

  it.each([
    ["settings", database({ shards: 8, hotShardShare: 0.4 }, 2700, 300)],
    ["instances", database({ instances: 8, instanceWeights: "20,1" }, 2700, 300, "shard")],
    ["separate shard components", explicit],
  ])("never adds instances to a hot shard given by %s", (_, text) => {
    const { risks } = reportOf(text).report;
    expect(risks.map(({ rule }) => rule)).toEqual(
      expect.arrayContaining(["structure.hot-shard", "structure.saturated"]),
    );
    const edits = risks.flatMap(({ fix }) => Object.entries(fix?.edit.nodeSettings ?? {}));
    expect(JSON.stringify(edits.filter(([id]) => id !== "router"))).not.toMatch(/"(instances|shards)"/);
    const plan = computeInstancePlan(designOf(text), catalog);
    expect(plan.ok && plan.value.changes).toEqual([]);
    expect(plan.ok && plan.value.stuck[0]?.reason).toContain("hot shard");
  });

  it.each([
    ["db", { shards: 2 }, "Run 2 read replicas per shard of db"],
    ["db/replicas", { replicasPerShard: 2, readFrom: "replicas" }, "Run 5 read replicas of db"],
  ])("brings an overloaded %s to the utilization target", (id, settings, title) => {
    const text = database(settings, 2350, 150);
    const risk = reportOf(text).report.risks.find(({ rule }) => rule === "structure.saturated");
    expect(risk).toMatchObject({ nodes: ["db"], fix: { title } });
    expect(named(reportAfter(text, risk?.fix?.edit ?? {}).nodes, id).offeredUtilization).toBeLessThanOrEqual(0.7);
  });

  it("doesn't suggest one shard if the data would not fit in its memory", () => {
    const rules = (memoryBytes: number) =>
      reportOf({
        ...database({ shards: 2, memoryBytes, storedBytes: 120e9, recordBytes: 1, diskBytes: 500e9 }, 100, 10),
        requirements: { hotDataShare: 1 },
      }).report.risks.map(({ rule }) => rule);
    expect(rules(256e9)).toContain("structure.premature-sharding");
    expect(rules(66e9)).not.toContain("structure.premature-sharding");
  });
});

it("gives the same results for settings as for the same topology drawn component by component", async () => {
  const topology = fc.record({
    shards: fc.integer({ min: 1, max: 6 }),
    replicasPerShard: fc.integer({ min: 0, max: 3 }),
    standbys: fc.integer({ min: 0, max: 1 }),
    hotShardShare: fc.constantFrom(null, 0.5, 0.7),
    readFrom: fc.constantFrom("primary", "replicas", "both"),
    replication: fc.constantFrom("asynchronous", "synchronous"),
    concurrency: fc.integer({ min: 1, max: 4 }),
    commonCauseShare: fc.constantFrom(0, 0.1),
    reads: fc.integer({ min: 50, max: 600 }),
    writes: fc.integer({ min: 10, max: 200 }),
  });
  await fc.assert(
    fc.property(topology, ({ reads, writes, concurrency, commonCauseShare, ...settings }) => {
      const { shards, replicasPerShard, hotShardShare, ...primarySettings } = settings;
      const size = { ...serves(concurrency, concurrency), commonCauseShare };
      // The router has no latency and never fails, like the routing inside a database.
      const router: NodeText = ["router", "shard-router", { ...serves(1e-6), mttrMinutes: 0, cpusPerInstance: 1 }];
      const common = { journeys: traffic(reads, writes), inferNetwork: true };
      const bySettings = reportOf({
        ...common,
        nodes: [client, router, ["db", "relational-database", { ...size, ...settings }]],
        edges: [
          ["client", "router"],
          ["router", "db"],
        ],
      });
      const weight = (shard: number) =>
        hotShardShare === null || shards === 1 ? 1 : shard === 0 ? hotShardShare : (1 - hotShardShare) / (shards - 1);
      const replicaIds = (shard: number) => range(replicasPerShard).map((replica) => `s${shard}r${replica}`);
      const explicit = reportOf({
        ...common,
        nodes: [
          client,
          router,
          ...range(shards).flatMap((shard): readonly NodeText[] => [
            [`s${shard}`, "shard", { ...size, ...primarySettings }],
            ...replicaIds(shard).map((id): NodeText => [id, "read-replica", size]),
          ]),
        ],
        edges: [
          ["client", "router"],
          ...range(shards).flatMap((shard): readonly EdgeText[] => [
            ["router", `s${shard}`, { weight: weight(shard) }],
            ...replicaIds(shard).map((id): EdgeText => [`s${shard}`, id]),
          ]),
        ],
      });

      expectNear(bySettings.report.maxLoad, explicit.report.maxLoad);
      expectNear(bySettings.report.cost.monthlyTotal, explicit.report.cost.monthlyTotal);
      for (const id of ["read", "write"]) {
        const [actual, expected] = [bySettings.journey(id), explicit.journey(id)];
        // Allow 5% for synchronous writes. They wait for their own shard's slowest replica, but a database drawn as one
        // node models the replicas of all shards as one resource.
        const isMixed = id === "write" && settings.replication === "synchronous";
        expectNear(actual.latencyMs.mean, expected.latencyMs.mean, isMixed ? 0.05 : 1e-4);
        expectNear(actual.latencyMs.p99, expected.latencyMs.p99, isMixed ? 0.05 : 0.005);
        // The results differ only if several shards fail together, so the relative error is on the order of the
        // unavailability.
        // With 20 drawn copies, the report gives bounds instead of one value.
        const exact = expected.downtimeMinutesPerYear;
        const [min, max] = expected.downtimeRangeMinutesPerYear ?? [exact, exact];
        expectNear(actual.downtimeMinutesPerYear, Math.min(max, Math.max(min, actual.downtimeMinutesPerYear)), 0.005);
      }
      const perShard = ({ report }: typeof explicit) =>
        (report.data.sharding[0]?.perShard ?? []).flatMap((shard) => range(shard.count).map(() => shard));
      const expectedShards = perShard(explicit);
      expect(perShard(bySettings)).toHaveLength(shards === 1 ? 0 : shards);
      for (const [index, actual] of perShard(bySettings).entries()) {
        const expected = expectedShards[index];
        expect(actual).toMatchObject({ replicas: expected?.replicas, failoverMs: expected?.failoverMs });
        expectNear(actual.utilization, expected?.utilization);
        expectNear(actual.monthlyCost, expected?.monthlyCost);
        expectNear(1 + (actual.replicaUtilization ?? -2), 1 + (expected?.replicaUtilization ?? -2));
        expectNear(1 + (actual.replicationLagMs ?? -2), 1 + (expected?.replicationLagMs ?? -2), 0.005);
      }
    }),
    { numRuns: bySize({ small: 40, full: 600 }) },
  );
});
