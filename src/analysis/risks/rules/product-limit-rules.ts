import { productTimeoutOf } from "#src/core/component-api/redelivery.ts";
import { consumersOf } from "#src/core/component-api/rules/broker/broker-helpers.ts";
import {
  degrades,
  failsConstantly,
  hangMinutesPerYear,
  minutesPerAverageYear,
} from "#src/core/component-api/rules/failure-impact.ts";
import { maxCallDurationMs, roundUpToNice } from "#src/core/component-api/rules/fixes.ts";
import { isActiveSyncCall } from "#src/core/component-api/rules/node-queries.ts";
import type { NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { numericSetting } from "#src/core/component-api/rules/rule-helpers.ts";
import { asDistribution, shapeOf } from "#src/core/component-api/service-time-distribution.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { quantile } from "#src/core/engine/latency/quantile.ts";
import { distributionOfTime } from "#src/core/engine/latency/service-time-distribution.ts";
import { maxOf, sumBy } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs } from "#src/core/util/format.ts";
import { nodeRule } from "../evaluation/structural-rule.ts";

/** Returns the mean execution time, including direct downstream calls and excluding queueing delay. */
function meanRunMs(node: NodeFacts): number {
  const { demandPerSecond } = node.metrics;
  const calls = node.callees
    .filter(isActiveSyncCall)
    .map(({ to, callsPerSecond }) => ((to.metrics.residenceMs.mean ?? 0) * callsPerSecond) / demandPerSecond);
  // The calls may run in parallel, so only the longest one is counted.
  return (numericSetting(node, "latencyMs") ?? 0) + Math.max(0, ...calls);
}

/** Like `meanRunMs`, but uses the component's p99 service time. */
function p99RunMs(node: NodeFacts): number {
  const meanMs = ((numericSetting(node, "concurrency") ?? 0) / (numericSetting(node, "capacityPerSecond") ?? 1)) * 1000;
  const distribution = distributionOfTime({
    meanMs,
    ...shapeOf(
      asDistribution(node.settings["serviceTimeDistribution"]),
      meanMs,
      numericSetting(node, "variability") ?? 0,
    ),
  });
  return meanRunMs(node) - meanMs + quantile(distribution, 0.99);
}

/** The p99 execution time exceeds the provider's limit. */
export const runLimit = nodeRule({
  id: "structure.run-limit",
  category: "timeout",
  harm: "failing",
  source: "AWS Lambda Developer Guide: quotas.",
  check(node) {
    const limitMs = numericSetting(node, "longestRunMs");
    if (limitMs === null || node.metrics.demandPerSecond === 0) return null;
    const runMs = p99RunMs(node);
    if (runMs <= limitMs) return null;
    return {
      budgetImpact: failsConstantly(0.01),
      title: `${node.name} exceeds its execution time limit`,
      evidence: { longestRunMs: limitMs, runMsP99: runMs },
      impact: `Its p99 execution time is ${formatDurationMs(runMs)}, and the limit is ${formatDurationMs(limitMs)}. Invocations that time out lose their work but are still billed.`,
      detection: `Invocations of ${node.name} time out.`,
      response: "Run the large jobs on a server.",
      prevention: "Split the work into steps, or move it to workers behind a queue.",
    };
  },
});

/** A consumer's p99 processing time, or a call with its retries, exceeds the broker's visibility timeout. */
export const shortVisibilityTimeout = nodeRule({
  id: "queue.late-confirmation",
  category: "duplicates",
  harm: "degradation",
  source: "Amazon SQS Developer Guide: visibility timeout; RabbitMQ documentation: consumers.",
  check(node) {
    const setMs = isGuessed(node.definition, "visibilityTimeoutMs")
      ? null
      : numericSetting(node, "visibilityTimeoutMs");
    const limitMs = setMs ?? productTimeoutOf(node.settings)?.timeoutMs ?? null;
    if (limitMs === null || node.settings["deliveryGuarantee"] === "at-most-once") return null;
    return consumersOf(node).flatMap(({ to, callsPerSecond }) => {
      const runMs = callsPerSecond === 0 ? 0 : p99RunMs(to);
      const longestMs = callsPerSecond === 0 ? 0 : maxOf(to.callees, maxCallDurationMs, runMs);
      if (longestMs <= limitMs) return [];
      const isRoutine = runMs > limitMs;
      return {
        nodes: [to],
        isConfigured: true,
        budgetImpact: { degraded: 0.01, minutesPerYear: isRoutine ? minutesPerAverageYear : hangMinutesPerYear },
        ...(setMs === null && { assumes: ["visibilityTimeoutMs"] }),
        title: `${node.name} ${setMs === null ? "may redeliver" : "redelivers"} messages that ${to.name} is still processing`,
        evidence: { visibilityTimeoutMs: limitMs, runMsP99: runMs },
        impact: `${isRoutine ? `The p99 processing time is ${formatDurationMs(runMs)}` : `One call and its retries can take ${formatDurationMs(longestMs)}`}. After the ${setMs === null ? "default " : ""}${formatDurationMs(limitMs)} visibility timeout, another worker receives the message and processes it again. ${setMs === null ? "The metrics assume that you raise or extend the timeout." : "The metrics include that work."}`,
        detection: "Messages are received more than once without any failure.",
        response: "Raise the visibility timeout.",
        prevention: `Set the visibility timeout to ${formatDurationMs(roundUpToNice(2 * longestMs))}, or have workers extend it while processing.`,
      };
    });
  },
});

/** Message rate × processing time exceeds the queue's in-flight limit. */
export const inFlightLimit = nodeRule({
  id: "queue.in-flight",
  category: "configuration",
  harm: "failing",
  source: "Amazon SQS Developer Guide: visibility timeout; Little 1961.",
  check(node) {
    const maxInFlight = numericSetting(node, "maxInFlight");
    if (maxInFlight === null) return null;
    const needed = sumBy(consumersOf(node), (call) => (call.callsPerSecond * meanRunMs(call.to)) / 1000);
    if (needed <= maxInFlight) return null;
    return {
      budgetImpact: degrades(minutesPerAverageYear),
      title: `${node.name} reaches its in-flight message limit`,
      evidence: { messagesInFlight: needed, maxInFlight },
      impact: `Consumers need ${formatCount(needed)} messages in flight, but the limit is ${formatCount(maxInFlight)}. Adding workers won't help.`,
      detection: `${node.name} has nearly ${formatCount(maxInFlight)} messages in flight.`,
      response: "Request a higher limit from the provider.",
      prevention: "Split the messages across multiple queues.",
    };
  },
});
