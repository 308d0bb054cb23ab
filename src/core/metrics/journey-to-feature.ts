import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { journeySteps } from "./journey-steps.ts";

/**
 * Returns the ID of the journey that teaches the most about a design: one that misses its SLO, or else the one with the
 * longest path. Returns null if there are no journeys.
 */
export function journeyToFeature(journeys: readonly JourneyReport[]): string | null {
  const scores = journeys.map(scoreOf);
  return journeys[scores.indexOf(Math.max(...scores))]?.id ?? null;
}

/** A step has a badge and a latency, so it counts for more than async work. An SLO gives the tiles a verdict to show. */
function scoreOf({ flow, offeredPerSecond, targets, meetsTargets }: JourneyReport): number {
  if (flow === undefined || offeredPerSecond === 0) return 0;
  const { steps, nodeIds } = journeySteps(flow);
  return 2 * steps.length + nodeIds.size + (targets.length > 0 ? 4 : 0) + (meetsTargets ? 0 : 1000);
}
