import { type PreparedAnalysis, reportAt } from "#src/core/compile/analyze.ts";
import type { Catalog } from "#src/core/compile/resolved-design.ts";
import type { AnalysisModel } from "#src/core/engine/model/analysis-model.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import type { AnalysisReport, NodeReport } from "#src/core/results/analysis-report.ts";

/** The state of the design before any outage, used for comparison. */
export interface Baseline {
  readonly analysis: PreparedAnalysis;
  readonly catalog: Catalog;
  readonly load: number;
  readonly report: AnalysisReport;
  readonly nodes: ReadonlyMap<string, NodeReport>;
  readonly solution: Solution;
  /** Keyed by journey ID. */
  readonly journeys: ReadonlyMap<string, JourneyState>;
}

export interface JourneyState {
  readonly offeredPerSecond: number;
  /** Fraction of requests that succeed, excluding those stuck in an unbounded queue. */
  readonly successFraction: number;
  /** The success fraction among requests that aren't intentionally rejected. */
  readonly admittedSuccessFraction: number;
  readonly distribution: LatencyDistribution | null;
}

export function computeBaseline(
  analysis: PreparedAnalysis,
  catalog: Catalog,
  load: number,
  report: AnalysisReport = reportAt(analysis, load, { mayBePending: true }),
): Baseline {
  const solution = solveModel(analysis.prepared, load, { details: false });
  return {
    analysis,
    catalog,
    load,
    report,
    nodes: new Map(report.nodes.map((node) => [node.id, node])),
    solution,
    journeys: journeyStates(analysis.compiled.model, solution),
  };
}

export function journeyStates(model: AnalysisModel, solution: Solution): ReadonlyMap<string, JourneyState> {
  return new Map(
    solution.journeys.map(({ offeredPerSecond, successFraction }, index) => {
      const outcome = solution.routines[model.journeys[index]?.routine ?? -1];
      const completedFraction = outcome === undefined ? 1 : Math.max(0, outcome.successRatio - outcome.backloggedRatio);
      return [
        model.journeyIds[index] ?? "",
        {
          offeredPerSecond,
          successFraction: completedFraction,
          admittedSuccessFraction: successFraction,
          distribution: outcome?.distribution ?? null,
        },
      ];
    }),
  );
}
