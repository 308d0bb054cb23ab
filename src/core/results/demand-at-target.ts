import type { EdgeReport } from "./analysis-report.ts";

/** Returns the rate that a connection's target gets over it, without the reads that go to its drawn replicas. */
export function demandAtTarget(edge: Pick<EdgeReport, "demandPerSecond" | "primaryDemandPerSecond">): number {
  return edge.primaryDemandPerSecond ?? edge.demandPerSecond;
}
