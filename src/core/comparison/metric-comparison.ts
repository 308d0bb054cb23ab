import type { MetricReference } from "#src/core/metrics/definitions/explain-metric.ts";
import { formatAmount, type MetricUnit } from "#src/core/metrics/definitions/metric-definition.ts";
import { formatNumber, formatPercent, NO_VALUE } from "#src/core/util/format.ts";
import { roundRateDown } from "#src/core/util/format-limit.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { changeDigits, estimateDigits } from "#src/core/util/precision.ts";

export interface ComparedValue {
  /** Infinity if unbounded. Null if unavailable, in which case `unavailableReason` is set. */
  readonly value: number | null;
  readonly text: string;
  readonly unavailableReason: string | null;
}

export interface MetricComparison {
  readonly id: string;
  /** Identifies the metric in either design, so that the UI can explain it. */
  readonly metric: MetricReference;
  /** The row label, such as "Max throughput" or "Browse seats". */
  readonly name: string;
  /** A note next to the metric's name, such as the percentile or the bottleneck. */
  readonly note: string | null;
  readonly before: ComparedValue;
  readonly after: ComparedValue;
  /** Significant digits of both values. */
  readonly digits: number;
  /** For example, "39 ms faster". A dash if either value is missing. */
  readonly difference: string;
  readonly verdict: "better" | "worse" | "same" | "unknown";
}

const minRatioForMultiple = 3;

function formatRatio(before: number, after: number): string {
  const ratio = after / before;
  if (!Number.isFinite(ratio)) return "more";
  if (Math.abs(ratio - 2) < 0.01) return "twice as much";
  return ratio >= minRatioForMultiple
    ? `${formatNumber(ratio, { digits: 2 })} times as much`
    : `${formatPercent(Math.abs(ratio - 1), { digits: 2 })} ${ratio > 1 ? "more" : "less"}`;
}

/** Higher is better for capacity. Lower is better for latency, downtime, and cost. */
const isCapacity = (unit: MetricUnit): boolean => unit === "maxRate";

/** Returns three digits if two would make the values contradict the change that's shown beside them. */
export function comparisonDigits(unit: MetricUnit, before: number | null, after: number | null): number {
  if (before === null || after === null) return estimateDigits;
  const round = isCapacity(unit) ? roundRateDown : roundToDigits;
  const [from, to] = [round(before, estimateDigits), round(after, estimateDigits)];
  const isOff = isCapacity(unit)
    ? Math.abs(to / from / (after / before) - 1) > 0.03
    : Math.abs((to - from) / (after - before) - 1) > 0.1;
  // Downtime is displayed in several units, so its rounded minutes aren't what the table shows.
  if (isOff && from !== to && unit !== "minutes") return 3;
  return changeDigits((value, { digits }) => formatAmount(unit, value, digits), before, after, round);
}

/** Formats the change between two finite, unrounded values, such as "39 ms faster". */
export function formatDifference(unit: MetricUnit, before: number, after: number): string {
  if (isCapacity(unit)) return formatRatio(before, after);
  const [more, less] = unit === "time" ? ["slower", "faster"] : ["more", "less"];
  return `${formatAmount(unit, Math.abs(after - before), estimateDigits)} ${after > before ? more : less}`;
}

/** Formats a metric value. A string argument is the reason that the value is unavailable. */
export function toComparedValue(valueOrReason: number | string, unit: MetricUnit, digits: number): ComparedValue {
  if (typeof valueOrReason === "string") return { value: null, text: NO_VALUE, unavailableReason: valueOrReason };
  return {
    value: valueOrReason,
    text: valueOrReason === Number.POSITIVE_INFINITY ? "unlimited" : formatAmount(unit, valueOrReason, digits),
    unavailableReason: null,
  };
}

export function compareValues(
  { value: before, text: beforeText }: ComparedValue,
  { value: after, text: afterText }: ComparedValue,
  unit: MetricUnit,
): Pick<MetricComparison, "difference" | "verdict"> {
  if (before === null || after === null) return { difference: NO_VALUE, verdict: "unknown" };
  if (beforeText === afterText || roundToDigits(before, 3) === roundToDigits(after, 3))
    return { difference: "no change", verdict: "same" };
  const verdict = after > before === isCapacity(unit) ? "better" : "worse";
  if (before === Number.POSITIVE_INFINITY) return { difference: "lower", verdict };
  if (after === Number.POSITIVE_INFINITY) return { difference: "higher", verdict };
  return { difference: formatDifference(unit, before, after), verdict };
}
