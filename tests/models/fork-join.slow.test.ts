import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { refineMetrics } from "#src/analysis/report/refined-report.ts";
import { client, type DesignText, type EdgeText, present, reportOf, serves } from "./design-reports.ts";
import table from "./tables/fork-join.json" with { type: "json" };

describe("scatter-gather in a design", () => {
  const instant = serves(1e-6, 64);

  /** A router that queries every shard. Each shard has one server with a mean service time of 1 ms. */
  function shardedDesign(shards: number, rho: number): DesignText {
    const ids = Array.from({ length: shards }, (_, index) => `shard-${index}`);
    return {
      nodes: [
        client,
        ["router", "shard-router", { ...instant, scatterRatio: 1 }],
        ...ids.map((id) => [id, "shard", serves(1)] as const),
      ],
      edges: [["client", "router"], ...ids.map((id): EdgeText => ["router", id])],
      ratePerSecond: 1000 * rho,
    };
  }

  /** A search index whose queries fan out to its instances. Each has one server with a mean service time of 1 ms. */
  function searchDesign(nodes: number, rho: number, fanOut = nodes): DesignText {
    return {
      nodes: [client, ["index", "search-index", { ...serves(1), instances: nodes, shardsAsked: fanOut }]],
      edges: [["client", "index"]],
      ratePerSecond: 1000 * rho,
    };
  }

  it.each([
    ["components", shardedDesign(5, 0.5)],
    ["instances", searchDesign(5, 0.5)],
  ])("matches the reference simulation after refinement, for 5 shards as %s", (_, text) => {
    const { mean, p99 } = present(table.rows.find(({ branches }) => branches === 5));
    const { analysis, report } = reportOf(text);
    const { latencyMs } = present(refineMetrics({ analysis, catalog, report }).metrics().journeys[0]);
    expect(Math.abs(present(latencyMs.mean) / present(mean[0]) - 1)).toBeLessThan(0.05);
    expect(Math.abs(present(latencyMs.p99) / present(p99[0]) - 1)).toBeLessThan(0.03);
  });

  it("counts each subquery as an arrival, and saturates the index when its instances saturate", () => {
    const { node, report } = reportOf(searchDesign(4, 0.5, 2));
    expect(node("index").arrivalsPerSecond).toBeCloseTo(1000, 9);
    expect(node("index").utilization).toBeCloseTo(0.25, 9);
    expect(present(report.maxLoad)).toBeCloseTo(4, 8);
  });

  it("caps the fan-out at the instance count, and sends a write to only one instance", () => {
    expect(reportOf(searchDesign(2, 0.5, 9)).node("index").arrivalsPerSecond).toBeCloseTo(1000, 9);
    expect(reportOf({ ...searchDesign(4, 0.5), operation: "write" }).node("index").arrivalsPerSecond).toBeCloseTo(
      500,
      9,
    );
  });
});
