import {
  formatBytes,
  formatCount,
  formatDurationMs,
  formatMoney,
  formatMultiple,
  formatNumber,
  formatRate,
  UNIT_SPACE,
} from "#src/core/util/format.ts";
import { units } from "../questions/question.ts";

export const estimateUnits = [...units, "percent", "dollars", "factor"] as const;
export type EstimateUnit = (typeof estimateUnits)[number];

/** The input field suffix and the formatter for each unit. */
export const estimateUnitFormats: Readonly<
  Record<EstimateUnit, { readonly suffix: string; readonly format: (value: number) => string }>
> = {
  "per second": { suffix: "/s", format: formatRate },
  bytes: { suffix: "B", format: formatBytes },
  ms: { suffix: "ms", format: formatDurationMs },
  minutes: { suffix: "min", format: (value) => `${formatNumber(value)}${UNIT_SPACE}min` },
  count: { suffix: "", format: formatCount },
  percent: { suffix: "%", format: (value) => `${formatNumber(value)}%` },
  dollars: { suffix: "$", format: formatMoney },
  factor: { suffix: "×", format: formatMultiple },
};

/** An estimate within this factor of the actual value counts as correct. */
export const toleranceFactor = 2;

/** Returns the ratio of the larger value to the smaller one, which is at least 1. */
export function errorFactor(estimate: number, value: number): number {
  return estimate === value ? 1 : Math.max(estimate / value, value / estimate);
}

/** Examples: "within 1%", "3× too low". */
export function describeEstimateError(estimate: number, value: number): string {
  const factor = errorFactor(estimate, value);
  const direction = estimate < value ? "too low" : "too high";
  if (factor === 1) return "exactly right";
  if (factor <= 1.25) return `within ${Math.ceil((100 * Math.abs(estimate - value)) / value)}%`;
  if (!Number.isFinite(factor)) return direction;
  const times = `${formatCount(factor, { digits: 2 })}× ${direction}`;
  return factor <= toleranceFactor ? `${times}, close enough` : times;
}
