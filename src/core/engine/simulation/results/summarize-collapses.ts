import { maxBy, sum } from "#src/core/util/collections.ts";
import type { ReplicationRecord } from "../replication-record.ts";

/** If every run collapses, and sooner than this on average, the design has no steady state worth reporting. */
const MIN_STEADY_MS = 60_000;

export interface CollapseSummary {
  /** The node at which the most runs collapsed. */
  readonly node: number;
  /**
   * The total time that the runs lasted, divided by the number of collapses. This is the maximum likelihood estimate of
   * an exponential lifetime, with the runs that didn't collapse as censored observations.
   */
  readonly meanMs: number;
  /** The measurements from before each collapse. Null if the metrics should cover the whole runs. */
  readonly steadyRecords: readonly ReplicationRecord[] | null;
}

/** Returns null if no run collapsed. */
export function summarizeCollapses(records: readonly ReplicationRecord[]): CollapseSummary | null {
  const nodes = records.flatMap(({ collapse }) => collapse?.node ?? []);
  const countAt = (node: number): number => nodes.filter((other) => other === node).length;
  const node = maxBy(nodes, countAt);
  if (node === undefined) return null;
  const lifetimes = records.map(({ collapse, warmUpMs, measuredMs }) => collapse?.atMs ?? warmUpMs + measuredMs);
  const meanMs = sum(lifetimes) / nodes.length;
  const isImmediate = nodes.length === records.length && meanMs < MIN_STEADY_MS;
  const isMeasured = records.every(({ collapse, beforeCollapse }) => !collapse || beforeCollapse !== undefined);
  const steady = records.flatMap((record) => (record.collapse ? (record.beforeCollapse ?? []) : record));
  return { node, meanMs, steadyRecords: isMeasured && !isImmediate && steady.length > 0 ? steady : null };
}
