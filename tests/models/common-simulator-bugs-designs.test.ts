import { describe, expect, it } from "vitest";
import { client, type DesignText, present, reportOf, serves } from "./design-reports.ts";

function service(settings: object, ratePerSecond: number): DesignText {
  return { nodes: [client, ["a", "service", settings]], edges: [["client", "a"]], ratePerSecond };
}

const cached: DesignText = {
  nodes: [
    client,
    ["api", "service", serves(0.1, 100)],
    ["cache", "cache", { ...serves(0.1, 100), hitRatio: 0.8 }],
    ["db", "relational-database", serves(0.4, 4)],
  ],
  edges: [
    ["client", "api"],
    ["api", "cache"],
    ["api", "db"],
  ],
  ratePerSecond: 1000,
};

describe("common simulator bugs: design file to report", () => {
  it("computes an M/M/1 p99 of 153.5, 230.3, 460.5, and 921 ms for 10 ms of service at ρ = 0.7, 0.8, 0.9, and 0.95", () => {
    const actual = [70, 80, 90, 95].map((rate) => present(reportOf(service(serves(10), rate)).journey().latencyMs.p99));
    const expected = [0.7, 0.8, 0.9, 0.95].map((utilization) => (Math.log(100) * 10) / (1 - utilization));
    actual.forEach((p99, index) => {
      expect(Math.abs(p99 / (expected[index] ?? 0) - 1)).toBeLessThan(1e-6);
    });
    expect(actual.map(Math.round)).toEqual([154, 230, 461, 921]);
  });

  it("computes a mean latency of 59 ms, not 100 ms, for a coefficient of variation of 0.3 at ρ = 0.9", () => {
    const { journey } = reportOf(service(serves(10, 1, { variability: 0.3 }), 90));
    expect(present(journey().latencyMs.mean)).toBeCloseTo(10 + (0.9 * 10 * 1.09) / 0.2, 6);
  });

  it("loads all three dependencies if a service calls each one on every request", () => {
    const { node } = reportOf({
      nodes: [
        client,
        ["api", "service"],
        ["sessions", "key-value-store"],
        ["db", "relational-database"],
        ["payments", "external-api"],
      ],
      edges: [
        ["client", "api"],
        ["api", "sessions"],
        ["api", "db"],
        ["api", "payments"],
      ],
    });
    for (const id of ["sessions", "db", "payments"]) expect(node(id).arrivalsPerSecond).toBeCloseTo(100, 9);
  });

  it("never completes more than the offered load, and conserves flow at every node", () => {
    for (const load of [0.5, 20, 49.9, 50.1, 200]) {
      const { report } = reportOf(cached, { load });
      for (const journey of report.journeys)
        expect(journey.completedPerSecond).toBeLessThanOrEqual(journey.offeredPerSecond * (1 + 1e-12));
      for (const node of report.nodes) {
        const out = node.completedPerSecond + node.rejectedPerSecond + node.backlogGrowthPerSecond;
        expect(Math.abs(out - node.arrivalsPerSecond)).toBeLessThanOrEqual(1e-9 * node.arrivalsPerSecond);
      }
    }
  });

  it("reports increasing percentiles below capacity and none above it", () => {
    for (const load of [0.1, 1, 1.3, 1.42, 1.428]) {
      const { p50, p90, p95, p99, p999 } = reportOf(service(serves(10), 70), { load }).journey().latencyMs;
      const values = [p50, p90, p95, p99, p999].map(present);
      expect([...values].sort((first, second) => first - second)).toEqual(values);
      expect(new Set(values).size).toBe(5);
    }
    expect(reportOf(service(serves(10), 70), { load: 1.43 }).journey().latencyMs.p50).toBeNull();
  });

  it("allows 5× the capacity of a 10,000 req/s database behind a cache with an 80% hit ratio", () => {
    const { report, node, journey } = reportOf(cached);
    expect(node("db").capacityPerSecond).toBeCloseTo(10_000, 6);
    expect(present(report.maxLoad)).toBeCloseTo(50, 6);
    expect(present(journey().maxPerSecond)).toBeCloseTo(50_000, 3);
    expect(journey().bottleneck).toBe("db");
  });

  it("doubles capacity and cuts queueing delay as M/M/c predicts if the instances double", () => {
    const withInstances = (instances: number) =>
      reportOf(service(serves(10, 1, { instances, dispatch: "shared-queue" }), 80)).node("a");
    expect(withInstances(1).capacityPerSecond).toBeCloseTo(100, 9);
    expect(withInstances(2).capacityPerSecond).toBeCloseTo(200, 9);
    expect(withInstances(1).utilization).toBeCloseTo(0.8, 12);
    expect(withInstances(2).utilization).toBeCloseTo(0.4, 12);
    expect(present(withInstances(1).waitMs.mean)).toBeCloseTo(40, 9);
    // Two servers at utilization ρ have a mean wait of 10 ms × ρ² / (1 − ρ²).
    expect(present(withInstances(2).waitMs.mean)).toBeCloseTo((10 * 0.16) / 0.84, 9);
    expect(present(reportOf(service(serves(10, 1, { instances: 2 }), 80)).report.maxLoad)).toBeCloseTo(2.5, 9);
  });

  it("sends misses and writes to the database, but no hits", () => {
    const { node } = reportOf({
      ...cached,
      journeys: [
        { id: "get", source: "client", ratePerSecond: 1000 },
        { id: "put", source: "client", operation: "write", ratePerSecond: 50 },
      ],
    });
    expect(node("db").arrivalsPerSecond).toBeCloseTo(1000 * 0.2 + 50, 9);
    expect(node("cache").arrivalsPerSecond).toBeCloseTo(1050, 9);
  });

  it("derives percentiles from the latency distribution for M/M/4, M/M/8, and M/M/2 in tandem at ρ = 0.8", () => {
    const { journey } = reportOf({
      nodes: [
        client,
        ["a", "service", serves(4000, 4)],
        ["b", "service", serves(8000, 8)],
        ["d", "service", serves(2000, 2)],
      ],
      edges: [
        ["client", "a"],
        ["a", "b"],
        ["b", "d"],
      ],
      ratePerSecond: 0.8,
    });
    const { p50, p95, p99, p999 } = journey().latencyMs;
    const expected = [20.786, 45.495, 59.729, 78.964];
    [p50, p95, p99, p999].forEach((value, index) => {
      expect(Math.abs(present(value) / 1000 / (expected[index] ?? 0) - 1)).toBeLessThan(0.005);
    });
  });

  it("counts only the components that a journey visits, and raises availability with a parallel replica", () => {
    const unit = { mtbfHours: 99, mttrMinutes: 60 };
    const text = (replicas: number): DesignText => ({
      nodes: [
        client,
        ["lb", "load-balancer", { mttrMinutes: 0 }],
        ...Array.from({ length: replicas }, (_, index) => [`s${index}`, "service", serves(5, 1, unit)] as const),
        ["batch", "service", serves(900, 1, unit)],
        ["archive", "object-storage", { latencyMs: 5000, ...unit }],
      ],
      edges: [
        ["client", "lb"],
        ...Array.from({ length: replicas }, (_, index) => ["lb", `s${index}`] as const),
        ["batch", "archive"],
      ],
      ratePerSecond: 1,
    });
    expect(reportOf(text(1)).journey().availability).toBeCloseTo(0.99, 12);
    expect(reportOf(text(2)).journey().availability).toBeCloseTo(0.9999, 12);
    expect(present(reportOf(text(1)).journey().latencyMs.p999)).toBeLessThan(50);
    expect(reportOf(text(1)).node("archive").arrivalsPerSecond).toBe(0);
  });

  it("reports per-component mean latencies that sum to the journey's mean", () => {
    const { journey } = reportOf(cached, { load: 40 });
    const totalMs = journey().breakdown.reduce((sum, entry) => sum + entry.serviceMs + present(entry.waitMs), 0);
    expect(totalMs).toBeCloseTo(present(journey().latencyMs.mean), 9);
    expect(present(reportOf(service(serves(10, 1), 1e-9)).journey().latencyMs.mean)).toBeCloseTo(10, 6);
  });
});
