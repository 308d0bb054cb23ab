import type { Solution } from "#src/core/engine/model/solution.ts";
import { memoize } from "#src/core/util/memoize.ts";

/**
 * Returns, by node index, the largest fraction of any journey's mean latency that is spent queueing at the node. Omits
 * nodes that no journey with a steady state waits for.
 */
export const queueingShares = memoize((solution: Solution): ReadonlyMap<number, number> => {
  const shares = new Map<number, number>();
  for (const journey of solution.journeys) {
    const meanMs = journey.distribution?.meanMs ?? 0;
    if (journey.offeredPerSecond === 0 || meanMs === 0) continue;
    for (const { node, waitMs } of journey.breakdown)
      shares.set(node, Math.max(shares.get(node) ?? 0, Math.min(1, (waitMs ?? 0) / meanMs)));
  }
  return shares;
});
