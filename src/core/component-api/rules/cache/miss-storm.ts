import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import { maxBy, unique } from "#src/core/util/collections.ts";
import { formatMultiple, formatPercent } from "#src/core/util/format.ts";
import { fails, minutesToShedLoad } from "../failure-impact.ts";
import { type FailureRule, solveWhatIf } from "../failure-rule.ts";
import { downstreamNodes, lookupsOf, mayOverload } from "../node-queries.ts";
import { effectsOn, hitRatioLabel, journeysOfWholeCache, triggerOf, wholeCacheAt } from "./whole-cache.ts";

export const missStormRule: FailureRule<object> = {
  id: "cache.miss-storm",
  category: "cold-cache",
  harm: "rare-outage",
  trigger: { type: "cold" },
  limitsScaleIn: true,
  reads: "spare-capacity",
  title: "Cache miss storm",
  firesWhen: "A downstream component saturates if the hit ratio drops by half.",
  source: "Nishtala et al. 2013, Scaling Memcache at Facebook: cold clusters and database load.",
  *check({ node, design }) {
    const cache = wholeCacheAt(node);
    if (cache === null) return null;
    const { hitRatio } = cache;
    if (hitRatio === 0 || !mayOverload(node, (1 - hitRatio / 2) / (1 - hitRatio))) return null;
    const cold = yield* solveWhatIf({ effects: effectsOn(cache, "cold") });
    if (cold === null) return null;
    // Load is linear in the miss ratio, so interpolate between the warm and the empty cache.
    const overloads = unique(lookupsOf(node).flatMap(({ from }) => [...downstreamNodes(from)])).flatMap(
      (downstream) => {
        const warmUtilization = design.load / downstream.saturationLoad;
        const coldUtilization = design.load / cold.saturationLoadOf(downstream.id);
        if (saturates(warmUtilization) || !saturates(coldUtilization)) return [];
        const minHitRatio = (hitRatio * (coldUtilization - 1)) / (coldUtilization - warmUtilization);
        return { downstream, minHitRatio, warmUtilization, coldUtilization };
      },
    );
    const first = maxBy(overloads, (overload) => overload.minHitRatio);
    if (first === undefined || first.minHitRatio < hitRatio / 2) return null;
    const { downstream, minHitRatio, warmUtilization, coldUtilization } = first;
    const { name, count } = downstream.withEqualsUnder(
      new Map(overloads.map((overload) => [overload.downstream.id, overload.coldUtilization])),
    );
    return {
      title: `A miss storm in ${cache.name} overloads ${name}`,
      nodes: [downstream],
      overloads: downstream,
      trigger: triggerOf(cache, "cold"),
      // Estimate: one flush, key-changing deployment, or mass expiry per year, lasting until load is shed.
      budgetImpact: fails(minutesToShedLoad, journeysOfWholeCache(node)),
      evidence: {
        hitRatio,
        saturatesBelowHitRatio: minHitRatio,
        utilizationNow: downstream.metrics.demandUtilization,
        utilizationAtHalfTheHits: (coldUtilization + warmUtilization) / 2,
      },
      impact: `The hit ratio is ${formatPercent(hitRatio)}. Below ${formatPercent(minHitRatio)}, latency grows without bound. If a flush, restart, or key change empties the cache, load on ${name} reaches ${formatMultiple(coldUtilization)} ${count > 1 ? "their" : "its"} capacity.`,
      detection: `${hitRatioLabel(cache)} below ${formatPercent((hitRatio + minHitRatio) / 2)}.`,
      response: "Throttle cache misses, and warm the cache before restoring full traffic.",
      prevention: `Add jitter to TTLs, warm new caches, or size ${name} for half the hit ratio.`,
    };
  },
};
