import { describe, expect, it } from "vitest";
import type { StoreReport } from "#src/core/results/data-store-report.ts";
import { client, type DesignText, reportOf, serves } from "./design-reports.ts";

function storeOf(text: DesignText, id = "db"): StoreReport {
  const store = reportOf(text).report.data.stores.find(({ node }) => node === id);
  if (store === undefined) throw new Error(`No data store report for ${id}`);
  return store;
}

function writeDesign(kind: string, settings: object, extra: Partial<DesignText> = {}): DesignText {
  return {
    nodes: [client, ["db", kind, settings], ...(extra.nodes ?? [])],
    edges: [["client", "db"], ...(extra.edges ?? [])],
    operation: "write",
    ratePerSecond: 50,
    ...(extra.requirements && { requirements: extra.requirements }),
  };
}

describe("a data store with quorums", () => {
  it.each([
    // Columns: replicas, write quorum, read quorum, partition behavior, failures tolerated by writes and by reads, and
    // split-brain risk.
    [3, 2, 2, "consistent", 1, 1, null],
    [3, 1, 1, "available", 2, 2, "weak-writes"],
    [3, 3, 1, "consistent", 0, 2, null],
    [3, 1, 3, "available", 2, 0, "weak-writes"],
    [3, 2, 1, "available", 1, 2, null],
    [4, 2, 3, "available", 2, 1, "weak-writes"],
    [4, 3, 2, "consistent", 1, 2, "even-members"],
    [5, 3, 3, "consistent", 2, 2, null],
  ] as const)(
    "with N = %i, W = %i, and R = %i is %s under a partition",
    (replicas, writeQuorum, readQuorum, partitionBehavior, writes, reads, splitBrain) => {
      const store = storeOf(writeDesign("key-value-store", { replicas, writeQuorum, readQuorum }));
      expect(store).toMatchObject({
        copies: replicas,
        underPartition: partitionBehavior,
        tolerates: { writes, reads },
        splitBrain,
      });
    },
  );

  it.each([
    [3, 1, null],
    [4, 1, "even-members"],
    [5, 2, null],
  ] as const)("with %i consensus members tolerates %i failures", (members, failures, splitBrain) => {
    const store = storeOf(writeDesign("consensus-store", { members }));
    expect(store).toMatchObject({ tolerates: { writes: failures, reads: failures }, splitBrain, allLost: null });
    expect(store.oneLost).toMatchObject({ remedy: "failover", downMs: 1500, lossMs: 0 });
  });
});

describe("primary failure", () => {
  it("recovers by restart with no data loss if there's no replica", () => {
    const { oneLost, partitionReason } = storeOf(writeDesign("relational-database", { mttrMinutes: 45 }));
    expect(partitionReason).toBe("one-copy");
    expect(oneLost).toMatchObject({ remedy: "restart", downMs: 2_700_000, lossMs: 0, lostWrites: 0 });
  });

  it("fails over after detection and promotion, with no data loss if the standby is synchronous", () => {
    const settings = { standbys: 1, failureDetectionMs: 10_000, promotionMs: 20_000 };
    const { oneLost, underPartition } = storeOf(
      writeDesign("relational-database", { ...settings, replication: "synchronous" }),
    );
    expect(oneLost).toMatchObject({ remedy: "failover", downMs: 30_000, lossMs: 0, lostWrites: 0 });
    expect(underPartition).toBe("consistent");
  });

  it("loses the write rate times the p99 lag, ln 100 / (μ − λ), with an async M/M/1 replica", () => {
    const replicated = writeDesign("relational-database", serves(2, 4), {
      nodes: [["copy", "read-replica", serves(4)]],
      edges: [["db", "copy"]],
    });
    const { oneLost, underPartition, partitionReason } = storeOf(replicated);
    const lossMs = (1000 * Math.log(100)) / (250 - 50);
    expect((oneLost.lossMs ?? 0) / lossMs).toBeCloseTo(1, 6);
    expect((oneLost.lostWrites ?? 0) / ((50 * lossMs) / 1000)).toBeCloseTo(1, 6);
    expect([underPartition, partitionReason]).toEqual(["available", "copies-behind"]);
  });

  it("has unbounded data loss if the replica is overloaded", () => {
    const overloaded = writeDesign("relational-database", serves(2, 4), {
      nodes: [["copy", "read-replica", serves(40)]],
      edges: [["db", "copy"]],
    });
    expect(storeOf(overloaded).oneLost).toMatchObject({ lossMs: null, lostWrites: null, meetsLoss: null });
  });

  it("is checked against the RTO and RPO", () => {
    const { oneLost, allLost } = storeOf(
      writeDesign(
        "relational-database",
        { standbys: 1, replication: "synchronous", backupEveryHours: 24, archiveEveryMinutes: 5 },
        { requirements: { recoveryTimeObjectiveMs: 120_000, recoveryPointObjectiveMs: 60_000 } },
      ),
    );
    expect(oneLost).toMatchObject({ downMs: 60_000, meetsTime: true, meetsLoss: true });
    expect(allLost).toEqual({ downMs: 3_600_000, lossMs: 300_000, meetsTime: false, meetsLoss: false });
  });
});

describe("split brain", () => {
  const galera = { instances: 3, multiPrimary: true };

  it("is possible with multiple primaries and no fencing", () => {
    expect(storeOf(writeDesign("relational-database", galera))).toMatchObject({
      underPartition: "available",
      splitBrain: "several-primaries",
      tolerates: { writes: 2, reads: 2 },
    });
    expect(storeOf(writeDesign("relational-database", { ...galera, fencing: "fenced" }))).toMatchObject({
      underPartition: "consistent",
      splitBrain: null,
    });
  });

  it("is possible after a failover only if fencing is explicitly disabled", () => {
    const splitBrain = (settings: object) => storeOf(writeDesign("relational-database", settings)).splitBrain;
    expect(splitBrain({ standbys: 1, fencing: "none" })).toBe("unfenced-failover");
    expect(splitBrain({ standbys: 1 })).toBeNull();
    expect(splitBrain({ fencing: "none" })).toBeNull();
  });
});

describe("read consistency", () => {
  const reading = (consistency: string, replica: object = {}, networkMs = 0): DesignText => ({
    nodes: [
      client,
      ["api", "service"],
      ["db", "relational-database"],
      ["copy", "read-replica", { ...serves(4), ...replica }],
    ],
    edges: [
      ["client", "api"],
      ["api", "db", { condition: "write" }],
      ["api", "copy", { condition: "read" }],
      ["db", "copy", { networkMs }],
    ],
    journeys: [
      { id: "get", source: "client", ratePerSecond: 50, consistency },
      { id: "put", source: "client", ratePerSecond: 50, operation: "write" },
    ],
  });
  const journeyReport = (text: DesignText) => {
    const [journey] = reportOf(text).report.data.journeys;
    if (journey === undefined) throw new Error("Expected a journey report");
    return journey;
  };

  it("is eventual with a lagging replica, which satisfies only journeys that require eventual consistency", () => {
    for (const [consistency, isSatisfied] of [
      ["eventual", true],
      ["read-your-writes", false],
      ["strong", false],
    ] as const) {
      expect(journeyReport(reading(consistency))).toMatchObject({ offered: "eventual", keepsConsistency: isSatisfied });
    }
  });

  it("is read-your-writes but not strong if a session sees its own writes", () => {
    const own = { ownWritesVisible: true };
    expect(journeyReport(reading("read-your-writes", own))).toMatchObject({
      offered: "read-your-writes",
      keepsConsistency: true,
    });
    expect(journeyReport(reading("strong", own)).keepsConsistency).toBe(false);
  });

  it("has a stale-read probability of e^−(μ − λ)t at time t after a write, for an M/M/1 replica", () => {
    const [source] = journeyReport(reading("eventual")).sources;
    expect((source?.staleReadsPerSecond ?? 0) / (50 * Math.exp(-(250 - 100) * 0.01))).toBeCloseTo(1, 6);
  });

  it("has more stale reads as the network latency to the replica grows", () => {
    const stale = [0, 2, 8, 16, 40].map(
      (networkMs) => journeyReport(reading("eventual", {}, networkMs)).sources[0]?.staleReadsPerSecond ?? -1,
    );
    expect(stale).toEqual([...stale].sort((first, second) => first - second));
    expect(stale.at(-1)).toBeCloseTo(50, 9);
  });
});
