import { isBacklogged } from "#src/core/engine/model/journey-outcome.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import type { PreparedAnalysis } from "../analyze.ts";
import type { CompiledDesign } from "../compile-design.ts";

/** A design and its converged analytic solution at one load. */
export interface GapContext {
  readonly compiled: CompiledDesign;
  readonly prepared: PreparedModel;
  readonly solution: Solution;
}

/** Behavior that the simulator models but the formulas only approximate. */
export interface ModelGap {
  /** A clause that completes "Simulated because …", such as "retries reach Payments while its queue is still long". */
  readonly reason: string;
  /** Index of the node where the behavior occurs. The journeys that visit it are refined. */
  readonly node: number;
  /** Estimated relative error of the worst analytic metric, such as 0.2 for 20%. It's 1 if there is no formula. */
  readonly error: number;
  /** True if the error is only in a delay that no request waits for. */
  readonly isBackgroundDelay?: boolean;
  /** True if the error is only in the percentiles, because the formulas give exact means. */
  readonly isTailOnly?: boolean;
  /** True if a backlog grows in some runs but not in others, so a few runs can miss the errors. */
  readonly isUnstable?: boolean;
  /** Length of the slowest cycle in the behavior, such as an ejection period. Each run must cover several cycles. */
  readonly cycleMs?: number;
  /** The report's warnings that the analysis ignores this behavior. A successful refinement removes them. */
  readonly warnings?: readonly string[];
}

/** Finds one class of gaps. It must be cheap, and must not solve the model again. */
export type GapCheck = (context: GapContext) => readonly ModelGap[];

/** Gives a `reason` to each journey that has a gap but no simulated result, so that it's shown as an estimate. */
export function markEstimates(
  { loadIndependent }: PreparedAnalysis,
  report: AnalysisReport,
  gaps: readonly ModelGap[],
): AnalysisReport {
  const journeys = report.journeys.map((journey, index): JourneyReport => {
    const gap = gaps.find(({ node }) => loadIndependent.nodesOfJourney[index]?.includes(node));
    if (gap === undefined || journey.exactness.kind === "simulated" || journey.offeredPerSecond === 0) return journey;
    // An overload is in doubt only if the formulas leave a behavior out.
    if (isBacklogged(journey.outcome) && gap.error < 1) return journey;
    const { reason } = gap;
    return {
      ...journey,
      exactness: { ...journey.exactness, kind: "approximation", typicalErrorPercent: null, reason },
    };
  });
  return journeys.every((journey, index) => journey === report.journeys[index]) ? report : { ...report, journeys };
}
