import { missedSlos, sloUsage } from "#src/core/metrics/format-verdict.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";

/** Stands in for the ratio of an unbounded result to its limit. */
const unboundedRatio = 1e6;
/** A smaller fraction of the shortfall isn't worth an action. */
const minProgress = 0.1;

/** Measures each way to fail, most serious first. Each value is 0 only if the design doesn't fail that way. */
function shortfallOf({ verdict, nodes }: AnalysisReport): readonly number[] {
  const sumOfLogs = (ratios: readonly number[]): number =>
    ratios.reduce((sum, ratio) => sum + 0.01 + Math.log(Math.min(unboundedRatio, Math.max(1, ratio))), 0);
  const overloads = nodes.flatMap(({ saturated, waitsFor, unclippedUtilization, offeredUtilization, limitBasis }) => {
    const demand = Math.max(unclippedUtilization, limitBasis === "quota" ? offeredUtilization : 0);
    return waitsFor === null && (saturated || demand >= 1) ? [demand] : [];
  });
  return [
    Number(verdict.unboundedLoopEdge !== undefined),
    verdict.overloaded ? sumOfLogs([1, ...overloads]) : 0,
    Number(verdict.collapse !== undefined),
    verdict.failing?.errorRate ?? 0,
    sumOfLogs(missedSlos(verdict).map(sloUsage)),
  ];
}

/** Whether the first report is noticeably closer to passing than the second. */
export function isCloserToPassing(first: AnalysisReport, second: AnalysisReport): boolean {
  const others = shortfallOf(second);
  for (const [index, own] of shortfallOf(first).entries()) {
    const other = others[index] ?? 0;
    if (Math.abs(own - other) > minProgress * Math.max(own, other)) return own < other;
  }
  return false;
}
