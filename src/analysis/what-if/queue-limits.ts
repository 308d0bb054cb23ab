// The limits that both the closed forms of an outage and the timeline apply to a backlog.

import { upstreamEdges } from "#src/analysis/compile/link/request-deadline.ts";
import type { ResolvedDesign, ResolvedEdge, ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { minOf } from "#src/core/util/collections.ts";

const unlimited = Number.POSITIVE_INFINITY;

export function isDelivery({ source, condition }: ResolvedEdge): boolean {
  return source.kind.role === "broker" && condition !== "fallback";
}

/** Returns the tightest size and retention limits of the brokers that deliver over these edges. */
export function brokerLimitsOf(deliveries: readonly ResolvedEdge[]) {
  const logs = deliveries.flatMap(({ source }) => source.kind.messageLog(source.rawSettings) ?? []);
  return {
    logs,
    maxMessages: minOf(logs, ({ maxMessages }) => maxMessages ?? unlimited),
    retentionMs: minOf(logs, ({ retentionMs }) => retentionMs ?? unlimited),
  };
}

/** Returns the time after which a caller upstream cancels a request that's queued at a node. */
export function canceledAfterMs({ edges }: ResolvedDesign, node: ResolvedNode): number {
  const cancels = upstreamEdges(edges, node).filter(({ cancelOnTimeout }) => cancelOnTimeout);
  return minOf(cancels, ({ timeoutMs }) => timeoutMs ?? unlimited);
}

export function retriesOf({ retries, retryBudget }: ResolvedEdge): number {
  return Math.min(retries, retryBudget ?? retries);
}

/** Returns the mean of the total pause before a number of retries, with exponential backoff. */
export function totalBackoffMs(
  { backoffMs, jitter }: Pick<ResolvedEdge, "backoffMs" | "jitter">,
  retries: number,
): number {
  return backoffMs * (2 ** retries - 1) * (jitter ? 0.5 : 1);
}
