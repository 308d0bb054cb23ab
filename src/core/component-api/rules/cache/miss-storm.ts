import { formatMultiple, formatPercent } from "#src/core/util/format.ts";
import { minutesToShedLoad } from "../failure-impact.ts";
import { type FailureRule, solveWhatIf } from "../failure-rule.ts";
import { downstreamNodes, lookupsOf, mayOverload } from "../node-queries.ts";
import type { ChangedDesign, NodeFacts } from "../rule-facts.ts";

export const missStormRule: FailureRule<object> = {
  id: "cache.miss-storm",
  title: "Cache miss storm",
  waitsForReview: true,
  firesWhen: "A downstream component saturates if the hit ratio drops by half.",
  source: "Nishtala et al. 2013, Scaling Memcache at Facebook: cold clusters and database load.",
  *check({ node, design }) {
    const hitRatio = node.metrics.cache?.hitRatio ?? 0;
    if (hitRatio === 0 || !mayOverload(node, (1 - hitRatio / 2) / (1 - hitRatio))) return null;
    const cold = yield* solveWhatIf({ effects: [{ type: "cold", target: node.id }] });
    const first = cold === null ? null : findMissBottleneck(node, cold, design.load, hitRatio);
    if (first === null || first.minHitRatio < hitRatio / 2) return null;
    const { downstream, minHitRatio, utilizationAtHalf, coldUtilization } = first;
    return {
      title: `A miss storm in ${node.name} overloads ${downstream.name}`,
      nodes: [downstream.id],
      // Estimate: one flush, key-changing deployment, or mass expiry per year, lasting until load is shed.
      budgetImpact: { lost: 1, minutesPerYear: minutesToShedLoad },
      evidence: {
        hitRatio,
        saturatesBelowHitRatio: minHitRatio,
        utilizationNow: downstream.metrics.offeredUtilization,
        utilizationAtHalfTheHits: utilizationAtHalf,
      },
      impact: `The hit ratio is ${formatPercent(hitRatio)}. Below ${formatPercent(minHitRatio)}, latency grows without bound. If a flush, restart, or key change empties the cache, load on ${downstream.name} reaches ${formatMultiple(coldUtilization)} its capacity.`,
      detection: `${node.name} hit ratio below ${formatPercent((hitRatio + minHitRatio) / 2)}.`,
      response: "Throttle cache misses, and warm the cache before restoring full traffic.",
      prevention: `Add jitter to TTLs, warm new caches, or size ${downstream.name} for half the hit ratio.`,
    };
  },
};

interface MissBottleneck {
  readonly downstream: NodeFacts;
  /** The downstream node saturates if the cache's hit ratio drops below this. */
  readonly minHitRatio: number;
  readonly utilizationAtHalf: number;
  readonly coldUtilization: number;
}

/**
 * Finds the first node to saturate as the hit ratio drops. Load is linear in the miss ratio, so this interpolates
 * between the warm and the empty cache.
 */
function findMissBottleneck(
  node: NodeFacts,
  cold: ChangedDesign,
  load: number,
  hitRatio: number,
): MissBottleneck | null {
  let first: MissBottleneck | null = null;
  const reached = new Set(lookupsOf(node).flatMap(({ from }) => [...downstreamNodes(from)]));
  for (const downstream of reached) {
    // Compare utilization with a warm and an empty cache. Both ignore throttling by an overloaded upstream node.
    const warmUtilization = load / downstream.saturationLoad;
    const coldUtilization = load / cold.saturationLoadOf(downstream.id);
    if (warmUtilization >= 1 || coldUtilization <= 1) continue;
    const minHitRatio = (hitRatio * (coldUtilization - 1)) / (coldUtilization - warmUtilization);
    if (first === null || minHitRatio > first.minHitRatio)
      first = { downstream, minHitRatio, coldUtilization, utilizationAtHalf: (coldUtilization + warmUtilization) / 2 };
  }
  return first;
}
