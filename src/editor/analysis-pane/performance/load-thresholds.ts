import type { MetricReference } from "#src/analysis/metrics/definitions/explain-metric.ts";
import { isRaisedByScaling, limitsOf, maxLoadOf } from "#src/analysis/metrics/headline-metrics.ts";
import { formatLimitCause, formatRateAtLoad } from "#src/analysis/metrics/text/format-verdict.ts";
import { nodeName } from "#src/core/design/names.ts";
import { saturationOf } from "#src/core/results/journey-saturation.ts";
import { ascending, minBy } from "#src/core/util/collections.ts";
import type { JourneyViewProps } from "../journey-choice.tsx";

/** A load at which the design's behavior changes. */
export interface LoadThreshold {
  readonly label: string;
  readonly detail: string;
  /** A multiple of peak load. */
  readonly load: number;
  readonly metric?: MetricReference;
  readonly marker?: { readonly label: string; readonly tone: "near" | "over" };
}

export const kneeText = { label: "Knee", detail: "latency starts to climb" };

/** Returns the thresholds of the components that a journey waits for, in order of load. `knee` is the result of `findKneeLoad`. */
export function loadThresholds(
  { design, report, journey }: JourneyViewProps,
  knee: number | null,
): readonly LoadThreshold[] {
  const awaited = report.nodes.filter(({ id }) => journey.syncNodes.includes(id));
  const isOwnLimit =
    report.loadLimit?.journey === journey.id || awaited.some(({ id }) => id === report.loadLimit?.node);
  const loadLimit = isOwnLimit ? report.loadLimit : null;
  const safe = minBy(awaited, (node) => node.retrySafeUpToLoad ?? Number.POSITIVE_INFINITY);
  const stable = awaited.find((node) => node.retryStableUpToLoad !== null);
  const bottleneck = saturationOf(report, journey);
  const isBeforeSaturation = (load: number): boolean => bottleneck === undefined || load < bottleneck.load * 0.999;
  const thresholds: LoadThreshold[] = [];
  if (knee !== null && isBeforeSaturation(knee)) {
    thresholds.push({ ...kneeText, load: knee });
  }
  const isEarlyStorm = loadLimit?.cause === "retry-storm" && loadLimit.load * 1.001 < (report.retryStableUpToLoad ?? 0);
  const isScalable = isRaisedByScaling(report);
  const isEjection = loadLimit?.cause === "ejection";
  if ((loadLimit?.cause === "latency" || isEarlyStorm || isEjection) && (maxLoadOf(report, report) ?? 0) > 0) {
    thresholds.push({
      label: isScalable ? "Max without scaling" : "Max throughput",
      detail: isEarlyStorm ? "a retry storm starts within a day" : formatLimitCause(design, report, loadLimit, ""),
      load: loadLimit.load,
      ...(!isScalable && { metric: { of: "design", figure: "maxThroughput" } }),
      // Two markers this close would be drawn on top of each other.
      ...(isBeforeSaturation(loadLimit.load * 1.02) && { marker: { label: "Max", tone: "near" } }),
    });
  }
  if (safe?.retrySafeUpToLoad != null && !isEjection && isBeforeSaturation(safe.retrySafeUpToLoad)) {
    thresholds.push({
      label: "Retry storm risk",
      detail: `if ${nodeName(design, safe.id)} stalls briefly`,
      load: safe.retrySafeUpToLoad,
      metric: { of: "retries", id: safe.id, figure: "safeUpToLoad" },
      marker: { label: "Retry risk", tone: "near" },
    });
  }
  if (stable?.retryStableUpToLoad != null && !isEjection && isBeforeSaturation(stable.retryStableUpToLoad)) {
    thresholds.push({
      label: "Retry storm",
      detail: nodeName(design, stable.id),
      load: stable.retryStableUpToLoad,
      metric: { of: "retries", id: stable.id, figure: "stableUpToLoad" },
      marker: { label: "Storm", tone: "over" },
    });
  }
  if (bottleneck !== undefined) {
    thresholds.push({
      label: "Saturation",
      detail: nodeName(design, bottleneck.node),
      load: bottleneck.load,
      metric: { of: "breaking-load", id: bottleneck.node, figure: "load" },
      marker: { label: "Saturated", tone: "over" },
    });
  }
  return thresholds.sort(ascending(({ load }) => load));
}

/** Says why the chart reaches past the design's saturation point. Empty if this journey waits for that component. */
export function describeChartScope({ design, report, journey }: JourneyViewProps): string {
  const own = saturationOf(report, journey);
  if (own === undefined) return "This journey waits for nothing that saturates.";
  const [first] = limitsOf(report).breakingLoads;
  if (first === undefined || first.load >= own.load * 0.999) return "";
  const earlier = `${nodeName(design, first.node)} saturates earlier, at ${formatRateAtLoad(report, first.load)}.`;
  return `This chart covers only the components that this journey waits for. ${earlier}`;
}
