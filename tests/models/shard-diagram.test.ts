import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import {
  analyzedLoad,
  describePrimaryFailure,
  failoverPlanOf,
  shardColumns,
  shardShares,
  simulatedLoad,
} from "#src/analysis/metrics/diagrams/shard-diagram.ts";
import { layoutShardDiagram, topologyOf } from "#src/analysis/metrics/diagrams/shard-diagram-layout.ts";
import type { LiveNode } from "#src/analysis/metrics/simulation/live-state.ts";
import { client, type DesignText, designOf, present, reportOf, serves } from "./design-reports.ts";

/** Analyzes 900 reads/s and 100 writes/s on machines that serve 1,000 req/s each. */
function diagramOf(settings: object) {
  const text: DesignText = {
    nodes: [client, ["db", "relational-database", { ...serves(1), writeWork: 1, ...settings }]],
    edges: [["client", "db"]],
    journeys: [
      { id: "read", source: "client", operation: "read", ratePerSecond: 900 },
      { id: "write", source: "client", operation: "write", ratePerSecond: 100 },
    ],
  };
  const design = designOf(text);
  const { report } = reportOf(text);
  const node = present(design.nodes.get("db"));
  const kind = present(catalog.get(node.kind));
  const topology = present(topologyOf(node, kind));
  return {
    report,
    sharesWithoutReport: shardShares(node, kind, topology, null),
    columns: shardColumns(shardShares(node, kind, topology, report), analyzedLoad(report, "db", topology)),
    failure: describePrimaryFailure(report, node, topology, failoverPlanOf(design, node, kind)),
  };
}

const tier = (ratePerSecond: number, utilization: number): object => ({
  ratePerSecond: expect.closeTo(ratePerSecond),
  utilization: expect.closeTo(utilization, 6),
});

describe("shardColumns", () => {
  it("matches the report's shards if one is hot and replicas serve reads", () => {
    const { columns, report, sharesWithoutReport } = diagramOf({
      shards: 4,
      hotShardShare: 0.4,
      replicasPerShard: 2,
      readFrom: "replicas",
    });
    const even = { share: expect.closeTo(0.2), isHot: false, primary: tier(20, 0.02), replicas: tier(180, 0.11) };
    const hot = { share: expect.closeTo(0.4), isHot: true, primary: tier(40, 0.04), replicas: tier(360, 0.22) };
    expect(columns).toMatchObject([hot, even, even, even]);
    expect(report.data.sharding[0]?.perShard[1]?.replicaUtilization).toBeCloseTo(0.11, 6);
    expect(sharesWithoutReport).toEqual([0.4, even.share, even.share, even.share]);
  });

  it("has one column for a replicated database without shards", () => {
    const { columns } = diagramOf({ replicasPerShard: 2, readFrom: "both" });
    expect(columns).toMatchObject([{ share: 1, isHot: false, primary: tier(400, 0.4), replicas: tier(600, 0.4) }]);
  });

  it("folds the shards that don't fit into the last column", () => {
    const { columns } = diagramOf({ shards: 1000 });
    expect(columns).toHaveLength(8);
    expect(columns.at(-1)).toMatchObject({
      title: "8–1,000, each",
      count: 993,
      primary: tier(1, 0.001),
      replicas: null,
    });
    expect(columns.some(({ isHot }) => isHot)).toBe(false);
  });

  it("shows a failed shard as down during a simulation, and scales the others to the busiest one that's up", () => {
    const live = { arrivalsPerSecond: 1000, offeredUtilization: 0.3, instancesUp: 2, instancesDown: 1 } as LiveNode;
    const columns = shardColumns([0.6, 0.3, 0.1], simulatedLoad(live, undefined, { shards: 3, replicasPerShard: 0 }));
    expect(columns.map(({ primary }) => primary?.utilization)).toEqual([null, 0.3, expect.closeTo(0.1)]);
  });
});

it.each([
  [{ shards: 2 }, /^If a primary fails, requests to its shard fail for .+ until it's repaired\. Other shards/],
  [{ shards: 2, standbys: 1 }, /requests to its shard fail for .+ until a standby is promoted/],
  [{ replicasPerShard: 1, readFrom: "replicas" }, /^If the primary fails, writes fail for .+ a replica is promoted\.$/],
])("describePrimaryFailure names the remedy for %o", (settings, sentence) => {
  expect(diagramOf(settings).failure).toMatch(sentence);
});

it("layoutShardDiagram stays within 920 × 460 and has a slot for a replica at every size", () => {
  for (const shards of [1, 2, 3, 5, 7, 8, 64, 1024]) {
    for (const replicasPerShard of [0, 1, 2, 3, 15]) {
      const { width, height, replicaSlots } = layoutShardDiagram({ shards, replicasPerShard });
      expect(width).toBeLessThanOrEqual(920);
      expect(height).toBeLessThanOrEqual(460);
      expect(replicaSlots).toBeGreaterThanOrEqual(Math.min(2, replicasPerShard));
    }
  }
});
