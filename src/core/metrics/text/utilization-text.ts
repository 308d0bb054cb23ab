import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import type { NodeReport, SaturationPointReport } from "#src/core/results/analysis-report.ts";
import { isHeldBack, isThrottled, type NodeDemand, type NodeLoad } from "#src/core/results/loads-report.ts";
import { formatCount, formatDurationMs, formatRate, formatUtilization, inSentence } from "#src/core/util/format.ts";

type Demand = Pick<NodeDemand, "demandUtilization" | "blockedBy">;

/** Returns "63%", or "blocked by Orders DB", because a blocked component's percentage only measures the wait. */
export function formatNodeUtilization(design: Design, { demandUtilization, blockedBy }: Demand): string {
  return blockedBy === undefined ? formatUtilization(demandUtilization) : `blocked by ${nodeName(design, blockedBy)}`;
}

/** Like `formatNodeUtilization`, for text that has no label beside it: "63% utilization". */
export function describeUtilization(design: Design, demand: Demand): string {
  return `${formatNodeUtilization(design, demand)}${demand.blockedBy === undefined ? " utilization" : ""}`;
}

/** Explains a card's rate that's higher than that of its connections. Returns null if all demand arrives. */
export function describeHeldBackDemand(node: NodeLoad): string | null {
  if (!isHeldBack(node) || node.blockedBy !== undefined) return null;
  return `The rate and utilization count the full demand of ${formatRate(node.demandPerSecond)}. Only ${formatRate(node.arrivalsPerSecond)} arrive, because the rest fail or wait upstream.`;
}

export type LoadState = "ok" | "near" | "over";

/** Returns "over" for the cause of an overload, and "near" if the node is blocked, throttled, or above its target. */
export function loadStateOf(node: NodeLoad): LoadState {
  const { saturated, demandUtilization, blockedBy, blocksCallers } = node;
  if (blockedBy !== undefined || (isThrottled(node) && !blocksCallers)) return "near";
  return saturated || blocksCallers ? "over" : utilizationState(demandUtilization);
}

export function utilizationState(utilization: number): LoadState {
  if (utilization >= 1) return "over";
  return utilization > utilizationTarget ? "near" : "ok";
}

/** Names the resource that saturates first, such as "connections to Store". Returns null if it's the node's servers. */
export function formatLimitingResource(
  design: Design,
  { resource, edge }: SaturationPointReport,
  node?: Pick<NodeReport, "resources" | "limitingResource">,
): string | null {
  if (resource === "servers") return null;
  if (resource === "rate-limit") {
    const limit = node?.resources?.find(({ title }) => title === node.limitingResource);
    return limit?.quotaType === undefined ? "rate limit" : inSentence(limit.title);
  }
  const target = edge === null ? undefined : design.edges.get(edge)?.target;
  const name = target === undefined ? "" : ` to ${nodeName(design, target)}`;
  return `${resource}${name}`;
}

/** Describes how a node's backlog builds and drains over a peak. Returns null if peaks build none. */
export function describePeakBacklog({ peakBacklog, backlog }: NodeReport): string | null {
  if (peakBacklog === undefined) return null;
  const { pattern, overloadMs, maxBacklog, maxDelayMs, drainMs } = peakBacklog;
  const [subject, peak] = pattern === "daily" ? ["The daily peak", "peak"] : ["An average burst", "burst"];
  const count = `${formatCount(Math.round(maxBacklog))} ${backlog === null ? "requests" : "messages"}`;
  const ending =
    drainMs === null
      ? `The backlog doesn't drain before the next ${peak}, so it grows without bound.`
      : `The backlog then drains in ${formatDurationMs(drainMs)}.`;
  return `${subject} exceeds its capacity for ${formatDurationMs(overloadMs)} and queues ${count}, which wait up to ${formatDurationMs(maxDelayMs)}. ${ending}`;
}
