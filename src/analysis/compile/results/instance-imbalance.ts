import type { Station } from "#src/core/engine/model/analysis-model.ts";
import { hashRingImbalance } from "#src/core/engine/queueing/balancing/hash-ring-imbalance.ts";
import type { InstanceImbalance } from "#src/core/results/loads-report.ts";
import { sum } from "#src/core/util/collections.ts";
import type { ResolvedNode } from "../resolve/resolved-design.ts";

/**
 * Measures how unevenly a node's instances are loaded. Returns null if the load is even. A hash ring's layout is
 * random, so the result also gives the mean imbalance and 99% range over all layouts.
 */
export function imbalanceOf(station: Station, router: ResolvedNode | undefined): InstanceImbalance | null {
  const { queueFractions, queues, dispatch } = station;
  if (queueFractions === null || queues < 2) return null;
  const points = dispatch === "hash" ? Number(router?.settings.virtualNodes ?? 0) : 0;
  const distribution = points > 0 ? hashRingImbalance(queues, points) : null;
  return {
    busiestOverMean: busiestOverMean(station),
    expectedOverMean: distribution?.expectedLargest ?? null,
    range99OverMean: distribution?.range99 ?? null,
  };
}

export function busiestOverMean({ queueFractions, queues }: Station): number {
  const total = sum(queueFractions ?? []);
  return queueFractions === null || total === 0
    ? 1
    : (queueFractions.reduce((max, share) => Math.max(max, share)) * queues) / total;
}
