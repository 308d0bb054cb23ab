import {
  asDistribution,
  paretoMaxMs,
  percentilesOf,
  sortPercentiles,
} from "#src/core/component-api/service-time-distribution.ts";
import type { Unit } from "#src/core/design/setting-builders.ts";
import {
  formatBytes,
  formatCount,
  formatDurationMs,
  formatMoney,
  formatMultiple,
  formatNumber,
  formatPercent,
  formatRate,
} from "#src/core/util/format.ts";

export function formatSetting(value: unknown, unit: Unit): string {
  if (value === null || value === undefined) return "none";
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (typeof value !== "number") return formatDistribution(value) ?? String(value);
  switch (unit) {
    case "ms":
      return formatDurationMs(value);
    case "per second":
      return formatRate(value);
    case "ratio":
      return formatPercent(value);
    case "bytes":
      return formatBytes(value);
    case "hours":
      return `${formatNumber(value)} h`;
    case "minutes":
      return `${formatNumber(value)} min`;
    case "days":
      return `${formatNumber(value, { digits: 4 })} days`;
    case "years":
      return `${formatNumber(value)} years`;
    case "dollars":
      return formatMoney(value);
    case "factor":
      return formatMultiple(value);
    case "count":
      return Number.isInteger(value) && value < 1e6 ? formatNumber(value, { digits: 6 }) : formatCount(value);
    case "":
      return formatNumber(value);
  }
}

/** Formats a service time distribution that has parameters. Returns null for any other value. */
export function formatDistribution(value: unknown): string | null {
  const distribution = asDistribution(value);
  const [maxMs, percentiles] = [paretoMaxMs(distribution), percentilesOf(distribution)];
  if (maxMs !== null) return `Pareto up to ${formatDurationMs(maxMs)}`;
  if (percentiles === null) return null;
  return sortPercentiles(percentiles)
    .map(([key, ms]) => `p${key} ${formatDurationMs(ms)}`)
    .join(" / ");
}
