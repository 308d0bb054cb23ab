import type { ReplicaReport } from "#src/core/results/data-report.ts";
import { formatDurationMs } from "#src/core/util/format.ts";
import type { MetricDefinition, MetricDefinitions } from "./metric-definition.ts";

const lagMetric = (title: string, percentile: keyof ReplicaReport["lagMs"]): MetricDefinition<ReplicaReport> => ({
  title,
  unit: "time",
  digits: 2,
  nullText: "unbounded",
  read: ({ lagMs }) => lagMs[percentile],
  formula:
    "half the network round trip + queueing delay + time to apply the write, measured from the original primary. It's 0 for synchronous replication, and unbounded if the replica can't keep up.",
});

export const replicaMetrics = {
  "lag.mean": lagMetric("mean replication lag", "mean"),
  "lag.p99": lagMetric("p99 replication lag", "p99"),
} satisfies MetricDefinitions<ReplicaReport>;

/** Defines the probability that a read `afterMs` after a write is stale. */
export const staleReadMetric = (
  afterMs: number,
): MetricDefinition<{ readonly staleAfter: ReplicaReport["staleAfter"] | null }> & { readonly title: string } => ({
  title: `stale reads ${formatDurationMs(afterMs)} after a write`,
  shortTitle: `Stale at ${formatDurationMs(afterMs)}`,
  unit: "share",
  digits: 2,
  nullText: "unbounded",
  read: ({ staleAfter }) => staleAfter?.find((sample) => sample.afterMs === afterMs)?.probability ?? null,
  formula:
    "For a replica, the probability that its lag exceeds this time. For a quorum, the probability that no responding replica has the write, which is 0 if write quorum + read quorum > replication factor.",
});
