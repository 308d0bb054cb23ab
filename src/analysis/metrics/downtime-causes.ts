import type { OutageReport } from "#src/core/results/outage-report.ts";
import { descending, sumBy, unique } from "#src/core/util/collections.ts";

interface DowntimeCause {
  /** The components that are down together. Empty for the entry that combines all smaller causes. */
  readonly nodeIds: readonly string[];
  /** The equal components whose separate outages it adds up, if `nodeIds` has one component. Otherwise, `nodeIds`. */
  readonly members: readonly string[];
  readonly minutesPerYear: number;
}

const maxCauses = 2;
/** Smaller fractions of the downtime are rounding errors. */
const minFraction = 0.005;

type PartialCause = Omit<DowntimeCause, "minutesPerYear"> & { readonly fraction: number };

/**
 * Splits downtime into its largest causes and the rest. The entries add up to the total.
 * @param equalsOf returns the components that share an entry with this one, including itself
 */
export function downtimeCauses(
  { cutSets, downtimeMinutesPerYear }: OutageReport,
  equalsOf: (id: string) => readonly string[] = (id) => [id],
): readonly DowntimeCause[] {
  if (downtimeMinutesPerYear === 0) return [];
  // A component has one cut set for its failovers and another for its complete failures.
  const byNodes = new Map<string, PartialCause>();
  for (const { nodes, shareOfDowntime } of cutSets) {
    const [first] = nodes;
    if (first === undefined) continue;
    const key = (nodes.length === 1 ? equalsOf(first).slice(0, 1) : nodes).join(" ");
    const { nodeIds = nodes, members = [], fraction = 0 } = byNodes.get(key) ?? {};
    byNodes.set(key, { nodeIds, members: unique([...members, ...nodes]), fraction: fraction + shareOfDowntime });
  }
  const causes = [...byNodes.values()].sort(descending(({ fraction }) => fraction));
  // Causes can overlap in time, so their fractions can add up to more than 1.
  const total = Math.max(1, sumOf(causes));
  const largest = causes.slice(0, maxCauses);
  return [...largest, { nodeIds: [], members: [], fraction: total - sumOf(largest) }]
    .filter(({ fraction }) => fraction / total >= minFraction)
    .map(({ fraction, ...cause }) => ({ ...cause, minutesPerYear: (fraction / total) * downtimeMinutesPerYear }));
}

function sumOf(causes: readonly { readonly fraction: number }[]): number {
  return sumBy(causes, ({ fraction }) => fraction);
}
