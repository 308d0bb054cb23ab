import type { OutageReport } from "#src/core/results/outage-report.ts";
import { descending, sumBy } from "#src/core/util/collections.ts";

interface DowntimeCause {
  /** The components that are down together. Empty for the entry that combines all smaller causes. */
  readonly nodeIds: readonly string[];
  readonly minutesPerYear: number;
}

const maxCauses = 2;
/** Smaller fractions of the downtime are rounding errors. */
const minFraction = 0.005;

/** Splits downtime into its largest causes and the rest. The entries add up to the total. */
export function downtimeCauses({ cutSets, downtimeMinutesPerYear }: OutageReport): readonly DowntimeCause[] {
  if (downtimeMinutesPerYear === 0) return [];
  // A component has one cut set for its failovers and another for its complete failures.
  const byNodes = new Map<string, { readonly nodeIds: readonly string[]; readonly fraction: number }>();
  for (const { nodes, shareOfDowntime } of cutSets) {
    const key = nodes.join(" ");
    if (key !== "") byNodes.set(key, { nodeIds: nodes, fraction: (byNodes.get(key)?.fraction ?? 0) + shareOfDowntime });
  }
  const causes = [...byNodes.values()].sort(descending(({ fraction }) => fraction));
  // Causes can overlap in time, so their fractions can add up to more than 1.
  const total = Math.max(1, sumOf(causes));
  const largest = causes.slice(0, maxCauses);
  return [...largest, { nodeIds: [], fraction: total - sumOf(largest) }]
    .filter(({ fraction }) => fraction / total >= minFraction)
    .map(({ nodeIds, fraction }) => ({ nodeIds, minutesPerYear: (fraction / total) * downtimeMinutesPerYear }));
}

function sumOf(causes: readonly { readonly fraction: number }[]): number {
  return sumBy(causes, ({ fraction }) => fraction);
}
