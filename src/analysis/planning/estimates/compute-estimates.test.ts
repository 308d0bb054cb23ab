import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import type { Design, Requirements } from "#src/core/design/document.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { computeEstimates } from "./compute-estimates.ts";
import { summarizeDesignCapacity } from "./design-capacity.ts";
import type { EstimateRow } from "./estimate-row.ts";

/** 100 million new 500 B links per day, with 10 clicks each, stored for 5 years on 3 replicas. */
const shortener: Requirements = {
  dailyActiveUsers: 100e6,
  requestsPerUserPerDay: 11,
  peakFactor: 3,
  readsPerWrite: 10,
  recordsPerDay: 100e6,
  recordBytes: 500,
  retentionDays: 5 * 365,
  replicationFactor: 3,
  availabilityTarget: 0.9999,
  growthPerYear: 0.5,
  planningYears: 2,
  serverCapacityPerSecond: 5000,
  serviceTimeMs: 2,
  responseBytes: 500,
  monthlyBudget: 20_000,
  shardBytes: 1e12,
  storeCores: 4,
  storeDisks: 2,
  storeMemoryBytes: 1e9,
  indexes: 5,
  copyReadsPerSecond: 1000,
  recoveryTimeObjectiveMs: 60_000,
  recoveryPointObjectiveMs: 1000,
};

function rowsOf(requirements: Requirements, design: Design | null = null): ReadonlyMap<string, EstimateRow> {
  let capacity = null;
  if (design !== null) {
    const analysis = prepareAnalysis(design, catalog);
    if (!analysis.ok) throw new Error("The design can't be analyzed");
    capacity = summarizeDesignCapacity(design, catalog, reportAt(analysis.value, 1));
  }
  return new Map(
    computeEstimates(requirements, capacity).flatMap(({ rows }) => rows.map((row) => [row.id, row] as const)),
  );
}

/** Computed independently from the requirements above. */
const expected: Readonly<Record<string, number>> = {
  "average-rate": 12_731.48,
  "peak-rate": 38_194.44,
  "peak-reads": 34_722.22,
  "peak-writes": 3472.22,
  "grown-peak": 85_937.5,
  "outgoing-bandwidth": 152_777_777.8,
  "bytes-a-day": 50e9,
  "incoming-bandwidth": 4_629_629.63,
  "bytes-kept": 273.75e12,
  "shards-by-volume": 92,
  "shards-by-writes": 4,
  "lost-copies": 1,
  "servers-by-capacity": 11,
  "in-service": 76.38889,
  workers: 110,
  "cache-memory": 120e9,
  "code-length": 7,
  "random-id-bits": 94,
  // (182.5e9)² / 2⁶⁵ = 903 expected collisions, so the probability is about 1.
  "random-word": 1,
  "snowflake-machines": 1,
  "allowed-downtime": 52.596,
  "back-within": 60_000,
  "writes-lost": 3472.22,
  // 33,458.33 million requests at $0.75/million, plus 16,729.17 GB: 10,000 at $0.081 and the rest at $0.075.
  "delivery-cost": 26_408.44,
  "pool-size": 10,
  "most-connections": 80,
  "write-slowdown": 2,
  "copies-read": 3000,
  // A Bloom filter needs 9.585058 bits for each of 182.5e9 records.
  "bloom-filter": 218_659_143_000,
  "moved-keys": 1 / 93,
  // The spread of load on the hash ring is √(91 / 13,801).
  "ring-spread": 0.0812018,
  "sliding-half": 19_097.22,
  "window-edge": 76_388.89,
  "bucket-second": 42_014.44,
  timeout: 6,
  partitions: 110,
  // The failure detector suspects a node after 8 × ln 10 s of silence.
  silence: 18_420.68,
  budget: 20_000,
};

test("the estimates for a URL shortener match independently computed values", () => {
  const rows = rowsOf(shortener);
  for (const [id, value] of Object.entries(expected)) expect((rows.get(id)?.value ?? 0) / value, id).toBeCloseTo(1, 5);
  // Expected fraction of reads that go to hot data, from the Euler–Maclaurin approximation of the Zipf sum: (5 ·
  // 0.2^0.2 · n^0.2 + ζ(0.8)) / (5 · n^0.2 + ζ(0.8)), with n = 182.5e9 records and ζ(0.8) = −4.4375.
  const total = 5 * 182.5e9 ** 0.2;
  const hot = (total * 0.2 ** 0.2 - 4.4375) / (total - 4.4375);
  expect(rows.get("hot-reads")?.value).toBeCloseTo(hot, 4);
  expect(rows.get("access-time")?.value).toBeCloseTo(hot * 1 + (1 - hot) * 10, 3);
  expect((rows.get("store-reads")?.value ?? 0) / ((1 - hot) * 34_722.22)).toBeCloseTo(1, 3);
  expect(rows.size).toBe(Object.keys(expected).length + 3);
  for (const row of rows.values()) {
    expect(row.drawn, row.id).toBeNull();
    expect(row.inputs.length, row.id).toBeGreaterThan(0);
    for (const text of [row.title, row.text, row.formula, row.substituted, row.source]) expect(text).not.toBe("");
  }
});

test("returns no rows without requirements, and says which inputs each group needs", () => {
  for (const group of computeEstimates({}, null)) {
    expect(group.rows, group.title).toEqual([]);
    expect(group.missing, group.title).not.toBeNull();
  }
});

test("uses defaults for missing inputs and marks them", () => {
  const rows = rowsOf({ dailyActiveUsers: 1_000_000, requestsPerUserPerDay: 5, recordsPerDay: 1000, recordBytes: 100 });
  const defaultedInputs = (id: string) =>
    rows
      .get(id)
      ?.inputs.filter(({ isUsual }) => isUsual)
      .map(({ meaning }) => meaning);
  expect(defaultedInputs("average-rate")).toEqual([]);
  expect(rows.get("peak-rate")?.value).toBeCloseTo(173.61, 2);
  expect(defaultedInputs("peak-rate")).toEqual(["peak-to-average ratio"]);
  expect(defaultedInputs("bytes-kept")).toEqual(["retention", "replication factor"]);
  expect(rows.get("bytes-kept")?.value).toBe(36_500_000);
});

function designOf(instances: number, ratePerSecond: number, memoryBytes: number): Design {
  const file = {
    format: "plimsoll",
    version: 1,
    requirements: shortener,
    journeys: [
      { id: "read", source: "people", operation: "read", ratePerSecond },
      { id: "write", source: "people", operation: "write", ratePerSecond: ratePerSecond / 10 },
    ],
    nodes: [
      { id: "people", kind: "client" },
      { id: "api", kind: "service", settings: { instances, capacityPerSecond: 5000, concurrency: 10, latencyMs: 2 } },
      { id: "hot", kind: "cache", settings: { memoryBytes, instances: 2, hitRatio: 0.8 } },
      { id: "links", kind: "relational-database", settings: { instances: 4, concurrency: 8, workload: "typical" } },
    ],
    edges: [
      { id: "e1", source: "people", target: "api" },
      { id: "e2", source: "api", target: "hot" },
      { id: "e3", source: "api", target: "links", settings: { connectionPool: 20 } },
    ],
  };
  const read = readDesignValue(file, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

test("compares the design's capacity with every applicable estimate", () => {
  const enough = rowsOf(shortener, designOf(20, 34_723, 160e9));
  const states = (rows: ReadonlyMap<string, EstimateRow>) =>
    Object.fromEntries([...rows].flatMap(([id, { drawn }]) => (drawn === null ? [] : [[id, drawn.state]])));
  expect(states(enough)).toMatchObject({
    "peak-rate": "enough",
    "peak-reads": "enough",
    "peak-writes": "enough",
    "grown-peak": "short",
    "shards-by-volume": "short",
    "shards-by-writes": "enough",
    "servers-by-capacity": "enough",
    "cache-memory": "enough",
    "hot-reads": "unknown",
    "pool-e3": "unknown",
  });
  expect(enough.get("pool-e3")?.value).toBe(68);
  const short = states(rowsOf(shortener, designOf(8, 30_000, 50e9)));
  expect(short).toMatchObject({
    "peak-rate": "short",
    "peak-reads": "short",
    "peak-writes": "short",
    "servers-by-capacity": "short",
    // The estimate is an upper bound, so less memory isn't a shortfall.
    "cache-memory": "unknown",
  });
});
