import type { Unit } from "#src/core/design/setting-builders.ts";
import { formatSetting } from "#src/core/metrics/format-setting.ts";
import { formatNumber, formatPercent, formatRateOf } from "#src/core/util/format.ts";
import { formatMaxRate, roundDown } from "#src/core/util/format-limit.ts";
import { type DefaultValue, notableEnd, type ThroughputRange } from "./analyze-assumptions.ts";

/** A sentence about max throughput, split so that the UI can emphasize the result. */
export interface ThroughputEffect {
  /** For example, "At 60%, max throughput falls from 29,700 to". */
  readonly lead: string;
  /** For example, "21,000 req/s". */
  readonly result: string;
}

/** Returns null if the value has no known effect on max throughput. */
export function describeThroughputEffect(assumption: DefaultValue, unit: Unit): ThroughputEffect | null {
  const end = notableEnd(assumption);
  if (end === null || assumption.range === null) return null;
  const { current } = assumption.range;
  const { value, maxThroughput } = end;
  const condition =
    typeof value === "string"
      ? "If every request makes the call"
      : `At ${unit === "per second" ? formatRateOf(value) : formatSetting(value, unit)}`;
  const verb = maxThroughput < current ? "falls" : "rises";
  return {
    lead: `${condition}, max throughput ${verb} from ${formatThroughput(current)} to`,
    result: formatRateOf(roundDown(maxThroughput)),
  };
}

/** Formats a max throughput for a chart whose heading gives the unit, req/s. */
export function formatThroughput(perSecond: number): string {
  return formatMaxRate(perSecond).replace(/\/s$/, "");
}

/** Formats the tested values for display next to a field with the unit, such as "2,800–11,200" or "60%–90%". */
export function formatTestedRange({ worst, best }: ThroughputRange, unit: Unit): string {
  if (typeof worst.value === "string" || typeof best.value === "string") return "";
  const [low, high] = [Math.min(worst.value, best.value), Math.max(worst.value, best.value)];
  if (unit === "ratio") return `${formatPercent(low)}–${formatPercent(high)}`;
  // Six-digit numbers don't fit between the field and the chart.
  const [divisor, suffix] = high >= 1e6 ? [1e6, "M"] : high >= 1e5 ? [1e3, "k"] : [1, ""];
  return [low, high].map((value) => `${formatNumber(value / divisor)}${suffix}`).join("–");
}
