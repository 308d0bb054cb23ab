import type { ComparisonRow } from "#src/core/metrics/simulation/simulation-comparison.ts";
import type { Measured } from "#src/core/results/simulation-report.ts";
import { formatNumber, NO_VALUE, UNIT_SPACE } from "#src/core/util/format.ts";
import { clamp } from "#src/core/util/numbers.ts";

export type MetricUnit = ComparisonRow["unit"];

interface Scale {
  /** Multiplies the stored value to give the displayed value. */
  readonly factor: number;
  readonly unit: string;
}

/** Picks a display unit from a value's magnitude. Both sides of a comparison should use the same scale. */
export function displayScaleOf(unit: MetricUnit, value: number): Scale {
  const size = Math.abs(value);
  switch (unit) {
    case "ms":
      if (size >= 10_000) return { factor: 0.001, unit: "s" };
      return size < 0.1 && size > 0 ? { factor: 1000, unit: "µs" } : { factor: 1, unit: "ms" };
    case "ratio":
      return { factor: 100, unit: "%" };
    case "perSecond":
      return { factor: 1, unit: "/s" };
    case "count":
      return { factor: 1, unit: "" };
  }
}

/**
 * Returns how many decimals to show for a ± margin: enough for two significant digits if it starts with 1, or else for
 * one.
 */
function decimalsFor(halfWidth: number): number {
  const exponent = Math.floor(Math.log10(halfWidth));
  const digits = halfWidth / 10 ** exponent < 1.95 ? 2 : 1;
  return clamp(digits - 1 - exponent, 0, 9);
}

function fixed(value: number, decimals: number): string {
  const [whole = "0", fraction] = Math.abs(value).toFixed(decimals).split(".");
  const grouped = whole.replace(/\B(?=(\d{3})+$)/g, ",");
  const text = fraction === undefined ? grouped : `${grouped}.${fraction}`;
  return value < 0 && Number(text) !== 0 ? `−${text}` : text;
}

function withUnit(text: string, unit: string): string {
  if (unit === "") return text;
  return unit === "/s" || unit === "%" ? `${text}${unit}` : `${text}${UNIT_SPACE}${unit}`;
}

/**
 * Formats a value to the precision of its confidence interval, such as "40.9 ± 0.6 ms". Without an interval, uses three
 * significant digits.
 */
export function formatMeasurement({ value, halfWidth95 }: Measured, unit: MetricUnit, scale?: Scale): string {
  if (value === null) return NO_VALUE;
  const { factor, unit: displayUnit } = scale ?? displayScaleOf(unit, value);
  if (halfWidth95 === null || halfWidth95 === 0) return withUnit(formatNumber(value * factor), displayUnit);
  const half = halfWidth95 * factor;
  const decimals = decimalsFor(half);
  return withUnit(`${fixed(value * factor, decimals)} ± ${fixed(half, decimals)}`, displayUnit);
}

/**
 * Formats the analytic model's value with the simulated value's unit and decimals. Decimals stop at the third
 * significant digit.
 */
export function formatAnalyticValue(
  analyticValue: number | null,
  { value, halfWidth95 }: Measured,
  unit: MetricUnit,
): string {
  if (analyticValue === null) return NO_VALUE;
  const { factor, unit: displayUnit } = displayScaleOf(unit, value ?? analyticValue);
  const scaled = analyticValue * factor;
  if (halfWidth95 === null || halfWidth95 === 0 || value === null) return withUnit(formatNumber(scaled), displayUnit);
  const size = Math.abs(scaled);
  const decimalsForThreeDigits = size === 0 ? 0 : Math.max(0, 2 - Math.floor(Math.log10(size)));
  return withUnit(fixed(scaled, Math.min(decimalsForThreeDigits, decimalsFor(halfWidth95 * factor))), displayUnit);
}

/** Formats how far the analytic model's value is from the simulated value, such as "+2.1%". */
export function formatDeviation(deviation: number | null): string {
  if (deviation === null) return "";
  const percent = deviation * 100;
  if (Math.abs(percent) < 0.05) return "0%";
  return `${percent > 0 ? "+" : ""}${formatNumber(percent, { digits: 2 })}%`;
}
