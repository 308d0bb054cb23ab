import { hotShardFactor } from "#src/core/compile/results/hot-shards.ts";
import { minutesAboveLoad } from "#src/core/component-api/rules/failure-impact.ts";
import { numericSetting } from "#src/core/component-api/rules/rule-helpers.ts";
import { defaultRequirements } from "#src/core/design/requirements.ts";
import type { Fix } from "#src/core/results/finding.ts";
import { hotShardAdvice } from "#src/core/sizing/scalable-nodes.ts";
import { sumBy, unique } from "#src/core/util/collections.ts";
import {
  formatBytes,
  formatCount,
  formatDurationMs,
  formatMultiple,
  formatPercent,
  formatRateOf,
  formatUtilization,
} from "#src/core/util/format.ts";
import type { StructuralRule, StructureContext } from "../evaluation/structural-rule.ts";
import { spreadKeysFix } from "./spread-keys-fix.ts";

type Sharding = StructureContext["report"]["data"]["sharding"][number];

/**
 * A hot shard is a risk at or above this utilization, or at any utilization if its load is `alwaysHotFactor` times the
 * mean.
 */
const hotUtilization = 0.8;
const alwaysHotFactor = 2;

/** Estimate: shards are added once a year, and rebalancing takes an hour. */
const rebalanceMinutesPerYear = 60;

const optionalFix = (fix: Fix | null): { readonly fix?: Fix } => (fix === null ? {} : { fix });

const hotShard: StructuralRule = {
  id: "structure.hot-shard",
  title: "Hot shard",
  waitsForReview: true,
  firesWhen: "The busiest shard has 2× the mean load, or 1.25× the mean at 80% utilization or more.",
  source: "DeCandia et al. 2007, Dynamo (SOSP): load under skewed keys.",
  check: ({ design, report, nameOf }) =>
    report.data.sharding
      .filter(
        ({ hottestUtilization: utilization, hottestOverMean: factor }) =>
          utilization > 0 && factor >= (utilization >= hotUtilization ? hotShardFactor : alwaysHotFactor),
      )
      .map(({ node, hottest, hottestOverMean, hottestUtilization, meanUtilization, shards, shardKey, perShard }) => ({
        nodes: unique([hottest ?? perShard[0]?.node ?? node, node]),
        budgetImpact: { lost: 1, minutesPerYear: minutesAboveLoad(1 / hottestUtilization) },
        title:
          hottest === null
            ? `${nameOf(perShard[0]?.node ?? node)} has a hot shard`
            : `${nameOf(hottest)} is a hot shard`,
        evidence: { hottestUtilization, meanUtilization, hottestOverMean, shards, shardKey },
        impact: `The busiest of ${formatCount(shards)} shards${shardKey === null ? "" : ` by ${shardKey}`} is at ${formatUtilization(hottestUtilization)} utilization, ${formatMultiple(hottestOverMean)} the mean of ${formatUtilization(meanUtilization)}. It limits the throughput of all of them.`,
        detection: `Any shard exceeds ${formatUtilization(hotUtilization)} utilization for five minutes.`,
        response: "Move some of its keys to a new shard.",
        prevention: hotShardAdvice,
        ...optionalFix(spreadKeysFix(design, node)),
      })),
};

const scatterGather: StructuralRule = {
  id: "structure.scatter-gather",
  title: "Scatter-gather reads",
  waitsForReview: true,
  firesWhen: "Some reads don't include the shard key.",
  source: "Dean and Barroso 2013, The Tail at Scale (CACM 56).",
  check: ({ report, analysis, nameOf }) =>
    report.data.sharding.flatMap(({ node, hottest, scattered }) => {
      if (scattered === null) return [];
      const shardKind = analysis.compiled.resolved.nodeById.get(hottest ?? node)?.kind.id ?? null;
      const { shareOfReads, shardsAsked, extraPerSecond, oneP99Ms, slowestP99Ms } = scattered;
      return [
        {
          nodes: [node],
          budgetImpact: { minutesPerYear: 0 },
          title: `${formatPercent(shareOfReads)} of reads at ${nameOf(node)} fan out to ${formatCount(shardsAsked)} shards`,
          evidence: { shareOfReads, shardsAsked, shardKind, extraPerSecond, oneP99Ms, slowestP99Ms },
          impact: `The fan-out adds ${formatRateOf(extraPerSecond)} across the shards. Each read waits for the slowest shard, so p99 latency is ${formatDurationMs(slowestP99Ms)} instead of ${formatDurationMs(oneP99Ms)}.`,
          detection: "Track shards queried per read, and the p99 latency of reads without the shard key.",
          response: "Rate-limit these reads.",
          prevention: "Add a separate index on the queried field, or choose a shard key that these reads include.",
        },
      ];
    }),
};

const moduloResharding: StructuralRule = {
  id: "structure.modulo-resharding",
  title: "Modulo sharding moves most keys on resharding",
  waitsForReview: true,
  firesWhen: "Keys are assigned by hash modulo the shard count.",
  source: "Karger et al. 1997, Consistent Hashing and Random Trees (STOC).",
  check: ({ report, nameOf }) =>
    report.data.sharding
      .filter(({ placement }) => placement === "modulo")
      .map(({ node, shards, movedByModulo, movedBySlots }) => ({
        nodes: [node],
        budgetImpact: { degraded: movedByModulo, minutesPerYear: rebalanceMinutesPerYear },
        title: `Adding a shard moves ${formatPercent(movedByModulo)} of the keys behind ${nameOf(node)}`,
        evidence: { shards, movedByModulo, movedByRing: movedBySlots },
        impact: `Going from ${formatCount(shards)} to ${formatCount(shards + 1)} shards moves most records. Consistent hashing or hash slots would move only ${formatPercent(movedBySlots)}.`,
        detection: "Records are missing or duplicated during resharding.",
        response: "Double the shard count instead of adding one shard, so that only half of the keys move.",
        prevention: "Use hash slots or consistent hashing.",
        fix: {
          title: "Switch to hash slots",
          edit: { nodeSettings: { [node]: { keyPlacement: "slots" } } },
        },
      })),
};

/** Below this combined utilization, one shard could handle 10× the load. */
const idleUtilization = 0.1;

/** Whether the design's projected data size exceeds the planned shard size. */
function hasLargeStores({ report, design }: Pick<StructureContext, "report" | "design">): boolean {
  const bytes = sumBy(report.data.growth.stores, (store) => store.bytesAtHorizon ?? store.storedBytes);
  return (
    Math.max(bytes, report.data.volume?.bytesAfterYear ?? 0) >
    (design.requirements.shardBytes ?? defaultRequirements.shardBytes)
  );
}

const prematureSharding: StructuralRule = {
  id: "structure.premature-sharding",
  title: "Premature sharding",
  waitsForReview: true,
  firesWhen:
    "One shard could handle all traffic below 70% utilization and store all data through the planning horizon. The threshold is 10% if no disk size is set.",
  source: "Kleppmann 2017, Designing Data-Intensive Applications, ch. 6: the costs of partitioning.",
  check: ({ report, design, nameOf }) =>
    report.data.sharding.flatMap((sharding) => {
      const { node, shards, meanUtilization } = sharding;
      const combinedUtilization = meanUtilization * shards;
      const size = projectedSizeOf(sharding, { report });
      if (
        shards < 2 ||
        combinedUtilization > 0.7 ||
        combinedUtilization === 0 ||
        !fitsOneMachine(sharding, { report, design })
      )
        return [];
      const isRouted = design.nodes.some(({ id, kind }) => id === node && kind === "shard-router");
      const isIdle =
        isRouted && design.load >= 1 && combinedUtilization < idleUtilization && !hasLargeStores({ report, design });
      if (size === null ? !isIdle : size.bytes > 0.8 * size.diskBytes) return [];
      const diskNote =
        size === null
          ? "No disk size is set, so check that the data fits on one disk."
          : `Its ${formatBytes(size.diskBytes)} disk fits the projected ${formatBytes(size.bytes)}.`;
      return [
        {
          nodes: [node],
          budgetImpact: { minutesPerYear: 0 },
          title: `${nameOf(node)} doesn't need sharding yet`,
          evidence: {
            shards,
            utilizationOfOne: combinedUtilization,
            bytesAtHorizon: size?.bytes ?? null,
            diskBytes: size?.diskBytes ?? null,
          },
          impact: `The ${formatCount(shards)} shards are at ${formatUtilization(meanUtilization)} utilization, so one could handle the load. ${diskNote} Sharding adds cross-shard queries and rebalancing with no benefit yet.`,
          detection: "All shards are below 33% utilization.",
          response: "No immediate action is needed.",
          prevention: "Use one database with replicas. Shard it when its load or data size doubles.",
        },
      ];
    }),
};

/** Whether one shard would stay within its memory, its capacity, and the planned shard size until the planning horizon. */
function fitsOneMachine(
  { perShard }: Sharding,
  { report, design }: Pick<StructureContext, "report" | "design">,
): boolean {
  const { hotDataShare = defaultRequirements.hotDataShare, shardBytes, growthPerYear = 0 } = design.requirements;
  const ids = new Set(perShard.map(({ node }) => node));
  const { stores, horizonDays } = report.data.growth;
  const bytes = sumBy(stores, (store) => (ids.has(store.node) ? (store.bytesAtHorizon ?? store.storedBytes) : 0));
  const load = sumBy(
    perShard,
    ({ count, utilization, replicaUtilization }) => count * Math.max(utilization ?? 0, replicaUtilization ?? 0),
  );
  const hasMemory = design.nodes
    .filter(({ id }) => ids.has(id))
    .every((shard) => bytes * hotDataShare <= 0.8 * (numericSetting(shard, "memoryBytes") ?? Number.POSITIVE_INFINITY));
  return (
    hasMemory &&
    bytes <= (shardBytes ?? Number.POSITIVE_INFINITY) &&
    load * (1 + growthPerYear) ** (horizonDays / 365) < 1
  );
}

/**
 * Returns the total data size at the planning horizon and the disk size of one shard. Returns null if either is
 * unknown.
 */
function projectedSizeOf(
  { perShard }: Sharding,
  { report }: Pick<StructureContext, "report">,
): { readonly bytes: number; readonly diskBytes: number } | null {
  const stores = report.data.growth.stores.filter((store) => perShard.some(({ node }) => node === store.node));
  let bytes = 0;
  let diskBytes = Number.POSITIVE_INFINITY;
  for (const store of stores) {
    if (store.bytesAtHorizon === null || store.diskBytes === null) return null;
    bytes += store.bytesAtHorizon;
    diskBytes = Math.min(
      diskBytes,
      store.diskBytes / sumBy(perShard, ({ node, count }) => (node === store.node ? count : 0)),
    );
  }
  return stores.length === 0 ? null : { bytes, diskBytes };
}

export const shardRules: readonly StructuralRule[] = [hotShard, scatterGather, moduloResharding, prematureSharding];
