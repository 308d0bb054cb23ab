import { client, type DesignText, serves } from "../design-reports.ts";
import type { RuleCase } from "./test-rules.ts";

const neverFails = { mtbfHours: 1e9, mttrMinutes: 0 };

/**
 * Returns the rule test cases for a database type that has a primary.
 * @param plain settings that remove any read work multiplier and record size overhead
 */
export function databaseRuleCases(kind: string, plain: object = {}): Readonly<Record<string, RuleCase>> {
  const databaseDesign = (
    settings: object,
    ratePerSecond: number,
    operation: "read" | "write",
    requirements = {},
  ): DesignText => ({
    nodes: [client, ["db", kind, serves(1, 4, { mtbfHours: 4380, mttrMinutes: 60, ...plain, ...settings })]],
    edges: [["client", "db"]],
    operation,
    ratePerSecond,
    requirements,
  });
  const writeDesign = (settings: object, requirements?: object) => databaseDesign(settings, 100, "write", requirements);
  const replicated = (consistency: string): DesignText => ({
    nodes: [client, ["db", kind, serves(1, 4)], ["copy", "read-replica", serves(10, 1, neverFails)]],
    edges: [
      ["client", "db", { calls: { write: 1 } }],
      ["client", "copy", { calls: { read: 1 } }],
      ["db", "copy", { mode: "replication" }],
    ],
    journeys: [
      { id: "write", source: "client", operation: "write", ratePerSecond: 10 },
      { id: "read", source: "client", ratePerSecond: 20, consistency },
    ],
  });
  const pooled = (ratePerSecond: number): DesignText => ({
    nodes: [
      client,
      ["api", "service", serves(0.1, 20, neverFails)],
      ["db", kind, serves(10, 100, { ...neverFails, ...plain })],
    ],
    edges: [
      ["client", "api"],
      ["api", "db", { connectionPool: 10 }],
    ],
    ratePerSecond,
  });
  return {
    "database.primary-down": {
      // Without a standby, all 100 writes/s fail during the one-hour outage.
      fires: writeDesign({}),
      evidence: { writesPerSecond: 100, outageMs: 3_600_000, failedWrites: 360_000, copies: 1 },
      silent: writeDesign({ standbys: 1 }),
    },
    "database.replica-lag": {
      // Reads and replicated writes use 30/s of the replica's 100/s, so lag is exponential with a mean of 1/70 s.
      fires: replicated("read-your-writes"),
      evidence: { staleProbability: Math.exp(-0.7), staleReadsPerSecond: 10 * Math.exp(-0.7) },
      silent: replicated("eventual"),
    },
    "database.disk-full": {
      fires: writeDesign({ diskBytes: 100e9 }, { recordsPerDay: 1e6, recordBytes: 1000 }),
      evidence: { bytesPerDay: 1e9, daysTo80Percent: 80, daysToFull: 100 },
      silent: writeDesign({ diskBytes: 500e9 }, { recordsPerDay: 1e6, recordBytes: 1000 }),
    },
    "database.pool-exhausted": {
      // By Little's law, 850 req/s × 10 ms = 8.5 connections.
      fires: pooled(850),
      evidence: { connectionsInUse: 8.5, poolSize: 10 },
      silent: pooled(790),
    },
    "database.split-brain": {
      fires: writeDesign({ standbys: 1, fencing: "none" }),
      evidence: { copies: 2, writesPerSecond: 100, failuresTolerated: 1 },
      silent: writeDesign({ standbys: 1, fencing: "fenced" }),
    },
    "database.slow-query": {
      fires: databaseDesign({}, 2040, "read"),
      evidence: { utilization: 0.51, factorTolerated: 1 / 0.51 },
      silent: databaseDesign({}, 1960, "read"),
    },
    "database.corruption": {
      // One day of 100 writes/s is at risk.
      fires: writeDesign({ backupEveryHours: 24 }, { recoveryPointObjectiveMs: 3_600_000 }),
      evidence: { dataAtRiskMs: 86_400_000, writesAtRisk: 8_640_000, recoveryPointObjectiveMs: 3_600_000 },
      silent: writeDesign({ backupEveryHours: 1 }, { recoveryPointObjectiveMs: 3_600_000 }),
    },
  };
}
