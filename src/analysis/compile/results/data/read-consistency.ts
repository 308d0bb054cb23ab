import { journeyReads, stalestRead } from "#src/analysis/compile/entities/stale-reads.ts";
import type { DelayContext } from "#src/analysis/compile/entities/write-delay.ts";
import { isBackedCache } from "#src/analysis/compile/resolve/partitions.ts";
import type { ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import type { Consistency, QuorumReport, ReadReport } from "#src/core/results/data-report.ts";
import type { Staleness } from "#src/core/results/entity-report.ts";
import type { OperationRates } from "../operation-rates.ts";

/** Staleness is reported for a read that arrives this long after a write. */
const stalenessProbeMs = 10;
/** A write counts as converged when at most this fraction of reads is stale. */
const convergedFraction = 0.001;

const ranks = { eventual: 0, "read-your-writes": 1, strong: 2 } as const satisfies Record<Consistency, number>;

interface ReadContext {
  readonly reports: readonly NodeReport[];
  readonly quorums: readonly QuorumReport[];
  readonly rates: OperationRates;
}

/** Reports the required and the provided consistency of each journey that reads. */
export function readReports(context: DelayContext, results: ReadContext): readonly ReadReport[] {
  const { model, resolved } = context.compiled;
  const readAt = model.journeys.map(() => new Set<number>());
  for (const { journey, node, edge, operation } of model.routines) {
    if (operation === "read" && edge === null) readAt[journey]?.add(node);
  }
  return context.solution.journeys.flatMap((journey, index): ReadReport | [] => {
    const definition = resolved.design.journeys.get(model.journeyIds[index] ?? "");
    const read = readAt[index];
    if (definition === undefined || read === undefined || read.size === 0) return [];
    const consistency = definition.consistency ?? "eventual";
    const sources = journey.breakdown.flatMap(({ node, visits }) => {
      const visited = resolved.nodes[node];
      if (visited === undefined || visits <= 0 || !read.has(node)) return [];
      const share = Math.min(1, visits);
      const source = staleSourceOf({ ...context, ...results }, visited, share, journey.completedPerSecond);
      return source === null ? [] : [{ node: visited.node.id, share, ...source }];
    });
    const reads = journeyReads(context, index);
    const stalest = stalestRead(reads);
    const seesOwnWrites =
      sources.every(({ ownWritesVisible }) => ownWritesVisible) &&
      !reads.some(({ staleness }) => hidesOwnWrites(context, staleness));
    const offered: Consistency = !seesOwnWrites ? "eventual" : sources.length > 0 ? "read-your-writes" : "strong";
    return {
      id: definition.id,
      consistency,
      offered,
      staleness: stalest?.staleness ?? { type: "not-checked" },
      stalestNode: stalest?.node.node.id ?? null,
      sources,
      keepsConsistency: ranks[offered] >= ranks[consistency],
    };
  });
}

/** Replication doesn't count, because a replica can send a writer's reads to its primary. */
function hidesOwnWrites({ replicas }: DelayContext, staleness: Staleness): boolean {
  if (staleness.type !== "unbounded")
    return "delays" in staleness && staleness.delays.some(({ cause }) => cause !== "replication");
  return replicas.every(({ node }) => node !== staleness.node);
}

type StaleSource = Omit<ReadReport["sources"][number], "node" | "share">;

/** Describes how a node can return stale data. Returns null if it never does. */
function staleSourceOf(
  { compiled, reports, replicas, quorums, rates }: DelayContext & ReadContext,
  node: ResolvedNode,
  share: number,
  readsPerSecond: number,
): StaleSource | null {
  const { id } = node.node;
  const ownWritesVisible = node.settings["ownWritesVisible"] === true;
  /**
   * Converts the probability that a read is stale to stale reads per second. Assumes that each write is read back once,
   * with normal routing.
   */
  const readBack = (stale: number | null) => (stale === null ? null : (rates.records[node.index] ?? 0) * share * stale);
  const replica = replicas.find((candidate) => candidate.node === id && candidate.mode === "asynchronous");
  if (replica !== undefined) {
    const stale = replica.staleAfter.find(({ afterMs }) => afterMs === stalenessProbeMs)?.probability ?? null;
    return {
      through: "replica",
      staleAfterTenMs: stale,
      settledAfterMs: replica.lagMs.p999,
      oldestMs: null,
      staleReadsPerSecond: ownWritesVisible ? 0 : readBack(stale),
      ownWritesVisible,
    };
  }
  const quorum = quorums.find((store) => store.node === id && !store.overlaps);
  if (quorum !== undefined) {
    const moments = quorum.staleAfter ?? [];
    const stale = moments.find(({ afterMs }) => afterMs === stalenessProbeMs)?.probability ?? null;
    return {
      through: "quorum",
      staleAfterTenMs: stale,
      settledAfterMs: moments.find(({ probability }) => probability <= convergedFraction)?.afterMs ?? null,
      oldestMs: null,
      staleReadsPerSecond: readBack(stale),
      ownWritesVisible: false,
    };
  }
  if (node.kind.role !== "cache" || node.hitRatio === 0) return null;
  const { ttlMs } = node.settings;
  const { writes } = node.expectations;
  const { staleReadShare = null, maxAgeMs = 0 } = reports[node.index]?.cache ?? {};
  if (writes === "through" && maxAgeMs === 0) return null;
  // A write invalidates the entry, but a read that missed just before can still cache the old value (Nishtala et al.
  // 2013).
  const isInvalidated = writes === "invalidate" && maxAgeMs === 0;
  if (isInvalidated && !isBackedCache(compiled.resolved, node)) return null;
  const oldestMs = typeof ttlMs === "number" ? ttlMs : null;
  return {
    through: "cache",
    staleAfterTenMs: null,
    settledAfterMs: isInvalidated ? null : oldestMs,
    oldestMs,
    staleReadsPerSecond: staleReadShare === null || isInvalidated ? null : readsPerSecond * share * staleReadShare,
    ownWritesVisible: isInvalidated,
  };
}
