import { isOverloaded } from "#src/core/results/loads-report.ts";
import { findById } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs, formatRateOf } from "#src/core/util/format.ts";
import { minutesPerAverageYear } from "../failure-impact.ts";
import type { FailureRule, Finding } from "../failure-rule.ts";
import { addInstancesFix } from "../fixes.ts";
import { type BrokerRuleSettings, consumersOf } from "./broker-helpers.ts";

/** By convention, the backlog from a one-minute outage should drain within this time. */
const maxDrainMs = 3_600_000;

export const consumerLagRule: FailureRule<BrokerRuleSettings> = {
  id: "queue.consumer-lag",
  category: "headroom",
  harm: "degradation",
  metric: "utilization",
  limitsScaleIn: true,
  reads: "today",
  title: "Consumer lag",
  firesWhen:
    "Consumers need more than an hour to catch up after a one-minute outage, or fall behind without being overloaded themselves.",
  source: "Kleppmann 2017, Designing Data-Intensive Applications, ch. 11: slow consumers.",
  check({ node, design }) {
    return consumersOf(node).flatMap(({ to }): readonly Finding[] => {
      const { backlog, demandPerSecond, capacityPerSecond, instancesNeeded, waitsFor, blockedBy } = to.metrics;
      if (backlog === null || capacityPerSecond === null) return [];
      const { growthPerSecond, outageMinute, receivedPerSecond = demandPerSecond } = backlog;
      const isBacklogGrowing = growthPerSecond > 1e-6 * demandPerSecond;
      if (!isBacklogGrowing && (outageMinute.drainMs === null || outageMinute.drainMs <= maxDrainMs)) return [];
      // More consumers wouldn't help, and a nearly saturated dependency has its own finding.
      if (!isBacklogGrowing && backlog.limitedBy !== undefined) return [];
      const cause = findById(design.nodes, blockedBy ?? waitsFor ?? backlog.limitedBy);
      // The finding about an overloaded server already reports the backlog. That of a rate limit doesn't.
      const isBehindServer =
        cause !== undefined && isOverloaded(cause.metrics) && cause.metrics.limitBasis === undefined;
      if (isOverloaded(to.metrics) || isBehindServer) return [];
      return [
        {
          title: isBacklogGrowing
            ? `${to.name} can't keep up with ${node.name}`
            : `${to.name} is slow to drain a backlog in ${node.name}`,
          nodes: cause === undefined ? [to] : [to, cause],
          at: [node, to],
          cause: cause ?? to,
          ...(isBacklogGrowing && { category: "overload", harm: "failing" }),
          budgetImpact: {
            degraded: cause === undefined ? 1 : 0,
            minutesPerYear: isBacklogGrowing ? minutesPerAverageYear : (outageMinute.drainMs ?? 0) / 60_000,
          },
          evidence: {
            demandPerSecond,
            capacityPerSecond,
            backlogGrowthPerSecond: growthPerSecond,
            backlogAfterMinute: outageMinute.backlog,
            drainMs: outageMinute.drainMs,
          },
          impact: isBacklogGrowing
            ? `The queue receives ${formatRateOf(receivedPerSecond, "messages")}, but consumers handle ${formatRateOf(receivedPerSecond - growthPerSecond, "messages")}. The backlog grows by ${formatCount(Math.round(growthPerSecond * 3600))} messages per hour.${cause === undefined ? "" : ` The consumers are blocked on ${cause.name}.`}`
            : `A one-minute consumer outage leaves a backlog of ${formatCount(Math.round(outageMinute.backlog))} messages, which takes ${formatDurationMs(outageMinute.drainMs)} to drain.`,
          detection: `Oldest message age and queue depth in ${node.name} rising for five minutes.`,
          response:
            cause === undefined
              ? "Add consumers, or defer non-urgent work."
              : `Reduce the load on ${cause.name}. Additional consumers would also block on it.`,
          prevention:
            (cause && `Raise the capacity or the limit of ${cause.name}.`) ??
            to.quotaRemedy?.prevention ??
            to.fixedInstances ??
            `Run ${formatCount(to.metrics.instancesRecommended ?? instancesNeeded)} instances of ${to.name} to handle the load with headroom.`,
          ...(cause === undefined && addInstancesFix(to)),
        },
      ];
    });
  },
};
