import { minutesPerAverageYear } from "#src/core/component-api/rules/failure-impact.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs, formatPercent, formatRateOf } from "#src/core/util/format.ts";
import type { StructuralRule } from "../evaluation/structural-rule.ts";

const weakQuorum: StructuralRule = {
  id: "structure.weak-quorum",
  title: "Read and write quorums don't overlap",
  waitsForReview: true,
  firesWhen: "A journey that requires strong consistency reads from a data store with W + R ≤ N.",
  source: "Gifford 1979, Weighted Voting for Replicated Data.",
  check: ({ report, design, nameOf }) =>
    report.data.quorums.flatMap(({ node, replicas, writeQuorum, readQuorum, overlaps, missProbability }) => {
      const readers = strongReaders(report.data.journeys, (source) => source.node === node);
      if (overlaps || readers.length === 0) return [];
      const names = design.journeys
        .filter(({ id }) => readers.some((reader) => reader.id === id))
        .map(({ name }) => name);
      const stale = readers.flatMap(({ sources }) => sources.filter((source) => source.node === node));
      const requiredReadQuorum = replicas - writeQuorum + 1;
      return [
        {
          nodes: [node],
          budgetImpact: {
            journeys: new Map(readers.map(({ id }) => [id, 1])),
            degraded: Math.max(...stale.map(({ staleAfterTenMs }) => staleAfterTenMs ?? missProbability)),
            minutesPerYear: minutesPerAverageYear,
          },
          title: `Reads from ${nameOf(node)} can miss the latest write`,
          evidence: { replicas, writeQuorum, readQuorum, missProbability },
          impact: `With N = ${formatCount(replicas)}, W = ${formatCount(writeQuorum)}, and R = ${formatCount(readQuorum)}, up to ${formatPercent(missProbability)} of reads miss the latest write. Strong consistency is required for ${formatNameList(names)}.`,
          detection: `Reads from ${nameOf(node)} return an older version than the last one written.`,
          response: "Retry critical reads against all replicas.",
          prevention: `Read from ${formatCount(requiredReadQuorum)} replicas so that at least one has the latest write.`,
          fix: {
            title: `Set the read quorum to ${formatCount(requiredReadQuorum)}`,
            edit: { nodeSettings: { [node]: { readQuorum: requiredReadQuorum } } },
          },
        },
      ];
    }),
};

/** Estimated fraction of reads that are stale because a slow read refilled the cache just after an invalidation. */
const cacheRaceFraction = 1e-4;

const isCacheRace = ({ through, ownWritesVisible }: JourneyReads["sources"][number]) =>
  through === "cache" && ownWritesVisible;

const consistencyMismatch: StructuralRule = {
  id: "structure.consistency-mismatch",
  title: "Stale reads violate strong consistency",
  waitsForReview: true,
  firesWhen: "A journey that requires strong consistency reads from replicas or caches that can lag.",
  source: "Herlihy and Wing 1990, Linearizability; Kleppmann 2017, Designing Data-Intensive Applications, ch. 9.",
  check: ({ report, design, nameOf }) =>
    strongReaders(report.data.journeys, ({ through }) => through !== "quorum").map(({ id, sources, offered }) => {
      const staleSources = sources.filter(({ through }) => through !== "quorum");
      const journey = design.journeys.find((candidate) => candidate.id === id);
      const name = journey?.name ?? id;
      const sourceNames = formatNameList(staleSources.map(({ node }) => nameOf(node)));
      const perSecond = sumBy(staleSources, ({ staleReadsPerSecond }) => staleReadsPerSecond ?? 0);
      const staleForMs = Math.max(
        ...staleSources.map(({ settledAfterMs, oldestMs }) => settledAfterMs ?? oldestMs ?? 0),
      );
      return {
        nodes: staleSources.map(({ node }) => node),
        at: [id],
        budgetImpact: {
          journeys: new Map([[id, 1]]),
          degraded: Math.max(
            ...staleSources.map(
              (staleSource) =>
                staleSource.share * (isCacheRace(staleSource) ? cacheRaceFraction : (staleSource.staleAfterTenMs ?? 1)),
            ),
          ),
          minutesPerYear: minutesPerAverageYear,
        },
        title: `${name} requires strong consistency but can read stale data`,
        evidence: {
          readsPerSecond: journey?.offeredPerSecond ?? 0,
          offered,
          staleReadsPerSecond: perSecond,
          settledAfterMs: staleForMs,
        },
        impact: `It reads from ${sourceNames}, which may not have the latest write${perSecond > 0 ? `. Up to ${formatRateOf(perSecond, "reads")} are stale` : ""}${staleForMs > 0 ? ` for about ${formatDurationMs(staleForMs)}` : ""}.${staleSources.some(isCacheRace) ? " A write invalidates the cache entry, but a concurrent read can restore the old value. Bypass the cache for balances and inventory." : ""}`,
        detection: `${name} returns data older than the record's latest write.`,
        response: "Send these reads to the primary.",
        prevention: `Read from the primary, or relax ${name} to read-your-writes or eventual consistency.`,
      };
    }),
};

type JourneyReads = Parameters<StructuralRule["check"]>[0]["report"]["data"]["journeys"][number];

/**
 * Returns the journeys that require strong consistency but can get stale data from a replica or cache that `matches`
 * accepts.
 */
function strongReaders(
  reads: readonly JourneyReads[],
  matches: (source: JourneyReads["sources"][number]) => boolean,
): readonly JourneyReads[] {
  return reads.filter(
    ({ consistency, keepsConsistency, sources }) =>
      consistency === "strong" && !keepsConsistency && sources.some(matches),
  );
}

export const consistencyRules: readonly StructuralRule[] = [weakQuorum, consistencyMismatch];
