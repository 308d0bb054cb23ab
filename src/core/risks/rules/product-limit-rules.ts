import { productTimeoutOf } from "#src/core/component-api/redelivery.ts";
import { consumersOf } from "#src/core/component-api/rules/broker/broker-helpers.ts";
import { hangMinutesPerYear, minutesPerAverageYear } from "#src/core/component-api/rules/failure-impact.ts";
import { maxCallDurationMs, roundUpToNice } from "#src/core/component-api/rules/fixes.ts";
import type { NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { numericSetting } from "#src/core/component-api/rules/rule-helpers.ts";
import { asDistribution, shapeOf } from "#src/core/component-api/service-time-distribution.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { quantile } from "#src/core/engine/latency/quantile.ts";
import { distributionOfTime } from "#src/core/engine/latency/service-time-distribution.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs } from "#src/core/util/format.ts";
import type { StructuralRule } from "../evaluation/structural-rule.ts";

/** Returns the mean execution time, including direct downstream calls and excluding queueing delay. */
function meanRunMs(node: NodeFacts): number {
  const { arrivalsPerSecond } = node.metrics;
  const calls = node.callees
    .filter(({ mode, callsPerSecond }) => mode === "synchronous" && callsPerSecond > 0)
    .map(({ to, callsPerSecond }) => ((to.metrics.residenceMs.mean ?? 0) * callsPerSecond) / arrivalsPerSecond);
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

const runLimit: StructuralRule = {
  id: "structure.run-limit",
  title: "Function exceeds its execution time limit",
  waitsForReview: true,
  firesWhen: "The p99 execution time exceeds the provider's limit.",
  source: "AWS Lambda Developer Guide: quotas.",
  check: ({ design }) =>
    design.nodes.flatMap((node) => {
      const limitMs = numericSetting(node, "longestRunMs");
      if (limitMs === null || node.metrics.arrivalsPerSecond === 0) return [];
      const runMs = p99RunMs(node);
      if (runMs <= limitMs) return [];
      return {
        nodes: [node.id],
        budgetImpact: { lost: 0.01, minutesPerYear: minutesPerAverageYear },
        title: `${node.name} exceeds its execution time limit`,
        evidence: { longestRunMs: limitMs, runMsP99: runMs },
        impact: `Its p99 execution time is ${formatDurationMs(runMs)}, and the limit is ${formatDurationMs(limitMs)}. Invocations that time out lose their work but are still billed.`,
        detection: `Invocations of ${node.name} time out.`,
        response: "Run the large jobs on a server.",
        prevention: "Split the work into steps, or move it to workers behind a queue.",
      };
    }),
};

const shortVisibilityTimeout: StructuralRule = {
  id: "queue.late-confirmation",
  title: "Visibility timeout is too short",
  waitsForReview: true,
  firesWhen: "A consumer's p99 processing time, or a call with its retries, exceeds the broker's visibility timeout.",
  source: "Amazon SQS Developer Guide: visibility timeout; RabbitMQ documentation: consumers.",
  check: ({ design }) =>
    design.nodes.flatMap((node) => {
      const setMs = isGuessed(node.definition, "visibilityTimeoutMs")
        ? null
        : numericSetting(node, "visibilityTimeoutMs");
      const limitMs = setMs ?? productTimeoutOf(node.settings)?.timeoutMs ?? null;
      if (limitMs === null || node.settings["deliveryGuarantee"] === "at-most-once") return [];
      return consumersOf(node).flatMap(({ to, callsPerSecond }) => {
        const runMs = callsPerSecond === 0 ? 0 : p99RunMs(to);
        const longestMs = callsPerSecond === 0 ? 0 : Math.max(runMs, ...to.callees.map(maxCallDurationMs));
        if (longestMs <= limitMs) return [];
        const isRoutine = runMs > limitMs;
        return {
          nodes: [node.id, to.id],
          minSeverity: "medium",
          ...(to.definition.guessed && { maxSeverity: "medium" }),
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
    }),
};

const inFlightLimit: StructuralRule = {
  id: "queue.in-flight",
  title: "In-flight message limit exceeded",
  waitsForReview: true,
  firesWhen: "Message rate × processing time exceeds the queue's in-flight limit.",
  source: "Amazon SQS Developer Guide: visibility timeout; Little 1961.",
  check: ({ design }) =>
    design.nodes.flatMap((node) => {
      const maxInFlight = numericSetting(node, "maxInFlight");
      if (maxInFlight === null) return [];
      const needed = sumBy(consumersOf(node), (call) => (call.callsPerSecond * meanRunMs(call.to)) / 1000);
      if (needed <= maxInFlight) return [];
      return {
        nodes: [node.id],
        budgetImpact: { degraded: 1, minutesPerYear: minutesPerAverageYear },
        title: `${node.name} reaches its in-flight message limit`,
        evidence: { messagesInFlight: needed, maxInFlight },
        impact: `Consumers need ${formatCount(needed)} messages in flight, but the limit is ${formatCount(maxInFlight)}. Adding workers won't help.`,
        detection: `${node.name} has nearly ${formatCount(maxInFlight)} messages in flight.`,
        response: "Request a higher limit from the provider.",
        prevention: "Split the messages across multiple queues.",
      };
    }),
};

export const productLimitRules: readonly StructuralRule[] = [runLimit, shortVisibilityTimeout, inFlightLimit];
