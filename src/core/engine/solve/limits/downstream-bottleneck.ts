import { keyBy, minOf } from "#src/core/util/collections.ts";
import type { SaturationLoad } from "./saturation-loads.ts";

/** Above this utilization, queueing delay grows faster than load and slows callers down. */
const UTILIZATION_TARGET = 0.7;

/** Below this utilization, a callee queues so little that ignoring its caller's pool size doesn't matter. */
const MIN_QUEUEING_UTILIZATION = 0.5;

/** Saturation loads of a blocking station and its callees, assuming no downstream queueing. */
export interface UncontendedLimits {
  /** Multiple of peak load at which the station would saturate. */
  readonly load: number;
  /** The resources that this one blocks on, and the load at which each saturates. */
  readonly downstream: readonly { readonly station: number; readonly load: number }[];
}

/**
 * Returns the callee that causes a blocking station to saturate at `load`, or null if the station itself is the
 * bottleneck. Only the first callee to saturate qualifies. It must be heavily utilized at `load`, and saturate before
 * the caller would without queueing. More servers at the caller then don't help.
 */
export function findDownstreamBottleneck(
  load: number,
  { load: ownLoad, downstream }: UncontendedLimits,
): number | null {
  let first: { readonly station: number; readonly load: number } | null = null;
  for (const other of downstream) if (first === null || other.load < first.load) first = other;
  if (first === null || first.load >= ownLoad || load < UTILIZATION_TARGET * first.load) return null;
  return first.station;
}

/**
 * Returns an upper bound on a pool's saturation load, by ignoring downstream queueing. Returns null if `load` is
 * already accurate, because every busy callee was solved with the pool's concurrency limit.
 * @param isBounded returns true if a callee was solved with that limit
 */
export function saturationUpperBound(
  load: number,
  { load: ownLoad, downstream }: UncontendedLimits,
  isBounded: (station: number) => boolean,
): number | null {
  const isOpen = downstream.some((other) => !isBounded(other.station) && load >= MIN_QUEUEING_UTILIZATION * other.load);
  return isOpen ? minOf(downstream, (other) => other.load, ownLoad) : null;
}

/**
 * Sorts saturation loads so that a root cause precedes the nodes that block on it. The root cause takes the lowest load
 * among them, so the loads stay sorted.
 */
export function sortByRootCause(saturationLoads: readonly SaturationLoad[]): readonly SaturationLoad[] {
  const byNode = keyBy(saturationLoads, (entry) => entry.node);
  const earliestLoad = new Map<number, number>();
  for (const entry of saturationLoads) {
    const rootCause = findRootCause(entry, byNode);
    if (rootCause !== entry)
      earliestLoad.set(rootCause.node, Math.min(earliestLoad.get(rootCause.node) ?? rootCause.load, entry.load));
  }
  const causeLoadOf = (entry: SaturationLoad): number =>
    earliestLoad.get(findRootCause(entry, byNode).node) ?? entry.load;
  return saturationLoads
    .map((entry) => ({ ...entry, load: Math.min(entry.load, earliestLoad.get(entry.node) ?? entry.load) }))
    .sort(
      (first, second) =>
        first.load - second.load ||
        causeLoadOf(first) - causeLoadOf(second) ||
        Number(earliestLoad.has(second.node)) - Number(earliestLoad.has(first.node)),
    );
}

/** Follows the chain of blocking calls to its root cause. Returns `entry` if it isn't blocked by another node. */
export function findRootCause(entry: SaturationLoad, byNode: ReadonlyMap<number, SaturationLoad>): SaturationLoad {
  const seen = new Set<number>();
  let rootCause = entry;
  while (rootCause.blockedBy !== null && !seen.has(rootCause.node)) {
    seen.add(rootCause.node);
    const next = byNode.get(rootCause.blockedBy);
    if (next === undefined) break;
    rootCause = next;
  }
  return rootCause;
}
