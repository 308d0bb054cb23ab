import { describe, expect, it } from "vitest";
import { quantile } from "#src/core/engine/latency/quantile.ts";
import { forkJoinDistribution } from "./accuracy/fork-join.ts";
import { client, type DesignText, type EdgeText, present, reportOf, serves } from "./design-reports.ts";
import table from "./tables/fork-join.json" with { type: "json" };

describe("fork-join of M/M/1 queues with shared Poisson arrivals", () => {
  const cells = table.rows.flatMap(({ branches, mean, p99 }) =>
    table.utilizations.map((rho, index) => ({ branches, rho, mean: mean[index] ?? 0, p99: p99[index] ?? 0 })),
  );

  it.each(cells)(
    "matches the simulated mean within 5% and p99 within 3% for $branches branches at ρ = $rho",
    ({ branches, rho, mean, p99 }) => {
      const distribution = forkJoinDistribution(branches, rho);
      expect(Math.abs(distribution.meanMs / mean - 1)).toBeLessThan(0.05);
      expect(Math.abs(quantile(distribution, 0.99) / p99 - 1)).toBeLessThan(0.03);
    },
  );

  it("is more accurate than assuming independent branches, which overestimates the mean by up to a third", () => {
    const harmonic = (n: number): number => Array.from({ length: n }, (_, i) => 1 / (i + 1)).reduce((a, b) => a + b, 0);
    for (const { branches, rho, mean } of cells) {
      const independent = harmonic(branches) / (1 - rho);
      expect(Math.abs(forkJoinDistribution(branches, rho).meanMs - mean)).toBeLessThan(Math.abs(independent - mean));
    }
  });
});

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

  const cells = table.rows.flatMap(({ branches, mean, p99 }) =>
    [0, 2].map((index) => ({
      branches,
      rho: table.utilizations[index] ?? 0,
      mean: mean[index] ?? 0,
      p99: p99[index] ?? 0,
    })),
  );

  it.each(cells)(
    "matches the simulation for $branches shards at ρ = $rho, as components and as instances",
    ({ branches, rho, mean, p99 }) => {
      for (const text of [shardedDesign(branches, rho), searchDesign(branches, rho)]) {
        const { mean: actualMean, p99: tail } = reportOf(text).journey().latencyMs;
        expect(Math.abs(present(actualMean) / mean - 1)).toBeLessThan(0.05);
        expect(Math.abs(present(tail) / p99 - 1)).toBeLessThan(0.03);
      }
    },
  );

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

  it("approaches independent branches if each query reaches only a few of the instances", () => {
    const harmonic = 1.5;
    const [all, some] = [reportOf(searchDesign(2, 0.8)), reportOf(searchDesign(20, 8, 2))].map(({ node, journey }) => ({
      utilization: node("index").utilization,
      ratio: present(journey().latencyMs.mean) / (harmonic * 5),
    }));
    expect(all?.utilization).toBeCloseTo(0.8, 9);
    expect(some?.utilization).toBeCloseTo(0.8, 9);
    expect(all?.ratio).toBeCloseTo((12 - 0.8) / 12, 4);
    expect(some?.ratio).toBeGreaterThan(0.99);
    expect(some?.ratio).toBeLessThan(1);
  });
});
