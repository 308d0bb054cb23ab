import { formatDurationMs, formatPercent, formatRateOf } from "#src/core/util/format.ts";
import { minutesPerAverageYear } from "../failure-impact.ts";
import type { FailureRule } from "../failure-rule.ts";
import { findStaleReads } from "../stale-reads.ts";

/** A stale read probability below this isn't reported, because sources of lag that the model omits matter more. */
const negligibleProbability = 0.001;

export const replicaLagRule: FailureRule<object> = {
  id: "database.replica-lag",
  title: "Stale replica reads",
  waitsForReview: true,
  firesWhen: "A journey requires read-your-writes or strong consistency, but reads from asynchronous replicas.",
  source: "Kleppmann 2017, Designing Data-Intensive Applications, ch. 5: problems with replication lag.",
  check({ node, design }) {
    const replicas = node.callees.filter(({ replica }) => replica?.mode === "asynchronous");
    const stale = findStaleReads(design, "replica", new Set(replicas.map(({ to }) => to.id)));
    if (stale === null) return null;
    const lags = replicas.flatMap(({ replica }) => replica?.lagMs.p99 ?? []);
    const lagMsP99 = lags.length < replicas.length ? null : Math.max(...lags);
    const lagSummary =
      (stale.staleAfterTenMs ?? 1) < negligibleProbability
        ? `Under normal load, p99 replication lag is ${formatDurationMs(lagMsP99)}.`
        : `A read 10 ms after a write is stale with a probability of ${formatPercent(stale.staleAfterTenMs)} (up to ${formatRateOf(stale.staleReadsPerSecond, "reads")}).`;
    return {
      title: `Users may not see their own writes to ${node.name}`,
      nodes: replicas.map(({ to }) => to.id),
      edges: replicas.map(({ id }) => id),
      budgetImpact: { journeys: stale.journeys, degraded: 1, minutesPerYear: minutesPerAverageYear },
      evidence: {
        staleProbability: stale.staleAfterTenMs,
        staleReadsPerSecond: stale.staleReadsPerSecond,
        lagMsP99,
      },
      impact: `Replicas serve ${stale.names.join(", ")}. ${lagSummary} A long transaction or write burst can raise the lag to seconds or minutes. To model that, set the lag as the network latency of the replication connection.`,
      detection:
        lagMsP99 === null
          ? "Continuously growing replication lag."
          : `Replication lag above ${formatDurationMs(2 * lagMsP99)}, twice the current p99.`,
      response: "Route these reads to the primary until the replicas catch up.",
      prevention:
        "After a user's write, read from the primary for a short time, or wait until the replica applies the write.",
    };
  },
};
