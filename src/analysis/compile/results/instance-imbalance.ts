import type { Station } from "#src/core/engine/model/analysis-model.ts";
import type { InstanceImbalance } from "#src/core/results/loads-report.ts";
import { sum } from "#src/core/util/collections.ts";

/** Measures how unevenly a node's instances are loaded. Returns null if the load is even. */
export function imbalanceOf(station: Station): InstanceImbalance | null {
  if (station.queueFractions === null || station.queues < 2) return null;
  return { busiestOverMean: busiestOverMean(station) };
}

export function busiestOverMean({ queueFractions, queues }: Station): number {
  const total = sum(queueFractions ?? []);
  return queueFractions === null || total === 0
    ? 1
    : (queueFractions.reduce((max, share) => Math.max(max, share)) * queues) / total;
}
