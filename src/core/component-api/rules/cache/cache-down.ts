import { descending } from "#src/core/util/collections.ts";
import { formatDurationMs, formatMultiple, formatPercent, formatRateOf } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { formatCountOf } from "#src/core/util/plurals.ts";
import {
  actualDowntimeFactor,
  fails,
  failureMinutesPerYear,
  hoursBetweenOutages,
  minutesToShedLoad,
} from "../failure-impact.ts";
import { type FailureRule, solveWhatIf } from "../failure-rule.ts";
import {
  affectedJourneys,
  isJustBelowCapacity,
  isManaged,
  lookupsOf,
  mayOverload,
  requestRateOf,
} from "../node-queries.ts";
import type { ChangedDesign, NodeFacts } from "../rule-facts.ts";

export interface CacheReliabilitySettings {
  readonly mtbfHours: number;
  readonly mttrMinutes: number;
}

export const cacheDownRule: FailureRule<CacheReliabilitySettings> = {
  id: "cache.down",
  title: "Cache outage",
  waitsForReview: false,
  firesWhen: "A cache outage overloads a downstream component, or reads have no fallback.",
  source:
    "Nygard 2018, Release It!, and standard cache failure analysis: the origin must handle the full load without the cache.",
  *check({ node, settings, design }) {
    const cache = node.metrics.cache;
    if (cache === undefined || cache.readsPerSecond === 0) return null;
    const isNeeded = hasNoFallback(node);
    // Skip a cache that never hits, because it's just a proxy, unless it's only temporarily empty and callers can't
    // bypass it.
    if (cache.hitRatio === 0 && !(node.isFlushed && isNeeded)) return null;
    if (!isNeeded && !mayOverload(node, 1 / (1 - cache.hitRatio))) return null;
    const without = yield* solveWhatIf({ effects: [{ type: "down", target: node.id }] });
    if (without === null) return null;
    const lost = findOverloads(design.nodes, without, design.load);
    const [worst] = lost;
    const affected = isNeeded || worst !== undefined ? affectedJourneys(design, without) : new Map<string, number>();
    if (affected.size === 0) return null;
    const minutes = settings.mttrMinutes + (worst === undefined ? 0 : minutesToShedLoad);
    const budgetImpact = fails(
      actualDowntimeFactor(node.metrics) *
        failureMinutesPerYear(hoursBetweenOutages(settings.mtbfHours, node.metrics.units), minutes),
      affected,
    );
    const names = design.journeys.filter(({ id }) => affected.has(id)).map(({ name }) => name);
    const failedPerSecond = requestRateOf(design, affected);
    const { units } = node.metrics;
    const hasSpare = units > 1;
    if (worst === undefined)
      return {
        title: hasSpare
          ? `${formatRateOf(failedPerSecond)} have no fallback if ${node.name} fails`
          : `${node.name} has no fallback`,
        ...(hasSpare && { waitsForReview: true }),
        budgetImpact,
        evidence: { failedPerSecond, readsLostPerSecond: cache.readsPerSecond, repairMinutes: minutes, units },
        impact: `${hasSpare ? "One bad deployment or config change can take down all instances. Requests" : `If it fails, ${formatRateOf(failedPerSecond)}`} for ${joinWithAnd(names)} fail until it recovers in ${formatDurationMs(minutes * 60_000)}. Callers have no other path to the data.`,
        detection: `Failed health checks on ${node.name}, followed by a rising error rate.`,
        response: "Restore it, or route callers to another source of the data.",
        prevention: `${hasSpare || isManaged(node) ? "" : "Add a replica with automatic failover. "}If a database also has the data, fall back to it, and size it for these reads.`,
      };
    const others = lost.length - 1;
    const overloadedLabel = `${worst.node.name}${others === 0 ? "" : ` and ${formatCountOf(others, "other component")}`}`;
    // Report demand, because an overload holds back some of the arrivals.
    const { demandPerSecond: arrivalsPerSecond, capacityPerSecond, demandUtilization } = worst.without;
    return {
      title: `Losing all of ${node.name} overloads ${overloadedLabel}`,
      nodes: lost.map((overload) => overload.node),
      budgetImpact,
      evidence: {
        arrivalsWithCachePerSecond: worst.node.metrics.demandPerSecond,
        arrivalsWithoutPerSecond: arrivalsPerSecond,
        capacityPerSecond,
        utilizationWithout: demandUtilization,
      },
      impact: `Load on ${worst.node.name} would rise from ${formatRateOf(worst.node.metrics.demandPerSecond)} to ${formatRateOf(arrivalsPerSecond)}, or ${formatMultiple(demandUtilization)} its capacity${worst.node.writesPerSecond > 0 ? " for that many reads" : ""}. ${joinWithAnd(names)} would fail.`,
      detection: `${node.name} hit ratio below ${formatPercent(cache.hitRatio)}, and rising utilization on ${worst.node.name}.`,
      response: "Rate limit incoming traffic while the cache warms up.",
      prevention: `${hasSpare ? "Shed load while the cache is down" : "Replicate the cache"}, or size ${worst.node.name} for ${formatRateOf(arrivalsPerSecond)}.`,
    };
  },
};

/** Returns the nodes that the change newly saturates, worst first. */
function findOverloads(nodes: readonly NodeFacts[], changed: ChangedDesign, load: number) {
  return nodes
    .filter(({ id, metrics }) => !metrics.saturated && changed.saturationLoadOf(id) <= load)
    .filter(({ id, saturationLoad }) => changed.saturationLoadOf(id) < saturationLoad * (1 - 1e-6))
    .flatMap((node) => {
      const without = changed.node(node.id);
      if (without === null || without.blockedBy !== undefined) return [];
      // A managed service rejects the excess instead of saturating.
      const isThrottled = node.metrics.limitBasis === "quota" && without.demandUtilization > 1;
      return without.saturated || isThrottled || isJustBelowCapacity(without) ? { node, without } : [];
    })
    .sort(descending((item) => item.without.demandUtilization));
}

/**
 * Returns true if some caller can't bypass the cache, because it has no cache-aside or fallback edge. Always false for
 * a cache with several instances and its own origin.
 */
function hasNoFallback(node: NodeFacts): boolean {
  if (node.metrics.units > 1 && node.callees.length > 0) return false;
  return lookupsOf(node).some(
    ({ from, optional, cacheId }) =>
      !optional && !from.callees.some(({ of, condition }) => of === cacheId || condition === "fallback"),
  );
}
