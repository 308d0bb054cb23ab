import { client, type DesignText, serves } from "../design-reports.ts";
import type { RuleCase } from "./test-rules.ts";

const neverFails = { mtbfHours: 1e9, mttrMinutes: 0 };

/**
 * Returns the rule test cases for a managed storage type.
 * @param plain settings that make a write take as long as a read
 */
export function storageRuleCases(kind: string, plain: object = {}): Readonly<Record<string, RuleCase>> {
  const storageDesign = (settings: object, overrides: Partial<DesignText> = {}): DesignText => ({
    nodes: [client, ["api", "service", neverFails], ["files", kind, { ...neverFails, ...settings }]],
    edges: [
      ["client", "api"],
      ["api", "files"],
    ],
    ratePerSecond: 100,
    operation: "write",
    ...overrides,
  });
  const available = (availabilityTarget: number): DesignText =>
    storageDesign({ mtbfHours: 999, mttrMinutes: 60 }, { requirements: { availabilityTarget } });
  // The data grows by 1 GB per day for 365 days.
  const growing = (oldData: string): DesignText =>
    storageDesign(
      { oldData, storedBytes: 1e11 },
      {
        requirements: { recordsPerDay: 1e6, recordBytes: 1000, planningYears: 1 },
        prices: { own: { [kind]: 2, "machine-cpu": 0, "machine-memory": 0 } },
      },
    );
  const replicated = (consistency: string): DesignText => ({
    nodes: [
      client,
      ["files", kind, { ...serves(1, 4), ...plain, replication: "asynchronous" }],
      ["copy", kind, { ...serves(10), ...plain }],
    ],
    edges: [
      ["client", "files", { calls: { write: 1 } }],
      ["client", "copy", { calls: { read: 1 } }],
      ["files", "copy", { mode: "replication" }],
    ],
    journeys: [
      { id: "write", source: "client", operation: "write", ratePerSecond: 10 },
      { id: "read", source: "client", ratePerSecond: 20, consistency },
    ],
  });
  return {
    "storage.region-outage": {
      fires: available(0.9999),
      evidence: { availabilityReached: 0.999, availabilityTarget: 0.9999 },
      silent: available(0.99),
    },
    "storage.throttling": {
      // 100 reads/s exceed the limit of 80/s.
      fires: storageDesign(serves(12.5), { operation: "read" }),
      evidence: { askedPerSecond: 100, limitPerSecond: 80, shareRefused: 0.2 },
      silent: storageDesign(serves(9), { operation: "read" }),
    },
    "storage.eventual-consistency": {
      // Reads and replicated writes use 30/s of the replica's 100/s, so lag is exponential with a mean of 1/70 s.
      fires: replicated("read-your-writes"),
      evidence: { staleProbability: Math.exp(-0.7), staleReadsPerSecond: 10 * Math.exp(-0.7) },
      silent: replicated("eventual"),
    },
    "storage.cost-explosion": {
      fires: growing("kept"),
      evidence: { monthlyCostNow: 200, monthlyCostThen: 930 },
      silent: growing("moved-or-deleted"),
    },
    "storage.accidental-deletion": {
      fires: storageDesign({ deletedData: "gone", storedBytes: 5e12 }),
      evidence: { bytesAtRisk: 5e12, writesPerDay: 8_640_000 },
      silent: storageDesign({ deletedData: "gone", backupEveryHours: 24 }),
    },
  };
}

/** Transferring an 850 MB object takes 10 s. */
export function largeObjectRuleCase(kind: string): RuleCase {
  const withTimeout = (timeoutMs: number): DesignText => ({
    nodes: [client, ["api", "service"], ["files", kind, { transfers: "whole" }]],
    edges: [
      ["client", "api"],
      ["api", "files", { payloadBytes: 850e6, timeoutMs }],
    ],
  });
  return {
    fires: withTimeout(9000),
    evidence: { objectBytes: 850e6, transferMs: 10_000, timeoutMs: 9000 },
    silent: withTimeout(11_000),
  };
}
