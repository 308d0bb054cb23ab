import { callsOnMiss } from "#src/core/component-api/rules/cache/cache-helpers.ts";
import { type KindRule, solveWhatIf } from "#src/core/component-api/rules/failure-rule.ts";
import { findTightestSlo, isMet, latencySlosOf, lookupsOf } from "#src/core/component-api/rules/node-queries.ts";
import type {
  CallFacts,
  ChangedDesign,
  DesignFacts,
  JourneyFacts,
  NodeFacts,
} from "#src/core/component-api/rules/rule-facts.ts";
import { defaultRequirements } from "#src/core/design/requirements.ts";
import { availabilityTargetOf } from "#src/core/design/slo-targets.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { maxBy, minOf } from "#src/core/util/collections.ts";
import {
  formatDurationMs,
  formatMoney,
  formatNumber,
  formatPercent,
  formatUtilization,
} from "#src/core/util/format.ts";
import { formatLatencyChange } from "#src/core/util/precision.ts";

/** By convention, the design must handle 2× the load within the utilization target after the removal. */
const maxUtilizationAfterRemoval = utilizationTarget / 2;

/** Smaller utilization increases are rounding errors. */
const minUtilizationIncrease = 0.001;

/**
 * Only these caches exist purely for speed. Edge caches also shield the origin from traffic and attacks, and protect
 * secrets.
 */
const applicationCacheKinds: ReadonlySet<string> = new Set(["cache", "query-cache"]);

export const unneededComponentRule: KindRule = {
  id: "structure.unneeded-component",
  category: "efficiency",
  harm: "hygiene",
  readsTotals: true,
  title: "Unnecessary component",
  firesWhen:
    "Without a cache or a single-instance internal load balancer, all latency SLOs are met with 2× headroom through the planning horizon.",
  source: "Beck 1999, Extreme Programming Explained: simple design.",
  *check({ node, design }) {
    // Below peak load, every design looks overprovisioned.
    if (design.load < 1 || !(isUnneededBalancer(node) || isUnneededCache(node, growthFactorOf(design)))) return null;
    const journeys = node.visits.map(({ journey }) => journey);
    const readers = journeys.filter(({ operation }) => operation === "read");
    // Without a latency SLO, there's no way to tell whether the design is fast enough.
    if (readers.length === 0 || !readers.every(meetsLatencySlos) || masksOriginOutages(node, design)) return null;
    const without = yield* solveWhatIf({ without: node.id });
    if (without === null || journeys.some((journey) => failsMore(journey, without))) return null;
    const tightest = findTightestSlo(
      latencySlosOf(node.visits),
      ({ journey, percentile }) => without.journey(journey.id)?.latencyMs(percentile) ?? null,
    );
    if (tightest === undefined || tightest.isMissed) return null;
    const busiest = findBusiestAfterRemoval(node, design, without);
    if (busiest.utilization > maxUtilizationAfterRemoval / growthFactorOf(design) || !without.meetsLimits())
      return null;
    const { journey, percentile, ms, actualMs, afterMs } = tightest;
    const { monthlyCost } = node.metrics;
    const [before, after] = formatLatencyChange(actualMs, afterMs, [{ ms }]);
    const change = before === after ? `stay at ${after}` : `go from ${before} to ${after}`;
    return {
      title: `${node.name} isn't needed to meet the SLOs`,
      evidence: {
        percentile,
        latencyMs: actualMs,
        latencyWithoutMs: afterMs,
        targetMs: ms,
        fullestUtilizationWithout: busiest.utilization,
        monthlyCost,
        shareOfCost: monthlyCost && design.monthlyCost ? monthlyCost / design.monthlyCost : null,
      },
      impact: `The p${formatNumber(percentile)} latency of ${journey.name} would ${change} (SLO: ${formatDurationMs(ms)}). ${busiest.node.name} would run at ${formatUtilization(busiest.utilization)} utilization. ${node.name} ${monthlyCost === null || monthlyCost === 0 ? "" : `costs ${formatMoney(monthlyCost)}/month and `}can fail${node.role === "cache" ? " or serve stale data" : ""}.`,
      detection: `In a test without it, ${busiest.node.name} stays below ${formatPercent(utilizationTarget)} utilization.`,
      prevention: `Remove it until ${busiest.node.name} or the SLO requires it, or document its other purpose${node.role === "cache" ? `, such as serving reads while ${busiest.node.name} is down` : ""}.`,
    };
  },
};

/** Returns the traffic growth factor over the planning horizon. */
function growthFactorOf({
  requirements: { growthPerYear = 0, planningYears = defaultRequirements.planningYears },
}: DesignFacts): number {
  return (1 + growthPerYear) ** planningYears;
}

function isUnneededBalancer({ kind, callees, callers }: NodeFacts): boolean {
  const [target] = callees;
  if (kind !== "load-balancer" || target === undefined || callees.length > 1) return false;
  const { metrics, settings } = target.to;
  const isSingle = target.to.role === "server" && metrics.instances === 1 && settings["maxInstances"] == null;
  // Only an internal load balancer can be unneeded. A public one also provides the TLS certificate and address.
  return isSingle && callers.every(({ from }) => from.role === "server");
}

/**
 * Whether the origin could handle the load without the cache, estimated without solving. False if the origin is billed
 * per request.
 */
function isUnneededCache(node: NodeFacts, growth: number): boolean {
  const { cache } = node.metrics;
  const calls = callsOnMiss(node);
  if (!applicationCacheKinds.has(node.kind) || cache === undefined || cache.readsPerSecond === 0 || calls.length === 0)
    return false;
  if (cache.unstoredWrites !== null || isOnlySource(node, calls)) return false;
  const hitsPerMiss = cache.hitRatio / (1 - cache.hitRatio);
  return calls.every(({ to, callsPerSecond }) => {
    const isPaidByUse = to.settings["billing"] === "requests" || to.role === "external" || to.kind === "object-storage";
    const { capacityPerSecond, demandUtilization } = to.metrics;
    const after = demandUtilization + (callsPerSecond * hitsPerMiss) / (capacityPerSecond ?? Number.POSITIVE_INFINITY);
    return !isPaidByUse && !(after * growth > maxUtilizationAfterRemoval);
  });
}

/** Whether some reader has nowhere else to get the data. */
function isOnlySource(cache: NodeFacts, missCalls: readonly CallFacts[]): boolean {
  const hasOrigin = (reader: NodeFacts): boolean => missCalls.some(({ from }) => from === reader || from === cache);
  return lookupsOf(cache).some(({ from }) => from.readsPerSecond > 0 && !hasOrigin(from));
}

/** Whether an availability SLO depends on the cache serving hits while its origin is down. */
function masksOriginOutages(node: NodeFacts, { requirements }: DesignFacts): boolean {
  const originAvailability = minOf(callsOnMiss(node), ({ to }) => to.metrics.availability, 1);
  return node.visits.some(
    ({ journey }) => (availabilityTargetOf({ requirements }, journey.definition) ?? 0) > originAvailability,
  );
}

function meetsLatencySlos({ targets }: JourneyFacts): boolean {
  return targets.length > 0 && targets.every(isMet);
}

function failsMore({ id, outcome }: JourneyFacts, without: ChangedDesign): boolean {
  const after = without.journey(id);
  return after === null || sharesOf(after.outcome).ok < sharesOf(outcome).ok - 1e-6;
}

/** Returns the busiest component whose load rises after the removal, or its origin if there is none. */
function findBusiestAfterRemoval(node: NodeFacts, { nodes }: DesignFacts, without: ChangedDesign) {
  const utilizationOf = ({ id }: NodeFacts): number => without.node(id)?.demandUtilization ?? 0;
  const loaded = nodes.filter(
    (other) => utilizationOf(other) > other.metrics.demandUtilization + minUtilizationIncrease,
  );
  const busiest = maxBy([(node.callees[0] ?? callsOnMiss(node)[0])?.to ?? node, ...loaded], utilizationOf) ?? node;
  return { node: busiest, utilization: utilizationOf(busiest) };
}
