import type { SaturationPointReport } from "#src/core/results/analysis-report.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { findById } from "#src/core/util/collections.ts";
import { limitsOf } from "./headline-metrics.ts";

/** A smaller gap between a utilization and its saturation point doesn't show in two digits. */
const utilizationTolerance = 0.005;

/**
 * Returns the blocked caller whose limit a point has, which can be the point itself. A dependency shares the limit of
 * its first blocked caller, unless its own utilization already explains that limit.
 */
export function blockedCallerOf(
  point: SaturationPointReport,
  report: HeadlineReport,
): SaturationPointReport | undefined {
  if (point.waitsFor !== undefined) return point;
  const utilization = findById(report.nodes, point.node)?.demandUtilization ?? 0;
  if (Math.abs(utilization - report.load / point.load) < utilizationTolerance) return undefined;
  return [...limitsOf(report).breakingLoads, ...report.breakingLoads].find(({ waitsFor }) => waitsFor === point.node);
}
