import type { RetryStability } from "#src/core/engine/solve/retry-stability.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import type { SolvedDesign } from "./solved-design.ts";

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
