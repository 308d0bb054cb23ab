import { descending, maxBy, maxOf, sum, sumBy } from "#src/core/util/collections.ts";
import { formatNumber } from "#src/core/util/format.ts";
import type { RowContent } from "./list-rows.ts";
import { isOnce } from "./row-text.ts";
import type { RowLatency } from "./sequence-layout.ts";

export interface RowLatencies {
  readonly latencies: readonly (RowLatency | null)[];
  readonly total: string | null;
  readonly note: string;
}

/** Formats each row's time, so that the times with a plus sign add up to the total exactly. */
export function rowLatencies(rows: readonly RowContent[], meanMs: number | null): RowLatencies {
  if (meanMs === null)
    return {
      latencies: [],
      total: null,
      note: "No latency is available. A component on this journey is overloaded or down, or the journey has no traffic.",
    };
  const decimals = meanMs < 10 ? 2 : meanMs < 1000 ? 1 : 0;
  const format = (units: number): string => (units / 10 ** decimals).toFixed(decimals).replace(/\B(?=(\d{3})+$)/g, ",");
  const units = roundKeepingSum(rows.map(({ addedMs }) => addedMs * 10 ** decimals));
  const counted = rows.filter(({ addedMs }) => addedMs > 0);
  const slowest = counted.length > 1 ? maxBy(counted, ({ addedMs }) => addedMs) : undefined;
  const asyncAxisMs = maxOf(rows, (row) => (row.isAfterResponse ? (row.eachMs ?? 0) : 0), meanMs);
  const latencies = rows.map((row, index): RowLatency | null => {
    const isInTotal = row.addedMs > 0;
    const ms = isInTotal ? row.addedMs : row.eachMs;
    if (ms === null) return null;
    const axisMs = (row.isAfterResponse ? asyncAxisMs : meanMs) || 1;
    const start = Math.min(1, row.startMs / axisMs);
    const text = isInTotal ? `+${format(units[index] ?? 0)}` : formatNumber(ms, { digits: ms < 100 ? 2 : 3 });
    return { text, start, length: Math.min(1 - start, ms / axisMs), isInTotal, isSlowest: row === slowest };
  });
  const notes = [
    counted.some(({ step }) => !isOnce(step.visits)) ? "Times with + are weighted by how often the call runs." : "",
    rows.some((row, index) => (!row.isAfterResponse || row.step.visits > 1) && latencies[index]?.isInTotal === false)
      ? "Times without + are per call and don't add to the total."
      : "",
    latencies.includes(null) ? "A call without a time is overloaded or doesn't run." : "",
  ];
  return { latencies, total: format(sum(units)), note: notes.join(" ").trim() };
}

/** The largest remainder method. */
function roundKeepingSum(values: readonly number[]): readonly number[] {
  const missing = Math.round(sum(values)) - sumBy(values, Math.floor);
  const raised = new Set([...values.keys()].sort(descending((index) => (values[index] ?? 0) % 1)).slice(0, missing));
  return values.map((value, index) => Math.floor(value) + Number(raised.has(index)));
}
