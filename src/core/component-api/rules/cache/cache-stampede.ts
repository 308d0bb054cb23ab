import { sum } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs, formatRateOf } from "#src/core/util/format.ts";
import { finiteOrNull } from "#src/core/util/numbers.ts";
import type { ContentSettings } from "../../cached-content.ts";
import { minutesPerAverageYear } from "../failure-impact.ts";
import type { FailureRule } from "../failure-rule.ts";
import { busyFractionOf, instancesOf } from "../node-queries.ts";
import type { NodeFacts } from "../rule-facts.ts";
import { nodeFix } from "../rule-helpers.ts";
import { callsOnMiss, hottestKeyFractionOf, meanFetchMs } from "./cache-helpers.ts";
import { journeysOfWholeCache, readsOfWholeCache } from "./whole-cache.ts";

export const cacheStampedeRule: FailureRule<ContentSettings> = {
  id: "cache.thundering-herd",
  category: "cold-cache",
  harm: "degradation",
  title: "Cache stampede",
  firesWhen: "Multiple requests for the hottest key arrive while it's being refetched, and each one also fetches it.",
  source: "Vattani et al. 2015, Optimal Probabilistic Cache Stampede Prevention (VLDB).",
  check({ node, settings }) {
    const cache = node.metrics.cache;
    if (cache === undefined || cache.hitRatio === 0 || settings.ttlMs === null) return null;
    if (settings.coalesceMisses || node.settings["strategy"] === "refresh-ahead") return null;
    const hottestKeyShare = hottestKeyFractionOf(node, settings);
    if (hottestKeyShare === null) return { needs: ["keys"] };
    const fetchMs = settings.recomputeMs ?? meanFetchMs(node);
    if (fetchMs === null) return null;
    // In a drawn set, one member gets all reads of a key, and any of them can have the hottest.
    const perSecond = readsOfWholeCache(node) * hottestKeyShare;
    const concurrent = (perSecond * fetchMs) / 1000;
    if (concurrent <= 1) return null;
    const free = freeOriginSlots(node);
    const stampede = `a stampede of ${formatCount(Math.ceil(concurrent))} fetches`;
    return {
      title: `${node.name} has ${stampede} when its hottest key expires`,
      forSet: ({ capitalized }) => ({ title: `${capitalized} have ${stampede} when their hottest key expires` }),
      ...(concurrent <= free && { harm: "hygiene" }),
      budgetImpact: {
        // Every miss waits for a fetch anyway, so a stampede adds latency only if the fetches have to queue.
        degraded: concurrent > free ? hottestKeyShare * Math.min(1, fetchMs / settings.ttlMs) : 0,
        minutesPerYear: minutesPerAverageYear,
        journeys: journeysOfWholeCache(node),
      },
      evidence: {
        concurrentRecomputations: concurrent,
        hottestKeyPerSecond: perSecond,
        fetchMs,
        timeToLiveMs: settings.ttlMs,
        freeServersBehind: finiteOrNull(free),
      },
      impact: `The key gets ${formatRateOf(perSecond)} and takes ${formatDurationMs(fetchMs)} to fetch. It expires every ${formatDurationMs(settings.ttlMs)}, which triggers ${formatCount(Math.ceil(concurrent))} identical fetches.${concurrent > free ? ` The origin can serve only ${formatCount(Math.floor(free))} concurrently.` : ""}`,
      detection: `More than ${formatCount(Math.ceil(concurrent / 2))} identical concurrent queries to the origin of ${node.name}.`,
      response: "Cache the object manually with a longer TTL.",
      prevention: "Coalesce concurrent misses into one fetch, or refresh hot keys before they expire.",
      assumes: ["recomputeMs"],
      fix: nodeFix("Enable request coalescing", node, { coalesceMisses: true }),
    };
  },
};

/** Returns the origin's mean number of free concurrency slots, or infinity if there's no origin. */
function freeOriginSlots(cache: NodeFacts): number {
  const free = callsOnMiss(cache).map(
    ({ to }) => Number(to.settings["concurrency"]) * instancesOf(to) * (1 - busyFractionOf(to)),
  );
  return free.length === 0 ? Number.POSITIVE_INFINITY : sum(free);
}
