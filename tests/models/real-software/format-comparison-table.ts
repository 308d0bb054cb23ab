import { formatNumber, formatPercent } from "#src/core/util/format.ts";
import { formatTable } from "#tests/docs/pages.ts";
import type { MeasuredCase, MetricComparison } from "./compare-case.ts";

export interface CaseResult {
  readonly measuredCase: MeasuredCase;
  readonly metrics: readonly MetricComparison[];
}

const formatErrorRate = (fraction: number): string => formatPercent(Number(fraction.toFixed(5)), { digits: 2 });

/** Shows the first metric that matches. A journey's latency comes before a component's queueing delay. */
function formatCell(metrics: CaseResult["metrics"], pattern: RegExp, format: (value: number) => string): string {
  const metric = metrics.find(({ path }) => pattern.test(path));
  if (metric === undefined) return "";
  const { predicted, measured, halfWidth, isMatch } = metric;
  const interval = halfWidth > 0 ? ` ± ${format(Number(halfWidth.toPrecision(2)))}` : "";
  const text = `${predicted === null ? "none" : format(predicted)} / ${format(measured)}${interval}`;
  return isMatch ? text : `**${text}**`;
}

function formatMatches(metrics: CaseResult["metrics"]): string {
  return `${metrics.filter(({ isMatch }) => isMatch).length} of ${metrics.length}`;
}

/** Lists the blind cases and the other cases that miss, and sums up the rest. */
export function formatComparisonTable(blind: readonly CaseResult[], others: readonly CaseResult[]): string {
  const rowOf = ({ measuredCase: { program, description }, metrics }: CaseResult, isBlind: boolean) => [
    `${isBlind ? "**Blind.** " : ""}${program}: ${description}`,
    formatCell(metrics, /Ms\.mean$/, formatNumber),
    formatCell(metrics, /Ms\.p99$/, formatNumber),
    formatCell(metrics, /errorRate$/, formatErrorRate),
    formatMatches(metrics),
  ];
  const misses = others.filter(({ metrics }) => metrics.some(({ isMatch }) => !isMatch));
  const summary =
    `Of ${others.length} other cases, ${others.length - misses.length} match in every metric, and ` +
    `${formatMatches(others.flatMap(({ metrics }) => metrics))} metrics match. The table has the blind cases and the misses.`;
  const table = formatTable(
    ["Case", "Mean (ms)", "p99 (ms)", "Error rate", "Metrics that match"],
    [...blind.map((result) => rowOf(result, true)), ...misses.map((result) => rowOf(result, false))],
  );
  return `${summary}\n\n${table}`;
}
