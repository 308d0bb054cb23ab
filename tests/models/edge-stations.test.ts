import { describe, expect, it } from "vitest";
import { client, type DesignText, present, reportOf, serves } from "./design-reports.ts";

const noTime = serves(1e-6);
/** Uses enough servers that there's no queueing. */
const unlimited = (serviceMs: number, more: object = {}): object => serves(serviceMs, 10_000, more);

/** An instant caller and a callee with no queueing, which isolates the connection's behavior. */
function singleEdge(edge: object, ratePerSecond: number, caller: object = {}, callee = unlimited(10)): DesignText {
  return {
    nodes: [client, ["s", "service", { ...noTime, ...caller }], ["a", "service", callee]],
    edges: [
      ["client", "s"],
      ["s", "a", edge],
    ],
    ratePerSecond,
  };
}

describe("connections", () => {
  it("a pool of five connections with exponential 10 ms calls is M/M/5: Wq = 0.554113 S at ρ = 0.8", () => {
    const { edge, journey, node } = reportOf(singleEdge({ connectionPool: 5 }, 400));
    const { connections } = edge("s-a");
    expect(connections).toMatchObject({ size: 5, saturated: false, backlogGrowthPerSecond: 0 });
    expect(connections?.utilization).toBeCloseTo(0.8, 9);
    expect(connections?.capacityPerSecond).toBeCloseTo(500, 6);
    expect(connections?.waitMs.mean).toBeCloseTo(5.54113, 5);
    expect(connections?.queueLength).toBeCloseTo(0.4 * 5.54113, 5);
    expect(journey().latencyMs.mean).toBeCloseTo(15.54113, 4);
    // Acquiring a connection doesn't count as an extra visit to the caller.
    expect(node("s").arrivalsPerSecond).toBeCloseTo(400, 9);
    expect(journey().paths.map(({ nodes }) => nodes)).toEqual([["client", "s", "a"]]);
    const rows = new Map(journey().breakdown.map((row) => [row.node, row]));
    expect(rows.get("s")).toMatchObject({ visits: 1 });
    expect(rows.get("s")?.waitMs).toBeCloseTo(5.54113, 5);
    expect(rows.get("a")?.waitMs).toBeCloseTo(0, 9);
    expect(edge("s-a").callsPerSecond).toBeCloseTo(400, 9);
  });

  it("each caller instance has its own pool, and a connection stays busy during the network round trip", () => {
    // Two pools of 5 get half of the calls each. A call takes 15 ms of network plus exactly 10 ms, so utilization is
    // 50%.
    const text = singleEdge(
      { connectionPool: 5, networkMs: 15 },
      200,
      { instances: 2 },
      unlimited(10, { variability: 0 }),
    );
    const { connections } = reportOf(text).edge("s-a");
    expect(connections?.size).toBe(10);
    expect(connections?.utilization).toBeCloseTo(0.5, 9);
    // Cosmetatos 1975 gives a wait of 0.030488 service times for M/D/5.
    expect(connections?.waitMs.mean).toBeCloseTo(0.030488 * 25, 4);
  });

  it("a pool as large as the callee's server count adds no latency, and the callee stays the bottleneck", () => {
    const text = (edge: object): DesignText => singleEdge(edge, 280, {}, serves(10, 4));
    const without = reportOf(text({}));
    const { report, journey, edge } = reportOf(text({ connectionPool: 4 }));
    expect(journey().latencyMs.mean).toBeCloseTo(present(without.journey().latencyMs.mean), 6);
    // Each busy connection is a busy server: 280 req/s × 10 ms ÷ 4.
    expect(edge("s-a").connections?.utilization).toBeCloseTo(0.7, 9);
    expect(report.breakingLoads[0]).toMatchObject({ node: "a", resource: "servers" });
    expect(report.maxLoad).toBeCloseTo(400 / 280, 6);
    // Nothing is saturated at 2% below capacity.
    expect(reportOf(text({ connectionPool: 4 }), { load: 1.4 }).journey().latencyMs.mean).not.toBeNull();
  });

  it("an undersized pool saturates its caller, is reported as the bottleneck, and limits the load", () => {
    const text = singleEdge({ connectionPool: 5 }, 400);
    const { report, node, edge, journey } = reportOf(text, { load: 1.5 });
    expect(report.maxLoad).toBeCloseTo(1.25, 9);
    expect(report.breakingLoads[0]).toMatchObject({ node: "s", resource: "connections", edge: "s-a" });
    expect(node("s")).toMatchObject({ saturated: true, saturatedBy: { resource: "connections", edge: "s-a" } });
    expect(edge("s-a").connections).toMatchObject({ saturated: true, queueLength: null });
    expect(edge("s-a").connections?.backlogGrowthPerSecond).toBeCloseTo(100, 6);
    expect(node("a").arrivalsPerSecond).toBeCloseTo(500, 6);
    expect(journey().completedPerSecond).toBeCloseTo(500, 6);
    expect(journey().latencyMs.mean).toBeNull();
  });

  it("a timeout includes the time spent waiting for a connection", () => {
    const constantTime = { variability: 0 };
    // At 50% utilization, half of the calls queue. The timeout barely exceeds the 10 ms service time, so those fail.
    const { journey } = reportOf(
      singleEdge({ connectionPool: 1, timeoutMs: 10.0000001 }, 50, {}, unlimited(10, constantTime)),
    );
    expect(journey().errorRate).toBeCloseTo(0.5, 5);
  });

  it("an async call occupies a connection until it completes, but doesn't delay the caller", () => {
    const { journey, edge } = reportOf(singleEdge({ connectionPool: 5, mode: "asynchronous" }, 400));
    expect(edge("s-a").connections?.waitMs.mean).toBeCloseTo(5.54113, 5);
    expect(present(journey().latencyMs.mean)).toBeLessThan(1e-3);
  });

  it("a pool as large as the caller's blocking thread count never queues", () => {
    const blocking = { concurrency: 8, capacityPerSecond: 8e6, latencyMs: 1e-3, holdsWorkerWhileWaiting: true };
    const without = reportOf(singleEdge({}, 400, blocking)).journey().latencyMs;
    const { edge, journey } = reportOf(singleEdge({ connectionPool: 8 }, 400, blocking));
    expect(journey().latencyMs).toEqual(without);
    expect(edge("s-a").connections).toMatchObject({ size: 8, waitMs: { mean: 0, p99: 0 } });
    expect(edge("s-a").connections?.utilization).toBeCloseTo(0.5, 9);
  });
});

describe("bandwidth", () => {
  it("constant payloads over a link are M/D/1: Wq = ρS / 2(1 − ρ)", () => {
    // 1,000 bytes at 125,000 bytes/s take 8 ms. At 100 calls/s, utilization is 80% and the mean wait is 16 ms.
    const link = { payloadBytes: 1000, bandwidthBytesPerSecond: 125_000, networkMs: 2 };
    const { edge, journey, report } = reportOf(singleEdge(link, 100, {}, unlimited(10, { variability: 0 })));
    expect(edge("s-a").link).toMatchObject({ transmissionMs: 8, saturated: false });
    expect(edge("s-a").link?.utilization).toBeCloseTo(0.8, 9);
    expect(edge("s-a").link?.waitMs.mean).toBeCloseTo(16, 6);
    expect(edge("s-a").bytesPerSecond).toBeCloseTo(100_000, 6);
    expect(journey().latencyMs.mean).toBeCloseTo(16 + 8 + 2 + 10, 4);
    expect(report.maxLoad).toBeCloseTo(1.25, 9);
    expect(report.breakingLoads[0]).toMatchObject({ node: "s", resource: "link", edge: "s-a" });
    const breakdownSum = journey().breakdown.reduce(
      (sum, row) => sum + row.serviceMs + present(row.waitMs) + row.networkMs,
      0,
    );
    expect(breakdownSum).toBeCloseTo(present(journey().latencyMs.mean), 4);
  });

  it("a link has no effect if bandwidth is unlimited or there's no payload", () => {
    const plain = reportOf(singleEdge({ payloadBytes: 1000 }, 100)).report;
    const { report } = reportOf(singleEdge({ payloadBytes: 1000, bandwidthBytesPerSecond: 1e15 }, 100));
    expect(report.journeys[0]?.latencyMs.mean).toBeCloseTo(present(plain.journeys[0]?.latencyMs.mean ?? null), 6);
    const empty = reportOf(singleEdge({ bandwidthBytesPerSecond: 1 }, 100));
    expect(empty.edge("s-a").link).toBeNull();
    expect(empty.report.journeys).toEqual(reportOf(singleEdge({}, 100)).report.journeys);
  });

  it("time on the link counts toward the time that a pooled connection is busy", () => {
    const both = { payloadBytes: 1000, bandwidthBytesPerSecond: 1e6, connectionPool: 3 };
    const { edge } = reportOf(singleEdge(both, 100, {}, unlimited(10, { variability: 0 })));
    const { link, connections } = edge("s-a");
    const busyMs = present(link?.waitMs.mean ?? null) + 1 + 10;
    expect(connections?.utilization).toBeCloseTo((100 * busyMs) / 3000, 9);
  });
});
