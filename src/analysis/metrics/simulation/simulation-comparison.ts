import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import type { Measured } from "#src/core/results/simulation-report.ts";

export type SimulatedMetricName =
  | "offeredPerSecond"
  | "completedPerSecond"
  | "errorRate"
  | "mean"
  | "p50"
  | "p90"
  | "p95"
  | "p99"
  | "p999"
  | "arrivalsPerSecond"
  | "utilization"
  | "queueLength"
  | "waitMean"
  | "waitP99"
  | "residenceMean"
  | "residenceP99"
  | "rejectedPerSecond"
  | "hitRatio"
  | "callsPerSecond";

export interface ComparisonRow {
  readonly part: { readonly type: "journey" | "node" | "edge"; readonly id: string };
  readonly figure: SimulatedMetricName;
  readonly unit: "perSecond" | "ratio" | "count" | "ms";
  /** Null if there's no steady state or the analytic model doesn't apply. */
  readonly theory: number | null;
  /** The accuracy of the analytic value. Null for edges, whose metrics follow from the traffic equations. */
  readonly exactness: Accuracy | null;
  readonly measured: Measured;
  /**
   * Where the analytic value falls:
   * - `within-interval`: in the measurement's 95% confidence interval.
   * - `within-joint-interval`: in the wider joint 95% interval for all rows. One row in 20 falls here by chance.
   * - `within-stated-error`: in the joint interval widened by the model's typical error.
   * - `off`: outside all of these.
   * - `unknown`: a value or the interval is missing, or the interval is wider than the value and can't show agreement.
   */
  readonly verdict: "within-interval" | "within-joint-interval" | "within-stated-error" | "off" | "unknown";
}

export interface SimulationComparison {
  readonly rows: readonly ComparisonRow[];
  /** The reason that no analytic values are available, or null if they are. */
  readonly withoutTheory: string | null;
}
