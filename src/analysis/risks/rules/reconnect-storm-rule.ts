import { fails } from "#src/core/component-api/rules/failure-impact.ts";
import { roundUpToNice } from "#src/core/component-api/rules/fixes.ts";
import { busyFractionOf, callRateOf, totalConcurrencyOf } from "#src/core/component-api/rules/node-queries.ts";
import type { NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { nodeFix, numericSetting } from "#src/core/component-api/rules/rule-helpers.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { formatCount, formatDurationMs, formatRate } from "#src/core/util/format.ts";
import { nodeRule } from "../evaluation/structural-rule.ts";

/** Estimate: an active client sends a message every 10 s. */
const assumedMessagesPerSecond = 0.1;
/** Estimate: a TLS handshake takes 1 ms of CPU, the same as the load balancer's default. */
const handshakesPerCorePerSecond = 1000;
const defaultJitterMs = 1000;
/** Estimate: a client that waits this long gives up and tries again, which sustains the storm. */
const connectTimeoutMs = 5000;
/** Estimate: a deployment or a network fault drops all connections monthly, and retries prolong it to 5 minutes. */
const stormMinutesPerYear = 12 * 5;
/** A longer delay is an outage of its own, so the design needs more capacity instead. */
const maxJitterMs = 600_000;

const backendKinds: ReadonlySet<string> = new Set(["service", "worker", "stream-processor", "serverless-function"]);

/**
 * If all clients of a WebSocket gateway reconnect together, the gateway or its authentication service falls more than
 * 5 s behind.
 */
export const reconnectStormRule = nodeRule({
  id: "structure.reconnect-storm",
  category: "retries",
  harm: "degradation",
  reads: "spare-capacity",
  source: "Nygard 2018, Release It!, ch. 4: dogpile; Brooker 2015, Exponential Backoff and Jitter.",
  check(node) {
    const { id, name, kind, metrics } = node;
    if (kind !== "websocket-gateway" || node.callers.some(({ from }) => from.kind === "rate-limiter")) return null;
    const messageRate = numericSetting(node, "messagesPerConnectionPerSecond");
    const connections = Math.round(
      messageRate === null ? clientRateOf(node) / assumedMessagesPerSecond : metrics.demandPerSecond / messageRate,
    );
    const [bottleneck, capacityPerSecond] = reconnectCapacityOf(node);
    const jitterMs = numericSetting(node, "reconnectJitterMs") ?? defaultJitterMs;
    const recoveryMs = (connections / capacityPerSecond) * 1000;
    // A component without spare capacity is already reported as overloaded.
    if (!Number.isFinite(recoveryMs) || capacityPerSecond < 0 || recoveryMs - jitterMs <= connectTimeoutMs) return null;
    const reconnectsPerSecond = (connections / jitterMs) * 1000;
    const reconnectJitterMs = 1000 * roundUpToNice(recoveryMs / 1000 / utilizationTarget);
    return {
      nodes: [bottleneck],
      at: [id],
      budgetImpact: fails(stormMinutesPerYear),
      title: `A reconnect storm overloads ${bottleneck.name}`,
      evidence: { connections, reconnectsPerSecond, capacityPerSecond, recoveryMs },
      impact: `If a restart or a network fault disconnects all ${formatCount(connections)} clients of ${name}, they reconnect at ${formatRate(reconnectsPerSecond)}, but ${bottleneck.name} can accept about ${formatRate(capacityPerSecond)}. Recovery takes at least ${formatDurationMs(recoveryMs)}, and longer as clients time out and retry.${messageRate === null ? " The client count assumes one message per client every 10 s." : ""}`,
      detection: `Open connections at ${name} drop, and then new connections and handshake errors spike.`,
      response: "Limit new connections at the load balancer, and raise the limit gradually.",
      prevention:
        "Have clients reconnect after a random delay, with exponential backoff. Drain instances gradually during deployments.",
      ...(reconnectJitterMs <= maxJitterMs && {
        fix: nodeFix(`Spread reconnects over ${formatDurationMs(reconnectJitterMs)}`, id, { reconnectJitterMs }),
      }),
    };
  },
});

/** Excludes pushes from the backend, whose rate says nothing about the number of clients. */
function clientRateOf({ callers }: NodeFacts): number {
  return callRateOf(callers.filter(({ from }) => from.role !== "broker" && !backendKinds.has(from.kind)));
}

/** Returns the component that limits new connections, and its rate. Each connection authenticates once. */
function reconnectCapacityOf(gateway: NodeFacts): readonly [NodeFacts, number] {
  const { availabilityFrom } = gateway.metrics;
  // The provider of a managed gateway handles the handshakes.
  const cores = availabilityFrom === "service-level" ? Number.POSITIVE_INFINITY : totalConcurrencyOf(gateway);
  let limit: readonly [NodeFacts, number] = [
    gateway,
    cores * handshakesPerCorePerSecond * (1 - busyFractionOf(gateway)),
  ];
  for (const { to } of gateway.callees) {
    const spare = (to.metrics.capacityPerSecond ?? Number.POSITIVE_INFINITY) - to.metrics.demandPerSecond;
    if (to.kind === "authentication-service" && spare < limit[1]) limit = [to, spare];
  }
  return limit;
}
