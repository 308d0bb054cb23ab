import { byDefinition, optionalQuantity } from "#src/core/design/setting-builders.ts";
import { formatDurationMs } from "#src/core/util/format.ts";
import { minutesPerAverageYear } from "./rules/failure-impact.ts";
import type { FailureRule } from "./rules/failure-rule.ts";
import { upstreamNodes } from "./rules/node-queries.ts";

export const longestAnswerMs = optionalQuantity({
  title: "Response timeout",
  unit: "ms",
  minimum: 1,
  maximum: 1e9,
  help: "Slower requests fail regardless of the caller's timeout. Doesn't affect metrics, but journeys that exceed it are reported as a risk.",
  source: byDefinition,
  group: "Failure",
  advanced: true,
});

export const gatewayTimeoutRule: FailureRule<{ readonly longestAnswerMs: number | null }> = {
  id: "gateway.answer-limit",
  title: "Gateway timeout",
  waitsForReview: false,
  firesWhen: "The p99 latency of user requests through the component exceeds its response timeout.",
  source: "Nygard 2018, Release It!, ch. 5: timeouts.",
  check({ node, settings: { longestAnswerMs: limitMs } }) {
    // Skip a gateway that is behind a service or broker, because the journey's latency doesn't reflect that call's
    // latency.
    if (limitMs === null || [...upstreamNodes(node)].some(({ role }) => role === "server" || role === "broker"))
      return null;
    const timedOut = node.visits.flatMap(({ journey }) => {
      const { p99 } = journey.latencyMs;
      return p99 !== null && p99 > limitMs ? [{ journey, p99 }] : [];
    });
    const [worst] = timedOut.sort((first, second) => second.p99 - first.p99);
    if (worst === undefined) return null;
    const { journey, p99 } = worst;
    return {
      title: `${node.name} times out on ${journey.name}`,
      budgetImpact: {
        journeys: new Map(timedOut.map((one) => [one.journey.id, 0.01])),
        lost: 0.01,
        minutesPerYear: minutesPerAverageYear,
      },
      evidence: { longestAnswerMs: limitMs, latencyMsP99: p99 },
      impact: `The timeout is ${formatDurationMs(limitMs)}, but p99 latency is ${formatDurationMs(p99)}. Slower requests fail while the backend continues to process them.`,
      detection: `HTTP 504 responses from ${node.name}.`,
      response: "Return a partial response at half the timeout.",
      prevention: "Accept the request, process it from a queue, and let the caller poll for the result.",
    };
  },
};
