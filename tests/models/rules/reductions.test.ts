import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { computeInstancePlan } from "#src/analysis/planning/instances/plan-instances.ts";
import { client, type DesignText, designOf, type NodeText, reportOf, serves } from "../design-reports.ts";

function reductionsOf(text: DesignText) {
  const plan = computeInstancePlan(designOf(text), catalog, { mayReduce: true });
  if (!plan.ok) throw new Error(JSON.stringify(plan.problem));
  return plan.value.changes;
}

const singleNodeDesign = (node: NodeText, overrides: Partial<DesignText> = {}): DesignText => ({
  nodes: [client, node],
  edges: [["client", node[0]]],
  ...overrides,
});

const rulesOf = (text: DesignText): readonly string[] => reportOf(text).report.risks.map(({ rule }) => rule);

describe("the planner", () => {
  it("keeps enough instances to survive the failure of one", () => {
    // Two 100 req/s instances serve 130 req/s at 65% utilization, but one alone is overloaded.
    const text = singleNodeDesign(["api", "service", serves(10, 1, { instances: 8 })], { ratePerSecond: 130 });
    expect(reductionsOf(text)).toMatchObject([{ to: 3, because: { of: "limit" } }]);
  });

  it("keeps enough instances to store the data", () => {
    // 500 GB must stay below 80% of 100 GB per instance: 500 / 80 = 6.25.
    const unreplicated = { replicas: 1, readQuorum: 1, writeQuorum: 1 };
    const settings = { ...unreplicated, instances: 12, storedBytes: 5e11, diskBytes: 1e11, recordBytes: 100 };
    expect(reductionsOf(singleNodeDesign(["db", "wide-column-store", settings]))).toMatchObject([
      { to: 7, because: { of: "limit", description: expect.stringContaining("disk") } },
    ]);
  });

  it.each([
    ["wide-column-store", { replicas: 3 }, 3],
    ["key-value-store", { replicas: 5 }, 5],
    ["document-store", { replicas: 3 }, 3],
    ["time-series-database", { replicationFactor: 7 }, 7],
    ["stream", { messageCopies: 5 }, 5],
    ["queue", { messageCopies: 5 }, 5],
    ["cache", { copies: 3 }, 3],
  ])("keeps an instance of a %s for each replica", (kind, settings, to) => {
    expect(reductionsOf(singleNodeDesign(["db", kind, { ...settings, instances: 8 }]))).toMatchObject([
      { to, because: { of: "limit" } },
    ]);
  });

  it.each([[{ machine: "i4i.2xlarge" }], [{ diskBytes: 1.875e12 }]])(
    "keeps enough disks for the stored data without a record size: %j",
    (disk) => {
      // Three replicas of 2.2 TB must stay below 80% of 1.875 TB per instance: 6.6 / 1.5 = 4.4.
      const settings = { ...disk, instances: 8, replicas: 3, storedBytes: 2.2e12 };
      expect(reductionsOf(singleNodeDesign(["db", "wide-column-store", settings]))).toMatchObject([
        { to: 5, because: { description: "its data would need 88% of its disks" } },
      ]);
    },
  );

  it("keeps enough instances for the open connections", () => {
    // 100 messages/s at 0.001/s per connection is 100,000 connections. At 70% of 20,000 per instance, that needs 7.1
    // instances.
    const text = singleNodeDesign([
      "gateway",
      "websocket-gateway",
      { instances: 20, messagesPerConnectionPerSecond: 0.001 },
    ]);
    expect(reductionsOf(text)).toMatchObject([{ to: 8 }]);
  });

  it("keeps three brokers for three replicas of each message", () => {
    expect(reductionsOf(singleNodeDesign(["log", "stream", { instances: 6 }]))).toMatchObject([{ to: 3 }]);
  });

  it("keeps enough instances to meet the design's availability SLO", () => {
    // Each instance is down 10% of the time, so 99.8% needs three.
    const api = serves(1, 1, { instances: 6, mtbfHours: 9, mttrMinutes: 60, commonCauseShare: 0 });
    const text = singleNodeDesign(["api", "service", api], { requirements: { availabilityTarget: 0.998 } });
    expect(reductionsOf(text)).toMatchObject([{ to: 3, because: { of: "availability" } }]);
  });
});

describe("rules", () => {
  it("advise a smaller pool only if it has enough connections for the network time", () => {
    // Four cores suggest 9 connections. 100 req/s that each occupy one for 101 ms need 10.1.
    const pooled = (networkMs: number): DesignText => ({
      nodes: [client, ["api", "service"], ["db", "relational-database", serves(1, 4)]],
      edges: [
        ["client", "api"],
        ["api", "db", { connectionPool: 100, networkMs }],
      ],
    });
    expect(rulesOf(pooled(1))).toContain("structure.pool-size");
    expect(rulesOf(pooled(100))).not.toContain("structure.pool-size");
  });

  it("advise removing a CDN only if the latency SLO is met without it", () => {
    const cached = (ms: number): DesignText => ({
      nodes: [client, ["cdn", "cdn", { hitRatio: 0.9 }], ["api", "service", serves(200, 100)]],
      edges: [
        ["client", "cdn"],
        ["cdn", "api"],
      ],
      journeys: [{ id: "j", source: "client", ratePerSecond: 10, latencyTargets: [{ percentile: 50, ms }] }],
    });
    expect(rulesOf(cached(1000))).toContain("structure.early-entrance");
    expect(rulesOf(cached(100))).not.toContain("structure.early-entrance");
  });

  it("keep a standby consumer for a single partition", () => {
    const consumers = (instances: number) =>
      reportOf({
        nodes: [client, ["log", "stream", { partitions: 1 }], ["worker", "worker", { instances }]],
        edges: [
          ["client", "log"],
          ["log", "worker"],
        ],
        ratePerSecond: 10,
      }).report.risks.find(({ rule }) => rule === "structure.idle-partition-consumers");
    expect(consumers(2)).toBeUndefined();
    expect(consumers(5)?.fix?.edit).toEqual({ nodeSettings: { worker: { instances: 2 } } });
  });
});
