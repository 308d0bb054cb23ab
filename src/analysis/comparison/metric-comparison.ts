import { formatAmount, type MetricUnit } from "#src/analysis/metrics/definitions/metric-definition.ts";
import { formatNumber, formatPercent, NO_VALUE, roundDurationMs } from "#src/core/util/format.ts";
import { roundRateDown } from "#src/core/util/format-limit.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { estimateDigits, formatExactMoney, maxCostDigits, roundChange } from "#src/core/util/precision.ts";

export interface ComparedValue {
  /** Infinity if unbounded. Null if unavailable, in which case `unavailableReason` is set. */
  readonly value: number | null;
  readonly text: string;
  readonly unavailableReason: string | null;
}

export interface MetricComparison {
  readonly id: string;
  /** The row label, such as "Max throughput" or "Browse seats". */
  readonly name: string;
  /** A note next to the metric's name, such as the percentile or the bottleneck. */
  readonly note: string | null;
  readonly before: ComparedValue;
  readonly after: ComparedValue;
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

/** Rounds a value as it's displayed. */
function roundingOf(unit: MetricUnit): typeof roundToDigits {
  if (isCapacity(unit)) return roundRateDown;
  if (unit === "minutes") return (minutes, digits) => roundDurationMs(minutes * 60_000, digits) / 60_000;
  return unit === "time" ? roundDurationMs : roundToDigits;
}

/** Formats the change between two finite, rounded values, such as "39 ms faster". */
function formatDifference(unit: MetricUnit, before: number, after: number): string {
  if (isCapacity(unit)) return formatRatio(before, after);
  const [more, less] = unit === "time" ? ["slower", "faster"] : ["more", "less"];
  const size = Math.abs(after - before);
  return `${unit === "money" ? formatExactMoney(size) : formatAmount(unit, size)} ${after > before ? more : less}`;
}

/** Formats a metric value. A string argument is the reason that the value is unavailable. */
function toComparedValue(valueOrReason: number | string, unit: MetricUnit, digits: number): ComparedValue {
  if (typeof valueOrReason === "string") return { value: null, text: NO_VALUE, unavailableReason: valueOrReason };
  return {
    value: valueOrReason,
    text: valueOrReason === Number.POSITIVE_INFINITY ? "unlimited" : formatAmount(unit, valueOrReason, digits),
    unavailableReason: null,
  };
}

/** Formats two values, and the difference between them as they're displayed. */
export function compareValues(
  from: number | string,
  to: number | string,
  unit: MetricUnit,
  minDigits = estimateDigits,
): Pick<MetricComparison, "before" | "after" | "difference" | "verdict"> {
  const withDigits = (digits: number) => ({
    before: toComparedValue(from, unit, digits),
    after: toComparedValue(to, unit, digits),
  });
  if (typeof from === "string" || typeof to === "string")
    return { ...withDigits(minDigits), difference: NO_VALUE, verdict: "unknown" };
  const verdict = to > from === isCapacity(unit) ? "better" : "worse";
  if (Number.isFinite(from) !== Number.isFinite(to))
    return { ...withDigits(minDigits), difference: to > from ? "higher" : "lower", verdict };
  const round = roundingOf(unit);
  const maxDigits = unit === "money" ? maxCostDigits(Math.max(from, to)) : 3;
  const { digits } = roundChange(from, to, { minDigits, maxDigits, round });
  const shown = withDigits(digits);
  if (shown.before.text === shown.after.text) return { ...shown, difference: "no change", verdict: "same" };
  return { ...shown, difference: formatDifference(unit, round(from, digits), round(to, digits)), verdict };
}
