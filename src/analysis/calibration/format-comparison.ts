import type { Design } from "#src/core/design/document.ts";
import { targetNameOf } from "#src/core/design/measurements.ts";
import { formatDurationMs, formatRateOf, formatUtilization, NO_VALUE } from "#src/core/util/format.ts";
import type { SettingChange } from "./calibrate.ts";
import type { ComparedMetric, MeasurementComparison, MetricComparison } from "./compare-measurements.ts";

export const metricTitles: Readonly<Record<ComparedMetric, string>> = {
  ratePerSecond: "Throughput",
  capacityPerSecond: "Max throughput",
  utilization: "Utilization",
  meanMs: "Mean",
  p50Ms: "p50",
  p90Ms: "p90",
  p95Ms: "p95",
  p99Ms: "p99",
};

/** A prediction within this fraction of the measurement counts as a match. */
const matchTolerance = 0.15;

export const isMatch = ({ difference }: MetricComparison): boolean =>
  difference !== null && Math.abs(difference) <= matchTolerance;

export function formatMetric(metric: ComparedMetric, value: number | null): string {
  if (value === null) return metric.endsWith("Ms") ? "Overloaded" : NO_VALUE;
  if (metric === "utilization") return formatUtilization(value);
  return metric.endsWith("Ms") ? formatDurationMs(value) : formatRateOf(value);
}

/** Formats a relative difference as a whole percentage with its sign: `+12%`, `−3%`, `0%`. */
export function formatDifference(difference: number | null): string {
  if (difference === null) return NO_VALUE;
  const percent = Math.round(Math.abs(difference) * 100);
  return `${percent === 0 ? "" : difference < 0 ? "−" : "+"}${percent.toString().replace(/\B(?=(\d{3})+$)/g, ",")}%`;
}

/** Returns the headings, and one row of text per metric. */
export function comparisonTable(
  design: Design,
  comparisons: readonly MeasurementComparison[],
): readonly [headings: readonly string[], rows: readonly (readonly string[])[]] {
  const rows = comparisons.flatMap(({ target, load, metrics }) =>
    metrics.map(({ metric, measured, predicted, difference }) => [
      targetNameOf(design, target),
      load,
      metricTitles[metric],
      formatMetric(metric, measured),
      formatMetric(metric, predicted),
      formatDifference(difference),
    ]),
  );
  return [["Measured at", "Load", "Metric", "Measured", "Predicted", "Difference"], rows];
}

/** Omits a default that's stored only so that it stays the same. */
export const visibleChanges = (changes: readonly SettingChange[]): readonly SettingChange[] =>
  changes.filter(({ status, text }) => status !== null || text.before !== text.after);
