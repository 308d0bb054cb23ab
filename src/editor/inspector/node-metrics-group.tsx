import type { JSX } from "react";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { replicaSetNode, replicasPerShardOf } from "#src/analysis/compile/resolve/replica-sets.ts";
import { availableCacheMetrics, cacheMetrics } from "#src/analysis/metrics/definitions/cache-metrics.ts";
import { formatMetricCompact } from "#src/analysis/metrics/definitions/metric-definition.ts";
import { nodeMetrics } from "#src/analysis/metrics/definitions/node-metrics.ts";
import type { LiveNode } from "#src/analysis/metrics/simulation/live-state.ts";
import { busyFraction } from "#src/analysis/metrics/simulation/live-state.ts";
import { describeUtilization } from "#src/analysis/metrics/text/utilization-text.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { withReplicaLoads } from "#src/core/results/loads-report.ts";
import { findById } from "#src/core/util/collections.ts";
import { capitalize, formatRateOf, formatUtilization } from "#src/core/util/format.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { BlockView } from "#src/editor/shared/block-view.tsx";
import { metricEntries } from "#src/editor/shared/metric-entry.tsx";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useSession } from "#src/editor/ui-store/use-session.ts";
import { shardTable } from "#src/io/report/tables/shard-table.ts";
import styles from "./inspector.module.css";
import { InspectorGroup } from "./inspector-group.tsx";
import { MetricGroup } from "./metric-group.tsx";
import { NodeMetrics } from "./node-metrics.tsx";

interface NodeMetricsGroupProps {
  readonly node: DesignNode;
}

export function NodeMetricsGroup({ node }: NodeMetricsGroupProps): JSX.Element | null {
  const summary = useSession((state) => summarizeMetrics(state, node.id));
  const live = useUi(playbackSlice, (state) => state.live?.nodes.get(node.id));
  if (summary === null) return null;
  const liveSummary = live === undefined ? null : summarizeLive(live);
  return (
    <InspectorGroup title="Metrics" summary={liveSummary ?? summary} openSummary={liveSummary}>
      {replicasPerShardOf(node.settings) > 0 ? (
        <>
          <NodeMetrics node={node} title="Primary only" />
          <NodeMetrics node={replicaSetNode(node)} title="Replicas only, including replicated writes" />
        </>
      ) : (
        <NodeMetrics node={node} />
      )}
      <ShardTable node={node} />
      <CacheMetricsSection node={node} />
    </InspectorGroup>
  );
}

/** Like the card, it describes a database's primaries or its replicas, whichever are busier. */
function summarizeMetrics({ report, design }: SessionState, id: string): string | null {
  const row = findById(withReplicaLoads(report?.nodes.filter((each) => each.id.startsWith(id)) ?? []), id);
  if (row === undefined) return null;
  if (!hasTraffic(design)) return "No traffic yet";
  if (row.capacityPerSecond === null) return formatRateOf(row.demandPerSecond);
  const received = row.backlog?.receivedPerSecond;
  const scope = received === undefined ? "" : ` at ${formatRateOf(received)}`;
  if (row.residenceMs.p99 === null) return capitalize(describeUtilization(design, row));
  return `p99 ${formatMetricCompact(nodeMetrics["residenceMs.p99"], row)}${scope}`;
}

function summarizeLive({ isDown, arrivalsPerSecond, offeredUtilization }: LiveNode): string {
  if (isDown) return "Simulated: down";
  const utilization =
    offeredUtilization === null ? "" : `${formatUtilization(busyFraction({ offeredUtilization }))} busy, `;
  return `Simulated: ${utilization}${formatRateOf(arrivalsPerSecond)}`;
}

function ShardTable({ node }: NodeMetricsGroupProps): JSX.Element | null {
  const design = useDesign();
  const sharding = useSession((state) =>
    state.report?.data.sharding.find(({ perShard }) => perShard.every((shard) => shard.node === node.id)),
  );
  return sharding === undefined ? null : (
    <BlockView blocks={shardTable(design, sharding).filter(({ type }) => type === "table")} />
  );
}

function CacheMetricsSection({ node }: NodeMetricsGroupProps) {
  const { id, name = id } = node;
  const cache = useSession((state) => findById(state.report?.nodes, id)?.cache);
  if (cache === undefined) return null;
  const keys = availableCacheMetrics(cache).map(([key]) => key);
  return (
    <section className={styles["section"]}>
      <MetricGroup title="Cached content">
        {metricEntries(cacheMetrics, cache, name, keys, { of: "cache", id })}
      </MetricGroup>
    </section>
  );
}
