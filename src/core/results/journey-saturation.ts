import type { AnalysisReport, JourneyReport, SaturationPointReport } from "./analysis-report.ts";

/** Returns the first saturation point that a journey waits for. One behind a queue doesn't affect its latency. */
export function saturationOf(
  { breakingLoads }: Pick<AnalysisReport, "breakingLoads">,
  { syncNodes }: Pick<JourneyReport, "syncNodes">,
): SaturationPointReport | undefined {
  return breakingLoads.find(({ node }) => syncNodes.includes(node));
}

/** Returns sample loads from near zero to past a saturation point, spaced more closely near that point. */
export function curveLoads(maxLoad: number | null): readonly number[] {
  const limit = maxLoad ?? 1;
  const fractions = [
    0.02, 0.1, 0.2, 0.3, 0.4, 0.5, 0.58, 0.66, 0.72, 0.78, 0.83, 0.87, 0.9, 0.93, 0.95, 0.965, 0.98, 0.99, 0.995, 1.05,
    1.2, 1.4,
  ];
  return fractions.map((fraction) => fraction * limit);
}
