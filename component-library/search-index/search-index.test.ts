import { expect, test } from "vitest";
import { serviceTimeMs } from "#src/core/component-api/serving-settings.ts";
import { client, type DesignText, serves } from "#tests/models/design-reports.ts";
import { expectRuleCase, testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import search from "./definition.ts";

test("serves queries and replicates documents", () => {
  expect(recordVisit(search, {})).toBe("serve(calls in order)");
  expect(recordVisit(search, {}, { operation: "write" })).toBe("serve(calls in order then replicate)");
});

test("fans out a query to the nodes that have its shards, and sends a document to one node", () => {
  expect(recordVisit(search, { instances: 5, shardsAsked: 3 })).toBe("serve(calls in order) in 3 subrequests");
  expect(recordVisit(search, { instances: 2, shardsAsked: 3 })).toBe("serve(calls in order) in 2 subrequests");
  expect(recordVisit(search, { instances: 5, shardsAsked: 3 }, { operation: "write" })).toBe(
    "serve(calls in order then replicate)",
  );
});

test("has a 20 ms service time with 8 slots at 400 queries/s, and 3 nodes serve 1,200 queries/s", () => {
  const serving = search.serving({ instances: 3 });
  expect(serving === null ? 0 : serviceTimeMs(serving)).toBe(20);
  expect((serving?.instances ?? 0) * (serving?.capacityPerSecond ?? 0)).toBe(1200);
});

const neverFails = { mtbfHours: 1e9, mttrMinutes: 0 };

const searchDesign = (settings: object, ratePerSecond = 50, operation: "read" | "write" = "read"): DesignText => ({
  nodes: [client, ["search", "search-index", serves(10, 1, { ...neverFails, ...settings })]],
  edges: [["client", "search"]],
  ratePerSecond,
  operation,
});

const indexingDesign = (settings: object): DesignText => searchDesign(settings, 50, "write");

/** At 50% utilization, the worker and the index each take 20 ms, including queueing delay. */
const freshnessDesign = (freshnessTargetMs: number): DesignText => ({
  nodes: [
    client,
    ["queue", "queue"],
    ["worker", "worker", serves(10, 1, neverFails)],
    ["search", "search-index", serves(10, 1, { ...neverFails, freshnessTargetMs })],
  ],
  edges: [
    ["client", "queue"],
    ["queue", "worker"],
    ["worker", "search"],
  ],
  ratePerSecond: 50,
  operation: "write",
});

/** The index grows by 1 GB/day, and all of its data is hot. */
const growthDesign = (memoryBytes: number): DesignText => ({
  ...indexingDesign({ memoryBytes }),
  requirements: { recordsPerDay: 1e6, recordBytes: 1000, planningYears: 1, hotDataShare: 1 },
});

testRules("search-index", {
  "search.index-lag": {
    fires: freshnessDesign(1000),
    evidence: { lagMs: 1040, freshnessTargetMs: 1000 },
    silent: freshnessDesign(1050),
  },
  "search.query-of-death": {
    // At 50% utilization, 0.1% of queries at 1,001× the cost saturate the index: 0.5 · (0.999 + 0.001 · 1,001) = 1.
    fires: searchDesign({ queryTimeoutMs: 11_000 }),
    evidence: { costFactor: 1001, queryMsThatFills: 10_010 },
    silent: searchDesign({ queryTimeoutMs: 10_000 }),
  },
  "search.shard-imbalance": {
    // Two fifths of 150 req/s go to a node with a capacity of 100 req/s.
    fires: searchDesign({ instances: 4, instanceWeights: "2, 1, 1, 1" }, 150),
    evidence: { busiestOverMean: 1.6, busiestUtilization: 0.6, meanUtilization: 0.375 },
    silent: searchDesign({ instances: 4, instanceWeights: "1.2, 1, 1, 1" }, 150),
  },
  "search.split-brain": {
    fires: searchDesign({ leaders: 2 }),
    evidence: { leaders: 2, majority: 2, failuresTolerated: 0 },
    silent: searchDesign({ leaders: 3, fencing: "fenced" }),
  },
  "search.memory-pressure": {
    fires: growthDesign(100e9),
    evidence: { daysToFull: 100, memoryBytes: 100e9 },
    silent: growthDesign(400e9),
  },
  "search.mapping-explosion": {
    fires: indexingDesign({ newFields: "indexed" }),
    evidence: { documentsPerSecond: 50, documentsPerDay: 4_320_000 },
    silent: indexingDesign({ newFields: "limited" }),
  },
});

test("search.split-brain fires if leader election doesn't require a majority", () =>
  expectRuleCase("search.split-brain", {
    fires: indexingDesign({ leaders: 5, fencing: "none" }),
    evidence: { leaders: 5, writesPerSecond: 50 },
    silent: indexingDesign({ leaders: 5, fencing: "fenced" }),
  }));
