import { collapseTimes } from "#src/core/engine/solve/limits/collapse-times.ts";
import type { RetryStability } from "#src/core/engine/solve/limits/retry-stability.ts";
import type { SaturationLoad } from "#src/core/engine/solve/limits/saturation-loads.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import { stageBudget } from "#src/core/engine/solve/solver-budget.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import type { SolverNode } from "#src/core/results/solver-report.ts";
import { minStableSeconds } from "#src/core/results/verdict-report.ts";
import { finiteOrNull } from "#src/core/util/numbers.ts";
import type { CompiledDesign } from "../compile-design.ts";
import type { SolvedDesign } from "./solved-design.ts";

/** Estimates how soon random bursts start a retry storm. */
export interface RetryCollapse {
  /** The mean time to collapse. Infinite if no retry storm can last, and null if there is no estimate. */
  secondsAt(node: number, load: number): number | null;
  /** The highest load at which every node lasts `minStableSeconds`, if that is below `maxLoad`. */
  limitBelow(maxLoad: number): { readonly node: number; readonly load: number } | null;
}

/** Adds the time to collapse to each node that retries can overload at this load. */
export function withCollapseTimes(
  nodes: readonly SolverNode[],
  collapse: RetryCollapse,
  load: number,
): readonly SolverNode[] {
  return nodes.map((node, index) => {
    const seconds = node.retryZone === null || node.retryZone === "safe" ? null : collapse.secondsAt(index, load);
    // The time is 0 if first attempts alone overload the node.
    if (seconds === null || seconds === 0) return node;
    return { ...node, timeToCollapseSeconds: finiteOrNull(seconds) };
  });
}

const TOLERANCE = 1e-3;

/** @param safeLoads The load up to which each node has capacity for every retry. */
export function retryCollapse(
  { resolved }: CompiledDesign,
  prepared: PreparedModel,
  saturationLoads: readonly SaturationLoad[],
  safeLoads: ReadonlyMap<number, number>,
): RetryCollapse {
  const timeMs = collapseTimes(prepared, saturationLoads, {
    ofEdge: (edge) => ({
      cancelsOnTimeout: resolved.edges[edge]?.cancelOnTimeout ?? false,
      retryBudget: resolved.edges[edge]?.retryBudget ?? null,
    }),
    ofNode: (node) => ({
      isLastComeFirst: resolved.nodes[node]?.serving?.discipline === "last-come",
      shedAfterMs: resolved.nodes[node]?.serving?.shedAfterMs ?? null,
    }),
  });
  let isAffordable = true;
  const secondsAt = (node: number, load: number): number | null => {
    if (load < (safeLoads.get(node) ?? Number.POSITIVE_INFINITY)) return Number.POSITIVE_INFINITY;
    const ms = isAffordable ? stageBudget(prepared, 1).run(() => timeMs(node, load)) : undefined;
    isAffordable = ms !== undefined;
    return ms == null ? null : ms / 1000;
  };
  const limitBelow = (maxLoad: number): ReturnType<RetryCollapse["limitBelow"]> => {
    let limit: ReturnType<RetryCollapse["limitBelow"]> = null;
    for (const [node, safeLoad] of safeLoads) {
      const lasts = (load: number): boolean => (secondsAt(node, load) ?? minStableSeconds) >= minStableSeconds;
      let low = safeLoad;
      let high: number = limit?.load ?? maxLoad;
      if (low >= high || lasts(high)) continue;
      while (high - low > TOLERANCE * high) {
        const middle = (low + high) / 2;
        if (lasts(middle)) low = middle;
        else high = middle;
      }
      limit = { node, load: low };
    }
    return limit;
  };
  return { secondsAt, limitBelow };
}

type RetryZone = Pick<NodeReport, "retryZone" | "retrySafeUpToLoad" | "retryStableUpToLoad">;

/**
 * Classifies a node's retry storm risk at this load as safe, vulnerable, or unstable, with the loads where that
 * changes. All fields are null if retries don't amplify its traffic.
 */
export function retryZone(
  { loadIndependent, solution: { load } }: SolvedDesign,
  stability: RetryStability | null,
  node: number,
  saturatedBy: NodeReport["saturatedBy"],
): RetryZone {
  const safe = loadIndependent.retrySafeLoads.get(node);
  if (safe === undefined) return { retryZone: null, retrySafeUpToLoad: null, retryStableUpToLoad: null };
  const isOverloadedFirst = stability?.nodes.includes(node) === true;
  const stable = isOverloadedFirst ? stability.load : null;
  const isUnstable = saturatedBy?.resource === "servers" || (stable !== null && load >= stable);
  return {
    retryZone: isUnstable ? "unstable" : load >= safe ? "vulnerable" : "safe",
    retrySafeUpToLoad: safe,
    retryStableUpToLoad: stable,
  };
}
