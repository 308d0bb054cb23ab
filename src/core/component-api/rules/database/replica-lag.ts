import { formatDurationMs, formatPercent, formatRateOf } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { degrades, minutesPerAverageYear } from "../failure-impact.ts";
import type { FailureRule, Finding, RuleContext } from "../failure-rule.ts";
import { findStaleReads } from "../stale-reads.ts";

/** A stale read probability below this isn't reported, because sources of lag that the model omits matter more. */
const negligibleProbability = 0.001;

function checkReplicaLag({ node, design }: RuleContext<object>, advice: Partial<Finding> = {}): Finding | null {
  const replicas = node.callees.filter(({ replica }) => replica?.mode === "asynchronous");
  const stale = findStaleReads(design, "replica", new Set(replicas.map(({ to }) => to.id)));
  if (stale === null) return null;
  const { names, journeys, staleAfterTenMs, staleReadsPerSecond } = stale;
  const lags = replicas.flatMap(({ replica }) => replica?.lagMs.p99 ?? []);
  const lagMsP99 = lags.length < replicas.length ? null : Math.max(...lags);
  const lagSummary =
    (staleAfterTenMs ?? 1) < negligibleProbability
      ? `Under normal load, p99 replication lag is ${formatDurationMs(lagMsP99)}.`
      : `A read 10 ms after a write is stale with a probability of ${formatPercent(staleAfterTenMs)} (up to ${formatRateOf(staleReadsPerSecond, "reads")}).`;
  return {
    title: `Users may not see their own writes to ${node.name}`,
    nodes: replicas.map(({ to }) => to),
    edges: replicas,
    budgetImpact: degrades(minutesPerAverageYear, journeys),
    evidence: { staleProbability: staleAfterTenMs, staleReadsPerSecond, lagMsP99 },
    impact: `Replicas serve ${joinWithAnd(names)}. ${lagSummary} A long transaction or write burst can raise the lag to seconds or minutes. To model that, set the lag as the network latency of the replication connection.`,
    detection:
      lagMsP99 === null
        ? "Continuously growing replication lag."
        : `Replication lag above ${formatDurationMs(2 * lagMsP99)}, twice the current p99.`,
    response: "Route these reads to the primary until the replicas catch up.",
    prevention:
      "After a user's write, read from the primary for a short time, or wait until the replica applies the write.",
    ...advice,
  };
}

export const replicaLagRule: FailureRule<object> = {
  id: "database.replica-lag",
  category: "consistency",
  harm: "degradation",
  title: "Stale replica reads",
  firesWhen: "A journey requires read-your-writes or strong consistency, but reads from asynchronous replicas.",
  source: "Kleppmann 2017, Designing Data-Intensive Applications, ch. 5: problems with replication lag.",
  supersedes: ["structure.read-after-write"],
  check: checkReplicaLag,
};

export const eventualConsistencyRule: FailureRule<object> = {
  id: "storage.eventual-consistency",
  category: "consistency",
  harm: "degradation",
  title: "Stale read after write",
  firesWhen: "A journey requires read-your-writes or strong consistency, but reads from an asynchronous replica.",
  source: "Vogels 2009, Eventually Consistent (CACM 52).",
  supersedes: ["structure.read-after-write"],
  check: (context) =>
    checkReplicaLag(context, {
      detection: "HTTP 404 responses for newly created objects.",
      response: "Fall back to the primary if a replica doesn't have the object.",
      prevention: "Give each version a new object key, or read from the primary.",
    }),
};
