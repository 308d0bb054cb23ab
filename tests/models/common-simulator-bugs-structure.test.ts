import { describe, expect, it } from "vitest";
import { client, type DesignText, present, reportOf, serves } from "./design-reports.ts";

const threeNines = { mtbfHours: 999, mttrMinutes: 60 };

describe("common simulator bugs: topology and queue lengths", () => {
  it("exhausts the caller's threads and grows its queue if a dependency is slow", () => {
    const withDependencyMs = (dependencyMs: number): DesignText => ({
      nodes: [
        client,
        ["api", "service", serves(5, 8, { holdsWorkerWhileWaiting: true })],
        ["db", "relational-database", { ...serves(dependencyMs, 64), dispatch: "shared-queue" }],
      ],
      edges: [
        ["client", "api"],
        ["api", "db"],
      ],
      ratePerSecond: 100,
    });
    const quick = reportOf(withDependencyMs(5));
    const slow = reportOf(withDependencyMs(70));
    // By Little's law, 100 req/s occupy the eight threads for 5 + 5 ms or 5 + 70 ms each.
    expect(quick.node("api").utilization).toBeCloseTo((100 * 0.01) / 8, 4);
    expect(slow.node("api").utilization).toBeCloseTo((100 * 0.075) / 8, 4);
    expect(present(slow.node("api").queueLength)).toBeGreaterThan(100 * present(quick.node("api").queueLength));
    expect(slow.node("db").utilization).toBeLessThan(0.12);
    // With a slightly slower database, the caller saturates while the database is nearly idle.
    const slower = reportOf(withDependencyMs(80));
    expect(slower.node("api").saturated).toBe(true);
    expect(slower.node("db").saturated).toBe(false);
  });

  it("reports a least-connections queue length of 0 when idle and λW under load", () => {
    const balanced = (ratePerSecond: number) =>
      reportOf({
        nodes: [
          client,
          ["lb", "load-balancer", { policy: "least-connections", ...serves(0.01, 64) }],
          ["api", "service", serves(10, 1, { instances: 4 })],
        ],
        edges: [
          ["client", "lb"],
          ["lb", "api"],
        ],
        ratePerSecond,
      }).node("api");
    expect(present(balanced(1e-6).queueLength)).toBeLessThan(1e-12);
    for (const rate of [40, 200, 380]) {
      const node = balanced(rate);
      expect(present(node.queueLength)).toBeCloseTo((rate * present(node.waitMs.mean)) / 1000, 9);
    }
  });

  it("fails replicas together only if they share a zone", () => {
    const inZones = (second: string): number =>
      reportOf({
        nodes: [
          client,
          ["zone-1", "availability-zone", threeNines],
          ["zone-2", "availability-zone", threeNines],
          ["lb", "load-balancer", { mtbfHours: 1e9, mttrMinutes: 0 }],
          ["a", "service", threeNines, "zone-1"],
          ["b", "service", threeNines, second],
        ],
        edges: [
          ["client", "lb"],
          ["lb", "a"],
          ["lb", "b"],
        ],
      }).journey().availability;
    const up = 0.999;
    const oneZone = up * (1 - (1 - up) ** 2);
    const twoZones = 1 - (1 - up * up) ** 2;
    expect(inZones("zone-1")).toBeCloseTo(oneZone, 12);
    expect(inZones("zone-2")).toBeCloseTo(twoZones, 12);
    // Multiplying the availability of every component would rate both designs below a single replica.
    expect(twoZones).toBeGreaterThan(up);
  });

  it("reports a component that no journey visits as a risk, and excludes it from the metrics", () => {
    const text = (extra: boolean): DesignText => ({
      nodes: [
        client,
        ["api", "service", serves(10)],
        ...(extra ? ([["cache", "cache", {}]] as const) : []),
        ["db", "relational-database", serves(10, 4)],
      ],
      edges: [
        ["client", "api"],
        ["api", "db"],
      ],
      ratePerSecond: 50,
    });
    const risks = reportOf(text(true)).report.risks.filter(({ rule }) => rule === "structure.unneeded-part");
    expect(risks).toMatchObject([{ severity: "low", nodes: ["cache"] }]);
    expect(reportOf(text(true)).journey()).toEqual(reportOf(text(false)).journey());
    const connected = { ...text(true), edges: [...text(true).edges, ["api", "cache"] as const] };
    expect(reportOf(connected).report.risks.filter(({ rule }) => rule === "structure.unneeded-part")).toEqual([]);
  });

  it("satisfies Little's law for every queue type, so that waiting requests count once", () => {
    for (const settings of [
      serves(10, 2),
      serves(10, 2, { variability: 2 }),
      serves(10, 2, { queueLimit: 3 }),
      serves(10, 1, { instances: 3, dispatch: "round-robin" }),
      serves(10, 1, { instances: 3, dispatch: "power-of-two" }),
    ]) {
      const node = reportOf({
        nodes: [client, ["a", "service", settings]],
        edges: [["client", "a"]],
        ratePerSecond: 170,
      }).node("a");
      const accepted = node.arrivalsPerSecond - node.rejectedPerSecond;
      expect(present(node.queueLength)).toBeCloseTo((accepted * present(node.waitMs.mean)) / 1000, 9);
    }
  });
});
