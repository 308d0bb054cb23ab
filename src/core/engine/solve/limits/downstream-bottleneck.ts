import { keyBy, minOf } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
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

/** Rounds a load so that loads that differ only by a rounding error tie. */
export function roundForTies(load: number): number {
  return roundToDigits(load, 9);
}

/**
 * Returns the callees that cause a blocking station to saturate at `load`, or none if the station itself is the
 * bottleneck. Only those that tie to saturate first qualify. They must be heavily utilized at `load`, and saturate
 * before the caller would without queueing. More servers at the caller then don't help.
 */
export function findDownstreamBottlenecks(
  load: number,
  { load: ownLoad, downstream }: UncontendedLimits,
): readonly number[] {
  const lowest = minOf(downstream, (other) => other.load, Number.POSITIVE_INFINITY);
  if (lowest >= ownLoad || load < UTILIZATION_TARGET * lowest) return [];
  const tied = downstream.filter((other) => roundForTies(other.load) === roundForTies(lowest));
  return tied.map(({ station }) => station);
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
 * Sorts saturation loads so that a root cause precedes the nodes that block on it. Each root cause takes the lowest load
 * among them, so the loads stay sorted.
 */
export function sortByRootCause(saturationLoads: readonly SaturationLoad[]): readonly SaturationLoad[] {
  const byNode = keyBy(saturationLoads, (entry) => entry.node);
  const earliestLoad = new Map<number, number>();
  for (const entry of saturationLoads) {
    for (const cause of findRootCauses(entry, byNode)) {
      if (cause === entry) continue;
      const causeLoad = earliestLoad.get(cause.node) ?? cause.load;
      earliestLoad.set(cause.node, Math.min(causeLoad, entry.load));
    }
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

/** Returns the end of every chain of blocking calls. Returns `entry` if it isn't blocked by another node. */
function findRootCauses(entry: SaturationLoad, byNode: ReadonlyMap<number, SaturationLoad>): readonly SaturationLoad[] {
  const blockersOf = ({ blockedBy }: SaturationLoad): readonly SaturationLoad[] =>
    blockedBy.flatMap((node) => byNode.get(node) ?? []);
  const reached = [...reachableFrom([entry], blockersOf)];
  const causes = reached.filter((other) => blockersOf(other).length === 0);
  // Nodes that block each other in a cycle have no end.
  return causes.length > 0 ? causes : [findRootCause(entry, byNode)];
}

/** Returns the one root cause that reports name, by following each node's first blocker. */
export function findRootCause(entry: SaturationLoad, byNode: ReadonlyMap<number, SaturationLoad>): SaturationLoad {
  const seen = new Set<number>();
  let rootCause = entry;
  while (!seen.has(rootCause.node)) {
    seen.add(rootCause.node);
    rootCause = byNode.get(rootCause.blockedBy[0] ?? -1) ?? rootCause;
  }
  return rootCause;
}
