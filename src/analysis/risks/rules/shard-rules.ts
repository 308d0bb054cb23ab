import { anyFieldKinds } from "#library/families.ts";
import { siblingShards } from "#src/analysis/compile/resolve/holder-nodes.ts";
import { primaryOf } from "#src/analysis/compile/resolve/replica-reads.ts";
import { missesShardKey, shardKeyAt } from "#src/analysis/compile/resolve/shard-access.ts";
import { hotShardFactor } from "#src/analysis/compile/results/hot-shards.ts";
import { hotShardAdvice } from "#src/analysis/remedies/scalable-nodes.ts";
import { changeShardKey, readFromCopy } from "#src/analysis/remedies/shard-key-remedies.ts";
import type { ShardTraffic } from "#src/analysis/remedies/shard-traffic.ts";
import { fails, minutesAboveLoad } from "#src/core/component-api/rules/failure-impact.ts";
import { idOf, nodeFix, numericSetting } from "#src/core/component-api/rules/rule-helpers.ts";
import { entityName, journeyWithVerb } from "#src/core/design/names.ts";
import { defaultRequirements } from "#src/core/design/requirements.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import type { ShardingReport, StoreGrowthReport } from "#src/core/results/data-store-report.ts";
import { joinNonEmpty, minOf, sumBy } from "#src/core/util/collections.ts";
import {
  formatBytes,
  formatCount,
  formatDurationMs,
  formatMultiple,
  formatPercent,
  formatRateOf,
  formatUtilization,
} from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { required } from "#src/core/util/required.ts";
import type { StructuralFinding, StructuralRule, StructureContext } from "../evaluation/structural-rule.ts";
import { findShardCause, isKeyed, remedyFix, spreadKeysFix } from "./capacity-remedy.ts";

/**
 * A hot shard is a risk at or above this utilization, or at any utilization if its load is `alwaysHotFactor` times the
 * mean.
 */
const hotUtilization = 0.8;
const alwaysHotFactor = 2;

/** Estimate: shards are added once a year, and rebalancing takes an hour. */
const rebalanceMinutesPerYear = 60;

/** The busiest shard has 2× the mean load, or 1.25× the mean at 80% utilization or more. */
export const hotShard: StructuralRule = {
  id: "structure.hot-shard",
  category: "skew",
  harm: "degradation",
  metric: "utilization",
  reads: "today",
  source: "DeCandia et al. 2007, Dynamo (SOSP): load under skewed keys.",
  check: (context) =>
    context.report.data.sharding
      .filter(
        ({ hottestUtilization: utilization, hottestOverMean: factor }) =>
          utilization > 0 && factor >= (utilization >= hotUtilization ? hotShardFactor : alwaysHotFactor),
      )
      .map((sharding) => describeHotShard(context, sharding)),
};

function describeHotShard(context: StructureContext, sharding: ShardingReport): StructuralFinding {
  const { node, hottest, hottestOverMean, hottestUtilization, meanUtilization, shards, shardKey, perShard } = sharding;
  const subject = hottest ?? perShard[0]?.node ?? node;
  const cause = findShardCause(context, node, isKeyed);
  const load = `The busiest of ${formatCount(shards)} shards${shardKey === null ? "" : ` by ${shardKey}`} is at ${formatUtilization(hottestUtilization)} utilization, ${formatMultiple(hottestOverMean)} the mean of ${formatUtilization(meanUtilization)}. It limits the throughput of all of them.`;
  return {
    nodes: [subject, node],
    ...(saturates(hottestUtilization) && { harm: "failing" as const }),
    budgetImpact: fails(minutesAboveLoad(1 / hottestUtilization)),
    title: `${context.nameOf(subject)} ${hottest === null ? "has" : "is"} a hot shard`,
    evidence: {
      hottestUtilization,
      meanUtilization,
      hottestOverMean,
      shards,
      shardKey,
      ...(cause && { entity: cause.entity }),
    },
    impact: joinNonEmpty([cause?.text, load], " "),
    detection: `Any shard exceeds ${formatUtilization(hotUtilization)} utilization for five minutes.`,
    response: "Move some of its keys to a new shard.",
    prevention: hotShardAdvice,
    ...spreadKeysFix(context, node),
  };
}

const scatterAdvice = {
  detection: "Track shards queried per read, and the p99 latency of reads without the shard key.",
  response: "Rate-limit these reads.",
  prevention: "Add a separate index on the queried field, or choose a shard key that these reads include.",
};

/** Reports each journey that reads an entity by another field than its shard key. */
function findScatteredJourneys(context: StructureContext): readonly StructuralFinding[] {
  const { report, resolved } = context;
  return (report.data.entities ?? []).flatMap(({ id, accesses }) => {
    const entity = required(resolved.design.entities.get(id), "entity");
    const scattered = accesses.flatMap((access) => {
      const node = required(resolved.nodeById.get(access.node), "holder");
      if (access.shardsAsked < 2 || !missesShardKey(resolved, entity, node, access.by ?? undefined)) return [];
      const primary = primaryOf(resolved, node);
      return { ...access, primary, database: siblingShards(resolved, primary)[0] ?? primary };
    });
    return [...Map.groupBy(scattered, ({ journey, database }) => `${journey} ${database.node.id}`).values()].map(
      (reads) => {
        const { journey, by, shardsAsked, database } = required(reads[0], "read");
        const shardKey = shardKeyAt(resolved, entity, database).field ?? null;
        // Each drawn shard gets every read, and a shard's replicas split them.
        const readsPerSecond = sumBy(reads, (read) => (read.primary === database ? read.requestsPerSecond : 0));
        const queriesPerSecond = readsPerSecond * shardsAsked;
        const isCause = (traffic: ShardTraffic): boolean => traffic.journey.id === journey && traffic.entity === entity;
        return {
          nodes: reads.map(({ primary }) => primary.node),
          at: [database.node, journey, entity],
          cause: database.node,
          title: `${journeyWithVerb(resolved.design, journey, "asks", "ask")} every shard`,
          evidence: { entity: entityName(entity), shardKey, shardsAsked, readsPerSecond, queriesPerSecond },
          impact: `The journey reads by ${by}, and the shard key is ${shardKey}. Its ${formatRateOf(readsPerSecond)} become ${formatCount(queriesPerSecond)} queries, and it fails if any shard is down.`,
          ...scatterAdvice,
          ...remedyFix(
            context,
            (remedies) => changeShardKey(remedies, database, isCause) ?? readFromCopy(remedies, database, isCause),
          ),
        };
      },
    );
  });
}

/** Some reads don't include the shard key. */
export const scatterGather: StructuralRule = {
  id: "structure.scatter-gather",
  category: "efficiency",
  harm: "degradation",
  readsTotals: true,
  source: "Dean and Barroso 2013, The Tail at Scale (CACM 56).",
  check(context) {
    const { report, resolved, nameOf } = context;
    const byJourney = findScatteredJourneys(context);
    const explained = new Set(byJourney.flatMap(({ nodes = [] }) => nodes.map(idOf)));
    const others = report.data.sharding.flatMap(({ node, hottest, scattered, perShard }) => {
      if (scattered === null || perShard.some((shard) => explained.has(shard.node))) return [];
      const shardKind = resolved.nodeById.get(hottest ?? node)?.kind.id ?? null;
      const { shareOfReads, shardsAsked, extraPerSecond, oneP99Ms, slowestP99Ms } = scattered;
      return {
        nodes: [node],
        // Full-text and similarity searches have no shard key, so they're expected to fan out.
        ...(anyFieldKinds.has(shardKind ?? "") && { harm: "hygiene" as const }),
        title: `${formatPercent(shareOfReads)} of reads at ${nameOf(node)} fan out to ${formatCount(shardsAsked)} shards`,
        evidence: { shareOfReads, shardsAsked, shardKind, extraPerSecond, oneP99Ms, slowestP99Ms },
        impact: `The fan-out adds ${formatRateOf(extraPerSecond, "queries")} across the shards. Each read waits for the slowest shard, so p99 latency is ${formatDurationMs(slowestP99Ms)} instead of ${formatDurationMs(oneP99Ms)}.`,
        ...scatterAdvice,
      };
    });
    return [...byJourney, ...others];
  },
};

/** Keys are assigned by hash modulo the shard count. */
export const moduloResharding: StructuralRule = {
  id: "structure.modulo-resharding",
  category: "configuration",
  harm: "hygiene",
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
        fix: nodeFix("Switch to hash slots", node, { keyPlacement: "slots" }),
      })),
};

/** Below this combined utilization, one shard could handle 10× the load. */
const idleUtilization = 0.1;

/**
 * One shard could handle all traffic below 70% utilization and store all data through the planning horizon. The
 * threshold is 10% if no disk size is set.
 */
export const prematureSharding: StructuralRule = {
  id: "structure.premature-sharding",
  category: "efficiency",
  harm: "hygiene",
  source: "Kleppmann 2017, Designing Data-Intensive Applications, ch. 6: the costs of partitioning.",
  check: ({ report, design, nameOf }) =>
    report.data.sharding.flatMap(({ node, shards, meanUtilization, perShard }) => {
      const combinedUtilization = meanUtilization * shards;
      if (shards < 2 || combinedUtilization > 0.7 || combinedUtilization === 0) return [];
      const { growth, volume } = report.data;
      const { shardBytes, growthPerYear = 0, hotDataShare = defaultRequirements.hotDataShare } = design.requirements;
      const shardsOf = (id: string): number => sumBy(perShard, (shard) => (shard.node === id ? shard.count : 0));
      const stores = growth.stores.filter((store) => shardsOf(store.node) > 0);
      const bytes = projectedBytes(stores);
      const load = sumBy(
        perShard,
        (shard) => shard.count * Math.max(shard.utilization ?? 0, shard.replicaUtilization ?? 0),
      );
      const hasMemory = design.nodes
        .filter(({ id }) => shardsOf(id) > 0)
        .every(
          (shard) => bytes * hotDataShare <= 0.8 * (numericSetting(shard, "memoryBytes") ?? Number.POSITIVE_INFINITY),
        );
      const hasCapacity = load * (1 + growthPerYear) ** (growth.horizonDays / 365) < 1;
      if (!hasMemory || !hasCapacity || bytes > (shardBytes ?? bytes)) return [];

      const isSized =
        stores.length > 0 && stores.every((store) => store.bytesAtHorizon !== null && store.diskBytes !== null);
      const diskBytes = isSized ? minOf(stores, (store) => Number(store.diskBytes) / shardsOf(store.node)) : null;
      const isSmall =
        Math.max(projectedBytes(growth.stores), volume?.bytesAfterYear ?? 0) <=
        (shardBytes ?? defaultRequirements.shardBytes);
      const isRouted = itemById(design.nodes, node)?.kind === "shard-router";
      const isIdle = isRouted && design.load >= 1 && combinedUtilization < idleUtilization && isSmall;
      if (diskBytes === null ? !isIdle : bytes > 0.8 * diskBytes) return [];
      const diskNote =
        diskBytes === null
          ? "No disk size is set, so check that the data fits on one disk."
          : `Its ${formatBytes(diskBytes)} disk fits the projected ${formatBytes(bytes)}.`;
      return [
        {
          nodes: [node],
          title: `${nameOf(node)} doesn't need sharding yet`,
          evidence: {
            shards,
            utilizationOfOne: combinedUtilization,
            bytesAtHorizon: isSized ? bytes : null,
            diskBytes,
          },
          impact: `The ${formatCount(shards)} shards are at ${formatUtilization(meanUtilization)} utilization, so one could handle the load. ${diskNote} Sharding adds cross-shard queries and rebalancing with no benefit yet.`,
          detection: "All shards are below 33% utilization.",
          prevention: "Use one database with replicas. Shard it when its load or data size doubles.",
        },
      ];
    }),
};

const projectedBytes = (stores: readonly StoreGrowthReport[]): number =>
  sumBy(stores, (store) => store.bytesAtHorizon ?? store.storedBytes);
