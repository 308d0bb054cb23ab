import { describe, expect, it } from "vitest";
import { client, type DesignText, reportOf, serves } from "./design-reports.ts";
import { compareRandomDesign, type SolverMetric } from "./two-solvers/compare-solvers.ts";

function store(kind: string, settings: object, readsPerSecond: number, writesPerSecond: number): string {
  return JSON.stringify({
    format: "plimsoll",
    version: 1,
    journeys: [
      { id: "read", source: "users", ratePerSecond: readsPerSecond },
      { id: "write", source: "users", operation: "write", ratePerSecond: writesPerSecond },
    ],
    nodes: [
      { id: "users", kind: "client" },
      { id: "store", kind, settings },
    ],
    edges: [{ id: "e", source: "users", target: "store", settings: { networkMs: 0 } }],
  });
}

function writeDesign(kind: string, settings: object, ratePerSecond: number): DesignText {
  return {
    nodes: [client, ["s", kind, settings]],
    edges: [["client", "s"]],
    ratePerSecond,
    operation: "write",
  };
}

describe("write work", () => {
  it("uses 50% of a server for 20 writes/s that each cost 2.5× a 10 ms read", () => {
    const { node, report } = reportOf(writeDesign("document-store", { ...serves(10), writeWork: 2.5 }, 20));
    expect(node("s").utilization).toBeCloseTo(0.5, 12);
    expect(report.maxLoad).toBeCloseTo(2, 9);
    // One server at utilization ρ has a mean wait of 25 ms × ρ / (1 − ρ).
    expect(node("s").waitMs.mean).toBeCloseTo(25, 9);
  });

  it("loads 3 of 6 nodes per write with a replication factor of 3", () => {
    const settings = { ...serves(10, 1, { instances: 6 }), replicas: 3, writeQuorum: 2, readQuorum: 2 };
    const { node } = reportOf(writeDesign("wide-column-store", settings, 100));
    expect(node("s").arrivalsPerSecond).toBeCloseTo(300, 9);
    expect(node("s").utilization).toBeCloseTo(0.5, 9);
  });
});

const fanOutKinds = new Set(["wide-column-store", "relational-database", "data-warehouse"]);

const cases: readonly (readonly [string, string, object, number, number])[] = [
  ["reads and writes with different costs", "document-store", { ...serves(4), variability: 1, writeWork: 3 }, 40, 20],
  ["scans mixed with writes", "time-series-database", { ...serves(2), queryWork: 5 }, 20, 60],
  [
    "replica quorums",
    "wide-column-store",
    { ...serves(4, 2, { instances: 6 }), replicas: 3, writeQuorum: 2, readQuorum: 2 },
    100,
    50,
  ],
  ["multiple primaries", "relational-database", { ...serves(3, 2, { instances: 3 }), multiPrimary: true }, 100, 50],
  ["a scan across all nodes", "data-warehouse", { ...serves(5, 2), instances: 4, scannedBytes: 20_000_000 }, 20, 2],
  ["a Bloom filter", "bloom-filter", { ...serves(1), presentRatio: 0.2 }, 100, 20],
];

/**
 * Metrics that aren't comparable if a request fans out within a node. The analysis counts each subrequest, while the
 * simulation counts the whole request and assigns subrequests to instances at random. Utilization still matches, and
 * journey latency matches within the error of the fork-join models.
 */
const perSubrequestMetrics = new Set([
  "arrivalsPerSecond",
  "waitMean",
  "waitP99",
  "residenceMean",
  "residenceP99",
  "queueLength",
]);

describe("both solvers agree on", () => {
  it.each(cases)("%s", (_, kind, settings, reads, writes) => {
    const { skipReason, metrics } = compareRandomDesign(
      { file: store(kind, settings, reads, writes), constructs: [] },
      1,
      60_000,
    );
    expect(skipReason).toBeNull();
    expect(metrics.length).toBeGreaterThan(5);
    const isCompared = ({ subject, metric }: SolverMetric) =>
      !(fanOutKinds.has(kind) && subject === "node store" && perSubrequestMetrics.has(metric));
    const compared = metrics.filter(isCompared);
    expect(compared.length).toBeGreaterThan(3);
    expect(compared.filter(({ isAllowed }) => !isAllowed)).toEqual([]);
  });
});
