import { isStalled } from "#src/core/compile/results/slo-verdict.ts";
import type { Design } from "#src/core/design/document.ts";
import { availabilityTargetOf } from "#src/core/design/slo-targets.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import { itemById } from "#src/core/util/item-by-id.ts";

/** A metric that the verdict depends on. A `value` of Infinity means unbounded. */
export type VerdictMetric =
  /** `value` is the load limit, and `bound` is the load being analyzed. */
  | { readonly type: "limit"; readonly value: number; readonly bound: number }
  /** Latency in milliseconds. `bound` is the SLO, or null if none is set. */
  | {
      readonly type: "wait";
      readonly journey: string;
      readonly percentile: number;
      readonly value: number;
      readonly bound: number | null;
    }
  /** Fraction of requests that fail. `bound` is the error budget from the availability SLO. */
  | { readonly type: "unanswered"; readonly journey: string; readonly value: number; readonly bound: number };

/** Returns how much of its limit a metric uses, as a fraction. Above 1, the design fails on that metric. */
export function allowanceUsedBy({ type, value, bound }: VerdictMetric): number {
  if (bound === null) return 0;
  return type === "limit" ? bound / value : value / bound;
}

/**
 * Returns the load limit, plus the latency and the availability closest to their SLOs. Omits metrics that have no
 * value.
 */
export function selectVerdictMetrics(design: Design, report: AnalysisReport): readonly VerdictMetric[] {
  const activeJourneys = report.journeys.filter(({ offeredPerSecond }) => offeredPerSecond > 0);
  if (report.isUnsolved === true || activeJourneys.length === 0) return [];
  const limit: VerdictMetric[] = report.maxLoad ? [{ type: "limit", value: report.maxLoad, bound: report.load }] : [];
  const errorRates = activeJourneys
    .filter((journey) => !isStalled(journey))
    .flatMap(({ id: journey, answeredRatio }): VerdictMetric[] => {
      const target = availabilityTargetOf(design, design.journeys.get(journey)) ?? 1;
      const hasValue = target < 1 && answeredRatio < 1;
      return hasValue ? [{ type: "unanswered", journey, value: 1 - answeredRatio, bound: 1 - target }] : [];
    });
  return [limit, activeJourneys.flatMap(latencyMetricsOf), errorRates].flatMap((metrics) =>
    metrics.toSorted((a, b) => allowanceUsedBy(b) - allowanceUsedBy(a) || b.value - a.value).slice(0, 1),
  );
}

/** Returns a metric's value in `report` if a simulation refined it, or else null. */
export function refinedValueOf(metric: VerdictMetric, report: AnalysisReport): number | null {
  if (metric.type === "limit") return null;
  const journey = itemById(report.journeys, metric.journey);
  if (journey?.analyticLatencyMs === undefined) return null;
  if (metric.type === "unanswered") return 1 - journey.answeredRatio;
  const slo = journey.targets.find(({ percentile }) => percentile === metric.percentile);
  return slo === undefined ? journey.latencyMs.p99 : (slo.actualMs ?? Number.POSITIVE_INFINITY);
}

function latencyMetricsOf({ id: journey, targets, latencyMs }: JourneyReport): readonly VerdictMetric[] {
  const latencies = targets.length > 0 ? targets : [{ percentile: 99, actualMs: latencyMs.p99, ms: null }];
  return latencies.flatMap(({ percentile, actualMs, ms }) =>
    actualMs ? [{ type: "wait", journey, percentile, value: actualMs, bound: ms } as const] : [],
  );
}

/**
 * Returns a metric's weight in the verdict. Failing metrics rank highest, then the load limit, then SLOs by how close
 * they are to failing.
 */
export function verdictWeightOf(metric: VerdictMetric, all: readonly VerdictMetric[]): number {
  const used = allowanceUsedBy(metric);
  if (used > 1) return 1;
  const weight = metric.type === "limit" ? 1 : Math.max(metric.type === "wait" ? 0.3 : 0, used);
  return all.some((b) => allowanceUsedBy(b) > 1) ? weight / 4 : weight;
}
