// Raw values of the congested solution. They're inputs to refinement and calibration, and JSON has some.
// Views take an `AnalysisReport`, whose type hides them, and read `outcome`, `state`, and demand instead.
import type { AnalysisReport, JourneyReport, NodeReport } from "./analysis-report.ts";

export interface SolverReport extends AnalysisReport {
  readonly journeys: readonly SolverJourney[];
  readonly nodes: readonly SolverNode[];
}

export interface SolverJourney extends JourneyReport {
  /** Throughput. This and `errorRate` are null if the analysis found no stable result (`isUnsolved`). */
  readonly completedPerSecond: number | null;
  /** Fraction of requests that get an error. Excludes those that are never served. */
  readonly errorRate: number | null;
  /** The OK share, multiplied by availability. 0 if the analysis finds no stable result. */
  readonly answeredRatio: number;
  readonly saturated: boolean;
}

export interface SolverNode extends NodeReport {
  /** The rate that gets past upstream bottlenecks, including retry storms. */
  readonly arrivalsPerSecond: number;
  /** Fraction of the servers that are busy or blocked. */
  readonly utilization: number;
  /** Arrival rate / capacity, above 1 if overloaded. Like `utilization`, it uses the busiest instance. */
  readonly offeredUtilization: number;
  /** The same, if upstream bottlenecks and rate limits let all traffic through. */
  readonly unclippedUtilization: number;
  /** Whether the node's servers, or an outgoing edge's connection pool or bandwidth, are saturated. */
  readonly saturated: boolean;
}

/** Every report has these fields at run time. `tests/architecture/one-result.test.ts` limits who can ask for them. */
export function withSolverFields(report: AnalysisReport): SolverReport {
  return report as SolverReport;
}
