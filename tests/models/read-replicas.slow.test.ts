import { describe, expect, it } from "vitest";
import { client, type DesignText, type EdgeText, type NodeText, reportOf, serves } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

const machine = serves(1, 4);
const journeys = [
  { id: "read", source: "client", operation: "read", ratePerSecond: 900 },
  { id: "write", source: "client", operation: "write", ratePerSecond: 100 },
];

function design(
  primary: object,
  replicas: Readonly<Record<string, object>>,
  edges: readonly EdgeText[] = [],
): DesignText {
  const ids = Object.keys(replicas);
  return {
    nodes: [
      client,
      ["db", "relational-database", { ...machine, ...primary }],
      ...ids.map((id): NodeText => [id, "read-replica", { ...machine, ...replicas[id] }]),
    ],
    edges: [["client", "db"], ...ids.map((id): EdgeText => ["db", id]), ...edges],
    journeys,
    scenarios: ["db", ...ids].map((id) => ({ id, effects: [{ type: "down", target: id }] })),
  };
}

/** Checks arrival rates in both solvers. The lowest rate has 3,000 arrivals per run, so 8% is four standard errors. */
function expectArrivals(text: DesignText, expected: Readonly<Record<string, number>>, scenario?: string): void {
  const options = scenario === undefined ? {} : { scenario };
  const [analysis, run] = [reportOf(text, options), simulated(text, 30, options)];
  for (const [id, rate] of Object.entries(expected)) {
    expectNear(analysis.node(id).arrivalsPerSecond, rate);
    expectNear(run.node(id).arrivalsPerSecond, rate, 0.08);
  }
  expect([analysis.journey("read").errorRate, run.journey("read").errorRate]).toEqual([0, 0]);
}

describe("read replica components", () => {
  it("get no reads by default", () => expectArrivals(design({}, { a: {} }), { db: 1000, a: 100 }));

  it("split the reads by their number of instances, and each instance applies every write", () => {
    const replicas = { a: {}, b: { instances: 2 } };
    expectArrivals(design({ readFrom: "replicas" }, replicas), { db: 100, a: 300 + 100, b: 600 + 200 });
    expectArrivals(design({ readFrom: "both" }, replicas), { db: 225 + 100, a: 225 + 100, b: 450 + 200 });
  });

  it("count only writes on the replication connection", () => {
    const text = design({ readFrom: "replicas" }, { a: { instances: 3 } });
    expectNear(reportOf(text).edge("db-a").callsPerSecond, 100);
    expectNear(simulated(text, 30).edge("db-a").callsPerSecond, 100, 0.08);
  });

  it("get no reads if they are for failover only", () =>
    expectArrivals(design({ readFrom: "replicas" }, { a: {}, b: { failoverOnly: true } }), { a: 1000, b: 100 }));

  it("get only replicated writes from the primary if the caller connects to them directly", () =>
    expectArrivals(design({ readFrom: "replicas" }, { a: {} }, [["client", "a"]]), { db: 1000, a: 1000 }));

  it("send a failed replica's reads to the other replicas, or to the primary if none is up", () => {
    expectArrivals(design({ readFrom: "replicas" }, { a: {}, b: {} }), { db: 100, b: 1000 }, "a");
    expectArrivals(design({ readFrom: "replicas" }, { a: {} }), { db: 1000 }, "a");
  });

  it("keep serving reads while the primary is down", () => {
    const text = design({ readFrom: "replicas" }, { a: {} });
    expectArrivals(text, { a: 900 }, "db");
    const { journey } = reportOf(text);
    expect(journey("read").downtimeMinutesPerYear).toBeLessThan(journey("write").downtimeMinutesPerYear);
  });

  it("share the connection pool of the caller's connection", () => {
    const text = design({ readFrom: "both" }, { a: {} });
    const pooled: DesignText = { ...text, edges: [["client", "db", { connectionPool: 4 }], ...text.edges.slice(1)] };
    expectArrivals(pooled, { db: 550, a: 550 });
    const expected = reportOf(pooled).edge("client-db").connections?.utilization;
    expectNear(expected, 0.25, 0.01);
    expectNear(simulated(pooled, 30).edge("client-db").connections?.utilization, expected, 0.04);
  });

  it("aren't reported as unneeded if they only provide failover", () => {
    const { risks } = reportOf({ ...design({}, { a: {} }), journeys: journeys.slice(0, 1) }).report;
    expect(risks.map(({ rule }) => rule)).not.toContain("structure.unneeded-part");
  });
});

describe("a shard router that is connected to a replica", () => {
  const text = (router: object, replicaOf: object = {}): DesignText => ({
    nodes: [
      client,
      ["router", "shard-router", router],
      ["a", "shard", { ...machine, ...replicaOf }],
      ["b", "shard", machine],
      ["replica", "read-replica", machine],
    ],
    edges: [
      ["client", "router"],
      ["router", "replica"],
      ["router", "a"],
      ["router", "b"],
      ["a", "replica"],
    ],
    journeys: journeys.map((journey) => ({ ...journey, ratePerSecond: 2 * journey.ratePerSecond })),
    scenarios: [{ id: "outage", effects: [{ type: "down", target: "replica" }] }],
  });

  it("treats the replica as part of its primary's shard", () => {
    expectArrivals(text({}), { a: 450 + 100, replica: 450 + 100, b: 1000 });
    expectArrivals(text({}, { readFrom: "replicas" }), { a: 100, replica: 1000, b: 1000 });
    expect(reportOf(text({})).report.data.sharding).toMatchObject([{ node: "router", shards: 2 }]);
  });

  it("reads each shard once in a scatter-gather", () =>
    expectArrivals(text({ scatterRatio: 1 }), { a: 900 + 100, replica: 900 + 100, b: 1900 }));

  it("sends a failed replica's reads to its own primary", () =>
    expectArrivals(text({}), { a: 1000, b: 1000 }, "outage"));
});
