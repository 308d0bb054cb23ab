import { formatDurationMs, formatRateOf } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { degrades, minutesPerAverageYear } from "../failure-impact.ts";
import type { FailureRule } from "../failure-rule.ts";
import { findStaleReads } from "../stale-reads.ts";

export const staleCacheRule: FailureRule<object> = {
  id: "cache.stale",
  category: "consistency",
  harm: "degradation",
  title: "Stale cache reads",
  firesWhen:
    "A journey requires read-your-writes or strong consistency, but reads from a cache that writes don't invalidate.",
  source: "Kleppmann 2017, Designing Data-Intensive Applications, ch. 11: caches as derived data.",
  check({ node, design }) {
    const stale = findStaleReads(design, "cache", new Set([node.id]));
    if (stale === null) return null;
    const duration =
      stale.oldestMs === null ? "until the entry is evicted" : `for up to ${formatDurationMs(stale.oldestMs)}`;
    const rate =
      stale.staleReadsPerSecond === null ? "" : ` (${formatRateOf(stale.staleReadsPerSecond, "stale reads")})`;
    return {
      title: `${node.name} serves stale data after writes`,
      budgetImpact: degrades(minutesPerAverageYear, stale.journeys),
      evidence: { stalenessMs: stale.oldestMs, staleReadsPerSecond: stale.staleReadsPerSecond },
      impact: `After a write, ${joinWithAnd(stale.names)} can get the old value ${duration}${rate}.`,
      detection: "Mismatches between the cache and the origin in a 0.1% sample of requests.",
      response: "Invalidate the affected keys.",
      prevention: "Invalidate or update the cache on every write, or bypass it for reads that must be fresh.",
      assumes: ["ttlMs"],
    };
  },
};
