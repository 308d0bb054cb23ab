import {
  capitalize,
  formatBytes,
  formatDurationMs,
  formatMoney,
  formatMultiple,
  formatNumber,
  formatPercent,
  formatRate,
  formatRoughDuration,
} from "#src/core/util/format.ts";
import { formatLimit } from "#src/core/util/format-limit.ts";
import evidenceLabels from "./evidence-labels.json" with { type: "json" };

/** Matches the evidence keys whose values are fractions from 0 to 1. */
const fractionKeyPattern =
  /(^|[a-z])(utilization|availability|ratio|share|target|errorRate|probability|capacityLost)(?=$|[A-Z])/i;

/** Formats a value in the unit that its key implies, as in `waitMsP99`, `arrivalsPerSecond`, or `utilization`. */
export function formatEvidenceValue(name: string, value: number | string | null): string {
  if (typeof value === "string") return value;
  if (name === "timeToCollapseSeconds" && value !== null) return formatRoughDuration(value);
  if (/Ms($|[A-Z])/.test(name)) return formatDurationMs(value);
  if (/PerSecond$/.test(name) || /^arrivals/.test(name)) return formatRate(value);
  if (/^bytes|Bytes$/.test(name)) return formatBytes(value);
  if (/^monthly/.test(name)) return formatMoney(value);
  if (name === "load") return formatMultiple(value);
  if (/^headroom$|Load$/.test(name)) return formatLimit(value);
  if (fractionKeyPattern.test(name)) return formatPercent(value);
  return formatNumber(value);
}

/** Labels for keys that don't read well as text. The keys appear in JSON output, so they can't be renamed. */
const labelsByKey: Readonly<Record<string, string>> = evidenceLabels;

/** Converts a key to a label without its unit: "capacityPerSecond" becomes "Capacity". */
export function formatEvidenceLabel(name: string): string {
  const customLabel = labelsByKey[name];
  if (customLabel !== undefined) return customLabel;
  const label = name
    .replace(/PerSecond$/, "")
    .replace(/Ms(?=$|[A-Z])|Bytes$/, "")
    .replace(/([a-z])([A-Z])/g, "$1 $2")
    .toLowerCase()
    .replace(/\bshare\b/, "percentage");
  return capitalize(label);
}
