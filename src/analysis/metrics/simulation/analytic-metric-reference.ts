import type { MetricReference } from "../definitions/explain-metric.ts";
import type { ComparisonRow } from "./simulation-comparison.ts";

/** Returns the analytic metric that a comparison row refers to. The metric also provides the row's label. */
export function analyticMetricOf({ part: { id }, figure }: ComparisonRow): MetricReference {
  switch (figure) {
    case "offeredPerSecond":
    case "completedPerSecond":
    case "mean":
    case "p50":
    case "p90":
    case "p95":
    case "p99":
    case "p999":
      return { of: "journey", id, figure };
    case "errorRate":
      return { of: "compared-journey", id, figure };
    case "utilization":
    case "arrivalsPerSecond":
      return { of: "compared-node", id, figure };
    case "queueLength":
    case "rejectedPerSecond":
      return { of: "node", id, figure };
    case "waitMean":
      return { of: "node", id, figure: "waitMs.mean" };
    case "waitP99":
      return { of: "node", id, figure: "waitMs.p99" };
    case "residenceMean":
      return { of: "node", id, figure: "residenceMs.mean" };
    case "residenceP99":
      return { of: "node", id, figure: "residenceMs.p99" };
    case "hitRatio":
      return { of: "cache", id, figure };
    case "callsPerSecond":
      return { of: "edge", id, figure };
  }
}
