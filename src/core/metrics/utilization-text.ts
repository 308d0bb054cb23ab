import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { utilizationTarget } from "#src/core/results/analysis-report.ts";
import { isThrottled, type NodeLoad } from "#src/core/results/loads-report.ts";
import type { NodeDemand } from "#src/core/results/node-demand.ts";
import { formatUtilization } from "#src/core/util/format.ts";

type Demand = Pick<NodeDemand, "demandUtilization" | "blockedBy">;

/** Returns "63%", or "blocked by Orders DB", because a blocked component's percentage only measures the wait. */
export function formatNodeUtilization(design: Design, { demandUtilization, blockedBy }: Demand): string {
  return blockedBy === undefined ? formatUtilization(demandUtilization) : `blocked by ${nodeName(design, blockedBy)}`;
}

/** Like `formatNodeUtilization`, for text that has no label beside it: "63% utilization". */
export function describeUtilization(design: Design, demand: Demand): string {
  return `${formatNodeUtilization(design, demand)}${demand.blockedBy === undefined ? " utilization" : ""}`;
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
