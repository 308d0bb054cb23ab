import { metricHeading } from "#src/analysis/metrics/definitions/metric-definition.ts";
import { shardMetrics } from "#src/analysis/metrics/definitions/shard-metrics.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import type { ShardingReport } from "#src/core/results/data-store-report.ts";
import { formatCount } from "#src/core/util/format.ts";
import type { Blocks } from "../document.ts";
import { metricCells, titledTable } from "./data-table.ts";

const names = ["utilization", "replicaUtilization", "replicationLagMs", "failoverMs", "monthlyCost"] as const;

/** Empty if the shards are separate components, because the other tables already have a row for each. */
export function shardTable(design: Design, { shardKey, perShard, isFullyReplicated }: ShardingReport): Blocks {
  const id = perShard[0]?.node;
  if (id === undefined || isFullyReplicated || perShard.some(({ node }) => node !== id)) return [];
  const known = names.filter((name) => perShard.some((shard) => shardMetrics[name].read(shard) !== null));
  return titledTable(
    `Shards of ${nodeName(design, id)}${shardKey === null ? "" : ` by ${shardKey}`}`,
    perShard.map((shard) => {
      const { index, count, replicaUtilization } = shard;
      const { cell } = metricCells(shardMetrics, shard, { of: "shard", id, index });
      const noLag = replicaUtilization !== null && saturates(replicaUtilization) ? "unbounded" : "none";
      const cells = known.map((name) => [
        metricHeading(shardMetrics[name]),
        cell(name).value !== null ? cell(name) : name === "replicationLagMs" ? noLag : "down",
      ]);
      return {
        Shard: `${formatCount(index + 1)}${count === 1 ? "" : `–${formatCount(index + count)}, each`}`,
        ...Object.fromEntries(cells),
      };
    }),
  );
}
