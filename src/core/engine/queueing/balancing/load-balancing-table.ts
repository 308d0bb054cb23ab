import { clamp } from "#src/core/util/numbers.ts";

/** A lookup table for a load balancing policy, indexed by queue count and utilization. */
export interface PolicyTable {
  /** The utilization of each column, ascending from 0 to 1. */
  readonly utilizations: readonly number[];
  /** Sorted by ascending queue count, with one value per utilization. */
  readonly rows: readonly { readonly queues: number; readonly values: readonly number[] }[];
}

/** Interpolates bilinearly in ln(queues) and utilization. Queue counts outside the table use the nearest row. */
export function interpolateTable(table: PolicyTable, queues: number, utilization: number): number {
  const { rows, utilizations } = table;
  const upper = rows.findIndex((row) => row.queues >= queues);
  const above = rows[upper < 0 ? rows.length - 1 : upper];
  const below = rows[upper < 0 ? rows.length - 1 : Math.max(0, upper - 1)];
  if (above === undefined || below === undefined)
    throw new RangeError("interpolateTable: the policy table has no rows");
  const logRange = Math.log(above.queues / below.queues);
  const fraction = logRange === 0 ? 0 : clamp(Math.log(queues / below.queues) / logRange, 0, 1);
  return (
    (1 - fraction) * interpolateRow(utilizations, below.values, utilization) +
    fraction * interpolateRow(utilizations, above.values, utilization)
  );
}

function interpolateRow(utilizations: readonly number[], values: readonly number[], utilization: number): number {
  let k = 1;
  while (k < utilizations.length - 1 && (utilizations[k] ?? 1) < utilization) k += 1;
  const from = utilizations[k - 1] ?? 0;
  const to = utilizations[k] ?? 1;
  const fraction = clamp((utilization - from) / (to - from), 0, 1);
  return (1 - fraction) * (values[k - 1] ?? 0) + fraction * (values[k] ?? 0);
}
