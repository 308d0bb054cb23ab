import { describe, expect, it } from "vitest";
import { exponentialDistribution } from "#src/core/engine/latency/basic-distributions.ts";
import { missProbability, quorumsOverlap } from "#src/core/engine/replication/quorum-overlap.ts";
import { staleProbabilities } from "#src/core/engine/replication/quorum-staleness.ts";
import {
  bandwidthBitsPerSecond,
  bytesPerDay,
  ratePerSecond,
  retainedBytes,
} from "#src/core/engine/sizing/traffic-rates.ts";
import type { ReplicaReport } from "#src/core/results/data-report.ts";
import { client, type DesignText, reportOf, serves, type TestReport } from "./design-reports.ts";
import { simulateStaleness } from "./quorum-simulation.ts";

describe("replication lag", () => {
  /** Writes go to the primary, and reads go to a replica with a capacity of 100 req/s. */
  const replicatedDesign = (
    writes: number,
    reads: number,
    { primary = {}, networkMs = 0 }: { primary?: object; networkMs?: number } = {},
  ): DesignText => ({
    nodes: [
      client,
      ["p", "relational-database", { ...serves(1), ...primary }],
      ["r", "read-replica", serves(10)],
      ["rr", "read-replica", serves(5)],
    ],
    edges: [
      ["client", "p", { condition: "write" }],
      ["client", "r", { condition: "read" }],
      ["p", "r", { networkMs }],
      ["r", "rr"],
    ],
    journeys: [
      { id: "w", source: "client", operation: "write", ratePerSecond: writes },
      { id: "q", source: "client", operation: "read", ratePerSecond: reads, consistency: "read-your-writes" },
    ],
  });
  const replicaReport = ({ report }: TestReport, node: string): ReplicaReport => {
    const found = report.data.replicas.find((candidate) => candidate.node === node);
    if (found === undefined) throw new Error(`No replica report for ${node}`);
    return found;
  };

  it("is half the round trip plus the M/M/1 sojourn time with reads and writes", () => {
    const answers = reportOf(replicatedDesign(20, 40, { networkMs: 6 }));
    // Mean time at the replica is 1 / (capacity − load) = 1 / (100 − 60) s.
    const { lagMs, staleAfter, appliesPerSecond } = replicaReport(answers, "r");
    expect(appliesPerSecond).toBeCloseTo(20, 9);
    expect(lagMs.mean).toBeCloseTo(3 + 25, 9);
    expect(lagMs.p99).toBeCloseTo(3 + 25 * Math.log(100), 4);
    for (const { afterMs, probability } of staleAfter) {
      expect(probability).toBeCloseTo(afterMs <= 3 ? 1 : Math.exp(-(afterMs - 3) / 25), 9);
    }
  });

  it("accumulates across cascading replicas", () => {
    const answers = reportOf(replicatedDesign(20, 40));
    // The second replica only applies writes, so it adds 1 / (capacity − load) = 1 / (200 − 20) s.
    expect(replicaReport(answers, "rr").lagMs.mean).toBeCloseTo(25 + 1000 / 180, 9);
  });

  it("is unbounded at an overloaded replica and at its downstream replicas", () => {
    const answers = reportOf(replicatedDesign(60, 60));
    for (const node of ["r", "rr"]) {
      expect(replicaReport(answers, node)).toMatchObject({ fallsBehind: true, lagMs: { mean: null, p99: null } });
      expect(replicaReport(answers, node).staleAfter.every(({ probability }) => probability === 1)).toBe(true);
    }
  });

  it("is zero with sync replication, which makes writes slower", () => {
    const withSync = reportOf(replicatedDesign(20, 40, { primary: { replication: "synchronous" } }));
    const withAsync = reportOf(replicatedDesign(20, 40));
    expect(replicaReport(withSync, "r")).toMatchObject({
      mode: "synchronous",
      lagMs: { mean: 0, p999: 0 },
      fallsBehind: false,
    });
    expect(withSync.journey("w").latencyMs.mean).toBeGreaterThan((withAsync.journey("w").latencyMs.mean ?? 0) + 24);
    expect(withSync.report.data.journeys).toMatchObject([{ id: "q", sources: [], keepsConsistency: true }]);
    expect(withAsync.report.data.journeys).toMatchObject([
      { id: "q", sources: [{ node: "r", through: "replica", share: 1 }], keepsConsistency: false },
    ]);
  });
});

describe("quorums", () => {
  it("overlap when W + R > N", () => {
    expect(quorumsOverlap({ replicas: 5, writeQuorum: 3, readQuorum: 3 })).toBe(true);
    expect(quorumsOverlap({ replicas: 3, writeQuorum: 2, readQuorum: 2 })).toBe(true);
    expect(quorumsOverlap({ replicas: 3, writeQuorum: 1, readQuorum: 2 })).toBe(false);
  });

  it("miss the latest write with probability C(N − W, R) / C(N, R)", () => {
    expect(missProbability({ replicas: 3, writeQuorum: 1, readQuorum: 1 })).toBeCloseTo(2 / 3, 12);
    expect(missProbability({ replicas: 3, writeQuorum: 1, readQuorum: 2 })).toBeCloseTo(1 / 3, 12);
    expect(missProbability({ replicas: 5, writeQuorum: 2, readQuorum: 2 })).toBeCloseTo(3 / 10, 12);
    expect(missProbability({ replicas: 5, writeQuorum: 3, readQuorum: 3 })).toBe(0);
  });

  // Bailis et al. 2012, section 5.3: three replicas and quorums of one. All delays except writes are exponential with a
  // 1 ms mean.
  it.each([
    [4, 0, 0.94, 0.005],
    [4, 1, 0.999, 0.0005],
    [2, 0, 0.867, 0.002],
    [1, 0, 0.751, 0.002],
    [0.5, 0, 0.625, 0.002],
    [0.2, 0, 0.487, 0.002],
    [0.1, 0, 0.41, 0.012],
    [0.1, 65, 0.999, 0.0005],
  ])(
    "with a write delay rate of %d/ms are consistent after %d ms with probability %d",
    (rate, afterMs, published, tolerance) => {
      const one = exponentialDistribution(1);
      const quorum = { replicas: 3, writeQuorum: 1, readQuorum: 1 };
      const messages = { write: exponentialDistribution(1 / rate), ack: one, read: one, response: one };
      const [stale = 1] = staleProbabilities(quorum, messages, [afterMs]);
      expect(Math.abs(1 - stale - published)).toBeLessThan(tolerance);
      const simulated = simulateStaleness(quorum, 1 / rate, 1, afterMs, 40_000, 7);
      expect(Math.abs(stale - simulated)).toBeLessThan(4 * Math.sqrt((simulated * (1 - simulated)) / 40_000) + 5e-4);
    },
  );

  const store = (kind: string, settings: object, ratePerSecond = 50): DesignText => ({
    nodes: [client, ["s", kind, settings]],
    edges: [["client", "s"]],
    ratePerSecond,
  });

  it("are reported from a data store's settings, with its queueing delay added to message delays", () => {
    const quiet = reportOf(store("key-value-store", serves(10, 1, { replicas: 3 }), 1)).report.data.quorums[0];
    const busy = reportOf(store("key-value-store", serves(10, 1, { replicas: 3 }), 80)).report.data.quorums[0];
    expect(quiet).toMatchObject({ replicas: 3, writeQuorum: 1, readQuorum: 1, overlaps: false });
    expect(quiet?.missProbability).toBeCloseTo(2 / 3, 12);
    const at = (report: typeof quiet, ms: number): number =>
      report?.staleAfter?.find(({ afterMs }) => afterMs === ms)?.probability ?? Number.NaN;
    expect(at(busy, 10)).toBeGreaterThan(2 * at(quiet, 10));
    expect([0, 1, 10, 100, 1000].map((ms) => at(busy, ms))).toEqual(
      [0, 1, 10, 100, 1000].map((ms) => at(busy, ms)).sort((a, b) => b - a),
    );
    const overloaded = reportOf(store("key-value-store", serves(10, 1, { replicas: 3 }), 120)).report.data.quorums[0];
    expect(overloaded?.staleAfter).toBeNull();
  });

  it("are never stale if they overlap, as in every consensus store", () => {
    const overlapping = reportOf(store("key-value-store", { replicas: 3, writeQuorum: 2, readQuorum: 2 })).report.data;
    expect(overlapping.quorums[0]).toMatchObject({ overlaps: true, missProbability: 0 });
    expect(overlapping.journeys[0]?.sources).toEqual([]);
    const consensus = reportOf(store("consensus-store", { members: 5 })).report.data.quorums[0];
    expect(consensus).toMatchObject({ replicas: 5, writeQuorum: 3, readQuorum: 3, overlaps: true });
    expect(reportOf(store("key-value-store", {})).report.data.quorums).toEqual([]);
    expect(() => reportOf(store("key-value-store", { replicas: 3, readQuorum: 4 }))).toThrow(/readQuorum/);
  });
});

describe("volume", () => {
  it("matches the worked examples", () => {
    expect(ratePerSecond(1_000_000 * 5)).toBeCloseTo(57.87, 2);
    expect(bytesPerDay(100_000_000, 500)).toBe(50e9);
    expect(retainedBytes(50e9, 5 * 365, 3)).toBe(273.75e12);
    expect(bandwidthBitsPerSecond(100, 10_000)).toBe(8e6);
  });

  it("is derived from the design's requirements", () => {
    const text: DesignText = { nodes: [client, ["a", "service"]], edges: [["client", "a"]] };
    const requirements = { recordsPerDay: 100_000_000, recordBytes: 500, retentionDays: 1825, replicationFactor: 3 };
    expect(reportOf({ ...text, requirements }).report.data.volume).toMatchObject({
      bytesPerDay: 50e9,
      bytesKept: 273.75e12,
      ingestBitsPerSecond: expect.closeTo((50e9 * 8) / 86_400, 3),
    });
    const noRetention = { recordsPerDay: 10, recordBytes: 100 };
    expect(reportOf({ ...text, requirements: noRetention }).report.data.volume).toMatchObject({
      bytesKept: null,
      copies: 1,
      bytesAfterYear: 365_000,
    });
    expect(reportOf(text).report.data.volume).toBeNull();
  });
});
