import type { PreparedAnalysis } from "#src/analysis/compile/analyze.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import { descending } from "#src/core/util/collections.ts";

export interface LatencyContributor {
  readonly node: string;
  /** Service time plus fixed delay. */
  readonly serviceMs: number;
  /** Queueing delay. Null if unbounded. */
  readonly waitMs: number | null;
  /** Network time of calls to the component. */
  readonly networkMs: number;
}

/** Returns the mean latency per request by component, largest first. Omits components that add no latency. */
export function computeLatencyContributors(
  analysis: Pick<PreparedAnalysis, "compiled" | "prepared">,
  load: number,
  journey: number,
): readonly LatencyContributor[] {
  const solution = solveModel(analysis.prepared, load);
  const { nodeIds } = analysis.compiled.model;
  const contributors = (solution.journeys[journey]?.breakdown ?? []).map((entry) => ({
    node: nodeIds[entry.node] ?? "",
    serviceMs: entry.serviceMs + entry.delayMs,
    waitMs: entry.waitMs,
    networkMs: entry.networkMs,
  }));
  const total = ({ serviceMs, waitMs, networkMs }: LatencyContributor): number =>
    serviceMs + networkMs + (waitMs ?? Number.POSITIVE_INFINITY);
  return contributors.filter((entry) => total(entry) > 0).sort(descending(total));
}
