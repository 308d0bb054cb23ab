import { exceedsTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { isOverloaded } from "#src/core/results/loads-report.ts";
import { formatMultiple, formatPercent, formatRateOf, formatUtilization } from "#src/core/util/format.ts";
import { fails, minutesAboveLoad } from "../failure-impact.ts";
import type { FailureRule, Finding } from "../failure-rule.ts";
import { isActiveSyncCall, isBlocking } from "../node-queries.ts";
import type { NodeFacts } from "../rule-facts.ts";
import { nodeFix } from "../rule-helpers.ts";

interface ScannedStore {
  readonly capacityPerSecond: number;
  /** Omitted if the component type doesn't model table scans. */
  readonly scanRatio?: number;
  readonly scanWork?: number;
}

export const slowQueryRule: FailureRule<ScannedStore> = {
  id: "database.slow-query",
  category: "headroom",
  harm: "degradation",
  metric: "utilization",
  reads: "today",
  title: "Slow queries",
  firesWhen: "The database would saturate if query time doubled, or table scans cause at least 10% of its load.",
  source:
    "Kleinrock 1975, Queueing Systems I: utilization ρ = rate × service time, so a slowdown of 1/ρ causes saturation.",
  supersedes: ["node.above-safe-line"],
  check({ node, settings }) {
    const { name, metrics } = node;
    const { demandUtilization, waitMs } = metrics;
    const scans = tableScanFinding(node, settings);
    if (scans !== null) return scans;
    if (isOverloaded(metrics) || demandUtilization <= 0.5) return null;
    // A quota counts requests and bytes, however long they take.
    if (metrics.limitBasis === "quota") return null;
    const factor = 1 / demandUtilization;
    const syncCalls = node.callers.filter(isActiveSyncCall);
    const blockingCalls = syncCalls.filter(({ from }) => isBlocking(from));
    const names = (blockingCalls.length > 0 ? blockingCalls : syncCalls).map(({ from }) => from.name).join(", ");
    return {
      title: `${name} saturates if queries get ${formatIncrease(factor)} slower`,
      forSet: ({ capitalized }) => ({
        title: `${capitalized} saturate if queries get ${formatIncrease(factor)} slower`,
      }),
      ...(!exceedsTarget(demandUtilization) && { harm: "hygiene" }),
      budgetImpact: fails(minutesAboveLoad(factor)),
      evidence: { factorTolerated: factor, utilization: demandUtilization, waitMsMean: waitMs.mean, callers: names },
      impact: `Utilization is ${formatUtilization(demandUtilization)}. A dropped index, lock contention, or ${formatIncrease(factor)} more load makes the queue grow without bound${names === "" ? "" : ` and stalls ${names}`}.`,
      detection: `Queries that get ${formatIncrease(Math.sqrt(factor))} slower on average.`,
      response: "Find and kill the queries with the highest total time.",
      prevention: `Set query timeouts, index frequent queries, ${metrics.resources?.[0]?.quotaType ? "or add nodes" : "read from replicas, or use a larger machine"}.`,
      ...node.quotaRemedy,
    };
  },
};

/** Formats 1.004 as "0.4%", and an increase below 0.1% as "any". With a bounded queue, the factor can be below 1. */
function formatIncrease(factor: number): string {
  return factor < 1.001 ? "any" : formatPercent(factor - 1, { digits: factor < 1.01 ? 1 : 2 });
}

/** Table scans below this fraction of the load aren't reported. */
const minScanLoadFraction = 0.1;

/** Reports table scans, which get slower as the table grows even if traffic is constant. */
function tableScanFinding(
  { id, name, metrics, readsPerSecond }: NodeFacts,
  { capacityPerSecond, scanRatio = 0, scanWork = 1 }: ScannedStore,
): Finding | null {
  const { demandUtilization, instances } = metrics;
  const scansPerSecond = readsPerSecond * scanRatio;
  const utilizationOfScans = (scansPerSecond * scanWork) / (capacityPerSecond * (instances ?? 1));
  const shareOfWork = utilizationOfScans / demandUtilization;
  if (scansPerSecond === 0 || !(shareOfWork >= minScanLoadFraction)) return null;
  const growth = 1 + Math.max(0, 1 - demandUtilization) / utilizationOfScans;
  return {
    title: `${formatPercent(scanRatio)} of reads on ${name} are full table scans`,
    budgetImpact: fails(minutesAboveLoad(growth)),
    evidence: { scansPerSecond, shareOfWork, tableGrowthTolerated: growth, utilization: demandUtilization },
    impact: `Unindexed reads (${formatRateOf(scansPerSecond)}) cause ${formatPercent(shareOfWork)} of the load and get slower as the table grows. ${growth > 1 ? `At ${formatMultiple(growth)} the table size, current traffic saturates ${name}` : `${name} is already saturated`}.`,
    detection: "Queries that read many more rows than they return.",
    response: "Find and kill the queries with the highest total time.",
    prevention: "Add an index for these reads, or run reports on a separate replica.",
    fix: nodeFix("Add an index for these reads", id, { scanRatio: 0 }),
  };
}
