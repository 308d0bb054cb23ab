import type { PreparedAnalysis } from "#src/core/compile/analyze.ts";
import { quantiles } from "#src/core/engine/latency/quantile.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import type { LatencyContributor } from "./instance-plan.ts";
import type { PlanLatencyTarget } from "./trial-solver.ts";

/** Computes each SLO's latency percentile at zero load, which is a lower bound for any instance count. */
export function computeUnloadedLatencies(
  analysis: PreparedAnalysis,
  targets: readonly PlanLatencyTarget[],
): readonly number[] {
  const solution = solveModel(analysis.prepared, 0, { details: false });
  return targets.map(({ journey, percentile }) => {
    const distribution = solution.journeys[journey]?.distribution ?? null;
    return distribution === null ? Number.POSITIVE_INFINITY : (quantiles(distribution, [percentile / 100])[0] ?? 0);
  });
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
  return contributors.filter((entry) => total(entry) > 0).sort((a, b) => compare(total(b), total(a)));
}

function compare(a: number, b: number): number {
  return a === b ? 0 : a - b;
}
