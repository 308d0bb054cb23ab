import { explainStaleness, formatCopyAge } from "#src/analysis/metrics/text/entity-text.ts";
import { readFreshData } from "#src/analysis/remedies/entity-remedies.ts";
import { degrades, hangMinutesPerYear, minutesPerAverageYear } from "#src/core/component-api/rules/failure-impact.ts";
import type { Finding } from "#src/core/component-api/rules/failure-rule.ts";
import type { JourneyFacts, NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import {
  allRequestsOf,
  formatNameList,
  listNames,
  nodeFix,
  withVerb,
} from "#src/core/component-api/rules/rule-helpers.ts";
import type { Entity } from "#src/core/design/entities/entity.ts";
import { entityName } from "#src/core/design/names.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { ReadReport } from "#src/core/results/data-report.ts";
import type { Staleness } from "#src/core/results/entity-report.ts";
import { maxOf, sumBy } from "#src/core/util/collections.ts";
import { capitalize, formatCount, formatDurationMs, formatPercent, formatRateOf } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { required } from "#src/core/util/required.ts";
import type { StructuralFinding, StructuralRule, StructureContext } from "../evaluation/structural-rule.ts";
import { capacityRemedy, remedyFix } from "./capacity-remedy.ts";

/** A journey that requires strong consistency reads from a data store with W + R ≤ N. */
export const weakQuorum: StructuralRule = {
  id: "structure.weak-quorum",
  category: "consistency",
  harm: "missed-objective",
  source: "Gifford 1979, Weighted Voting for Replicated Data.",
  check: ({ report, design, nameOf }) =>
    report.data.quorums.flatMap(({ node, replicas, writeQuorum, readQuorum, overlaps, missProbability }) => {
      const readers = strongReaders(report, (source) => source.node === node);
      if (overlaps || readers.length === 0) return [];
      const stale = readers.flatMap(({ sources }) => sources);
      const requiredReadQuorum = replicas - writeQuorum + 1;
      return [
        {
          nodes: [node],
          budgetImpact: {
            journeys: allRequestsOf(readers),
            degraded: maxOf(stale, ({ staleAfterTenMs }) => staleAfterTenMs ?? missProbability),
            minutesPerYear: minutesPerAverageYear,
          },
          title: `Reads from ${nameOf(node)} can miss the latest write`,
          evidence: { replicas, writeQuorum, readQuorum, missProbability },
          impact: `With N = ${formatCount(replicas)}, W = ${formatCount(writeQuorum)}, and R = ${formatCount(readQuorum)}, up to ${formatPercent(missProbability)} of reads miss the latest write. Strong consistency is required for ${listNames(design.journeys.filter(({ id }) => itemById(readers, id)))}.`,
          detection: `Reads from ${nameOf(node)} return an older version than the last one written.`,
          response: "Retry critical reads against all replicas.",
          prevention: `Read from ${formatCount(requiredReadQuorum)} replicas so that at least one has the latest write.`,
          fix: nodeFix(`Set the read quorum to ${formatCount(requiredReadQuorum)}`, node, {
            readQuorum: requiredReadQuorum,
          }),
        },
      ];
    }),
};

/** Estimated fraction of reads that are stale because a slow read refilled the cache just after an invalidation. */
const cacheRaceFraction = 1e-4;

const isCacheRace = ({ through, ownWritesVisible }: ReadReport["sources"][number]) =>
  through === "cache" && ownWritesVisible;

/** A journey that requires strong consistency reads from replicas or caches that can lag. */
export const consistencyMismatch: StructuralRule = {
  id: "structure.consistency-mismatch",
  category: "consistency",
  harm: "missed-objective",
  readsTotals: true,
  source: "Herlihy and Wing 1990, Linearizability; Kleppmann 2017, Designing Data-Intensive Applications, ch. 9.",
  check(context) {
    const { report, design, nameOf } = context;
    const readers = strongReaders(report, ({ through }) => through !== "quorum");
    const findings = readers.map(({ id, sources: staleSources, offered }) => {
      const read = staleReadOf(context, id);
      const journey = required(itemById(design.journeys, id), "journey");
      const { name } = journey;
      const sourceNames = formatNameList(staleSources.map(({ node }) => nameOf(node)));
      const perSecond = sumBy(staleSources, ({ staleReadsPerSecond }) => staleReadsPerSecond ?? 0);
      const staleForMs = maxOf(staleSources, ({ settledAfterMs, oldestMs }) => settledAfterMs ?? oldestMs ?? 0);
      return {
        nodes: staleSources.map(({ node }) => node),
        at: [id],
        budgetImpact: {
          journeys: allRequestsOf([id]),
          degraded: maxOf(
            staleSources,
            (staleSource) =>
              staleSource.share * (isCacheRace(staleSource) ? cacheRaceFraction : (staleSource.staleAfterTenMs ?? 1)),
          ),
          minutesPerYear: minutesPerAverageYear,
        },
        title: `${name} requires strong consistency but can read stale data`,
        evidence: {
          readsPerSecond: journey.offeredPerSecond,
          offered,
          staleReadsPerSecond: perSecond,
          settledAfterMs: staleForMs,
          ...(read?.entity && { entity: entityName(read.entity) }),
        },
        impact: `It reads from ${sourceNames}, which may not have the latest write${perSecond > 0 ? `. Up to ${formatRateOf(perSecond, "reads")} are stale` : ""}${staleForMs > 0 ? ` for about ${formatDurationMs(staleForMs)}` : ""}.${staleSources.some(isCacheRace) ? " A write invalidates the cache entry, but a concurrent read can restore the old value. Bypass the cache for balances and inventory." : ""}`,
        detection: `${name} returns data older than the record's latest write.`,
        response: "Send these reads to the primary.",
        prevention: `Read from the primary, or relax ${name} to read-your-writes or eventual consistency.`,
        ...(read && freshReadFix(context, read)),
      };
    });
    const behindCopies = report.data.journeys
      .filter(
        ({ consistency, keepsConsistency, sources }) =>
          consistency === "strong" && !keepsConsistency && sources.length === 0,
      )
      .flatMap(({ id }) => staleReadOf(context, id) ?? [])
      .map((read) =>
        describeStaleRead(
          context,
          read,
          `${withVerb(read.journey, "requires", "require")} strong consistency but can read stale data`,
        ),
      );
    return [...findings, ...behindCopies];
  },
};

/** A journey can miss the user's own writes, or reads an entity from a copy that can fall behind without limit. */
export const staleRead: StructuralRule = {
  id: "structure.stale-read",
  category: "consistency",
  harm: "degradation",
  readsTotals: true,
  reads: "today",
  source: "Terry et al. 1994, Session Guarantees for Weakly Consistent Replicated Data (citation not verified).",
  check: (context) =>
    context.report.data.journeys.flatMap(({ id, consistency, keepsConsistency, sources }) => {
      const read = consistency === "strong" ? null : staleReadOf(context, id);
      if (read === null) return [];
      const { journey } = read;
      // Without entities, the rules of caches and databases report their own stale reads.
      const isReported =
        journey.definition.uses === undefined && sources.some(({ ownWritesVisible }) => !ownWritesVisible);
      if (!keepsConsistency && !isReported)
        return describeStaleRead(context, read, `Users may not see their own writes in ${journey.name}`);
      return unboundedReads(context, journey);
    }),
};

/** Reports each cause of a journey's unbounded staleness separately, because each has its own fix. */
function unboundedReads(context: StructureContext, journey: JourneyFacts): readonly StructuralFinding[] {
  const { report, resolved, design } = context;
  const reads = (report.data.entities ?? []).flatMap((data) => {
    const entity = required(resolved.design.entities.get(data.id), "entity");
    const stores = data.reads.find((read) => read.journey === journey.id)?.stores ?? [];
    return stores.flatMap(({ node: id, staleness }) => {
      const node = itemById(design.nodes, id);
      if (node === undefined || staleness.type !== "unbounded" || staleness.cause === "never-filled") return [];
      // A CDN or a browser gets its TTL from response headers, which a design rarely states.
      if (staleness.cause === "no-expiry" && itemById(design.nodes, staleness.node)?.kind !== "cache") return [];
      return { journey, entity, node, staleness };
    });
  });
  return [...Map.groupBy(reads, ({ staleness }) => staleness.node).values()].map((alike) => {
    const read = required(alike.find(({ node, staleness }) => node.id === staleness.node) ?? alike[0], "read");
    const { entity, node, staleness } = read;
    const title = `${capitalize(journey.name)} can get ${entityName(entity)} data of any age from ${node.name}`;
    return {
      ...describeStaleRead(context, read, title),
      at: [journey, staleness.node],
      cause: staleness.node,
      ...boundStaleness(context, staleness),
    };
  });
}

interface StaleRead {
  readonly journey: JourneyFacts;
  /** Null if the journey doesn't say what it reads there. */
  readonly entity: Entity | null;
  readonly node: NodeFacts;
  readonly staleness: Staleness;
}

/** Returns a journey's stalest read. Null if it's current, or if `structure.never-filled` reports it. */
function staleReadOf({ report, design, resolved }: StructureContext, id: string): StaleRead | null {
  const { stalestNode, staleness } = required(itemById(report.data.journeys, id), "reading journey");
  const [journey, node] = [itemById(design.journeys, id), itemById(design.nodes, stalestNode ?? "")];
  const isEmpty = staleness.type === "unbounded" && staleness.cause === "never-filled";
  if (!journey || !node || isEmpty || staleness.type === "current" || staleness.type === "not-checked") return null;
  const data = report.data.entities?.find(({ reads }) =>
    reads.some((read) => read.journey === id && read.node === node.id),
  );
  return { journey, node, staleness, entity: resolved.design.entities.get(data?.id ?? "") ?? null };
}

function describeStaleRead(context: StructureContext, read: StaleRead, title: string): StructuralFinding {
  const { journey, entity, node, staleness } = read;
  const cause = explainStaleness(context.resolved.design, staleness);
  const [subject, age] = [entity === null ? "from" : `${entityName(entity)} from`, formatCopyAge(staleness)];
  const isBounded = "delays" in staleness;
  return {
    nodes: [node.primary, node],
    at: [journey],
    // A lag affects only the reads just after a write.
    budgetImpact: degrades(isBounded ? hangMinutesPerYear : minutesPerAverageYear, allRequestsOf([journey])),
    title,
    evidence: {
      ...(entity && { entity: entityName(entity) }),
      readsPerSecond: journey.offeredPerSecond,
      stalenessMs: isBounded ? staleness.ms : null,
    },
    impact: `${journey.isPlural ? "They read" : "It reads"} ${subject} ${node.name}${isBounded ? `, where data is ${age}: ` : ". "}${cause}.`,
    detection: `${withVerb(journey, "returns", "return")} data older than the record's latest write.`,
    response: "Send these reads to the store that gets the writes.",
    prevention: `Read from the store that gets the writes, or relax ${journey.name} to eventual consistency.`,
    ...freshReadFix(context, read),
  };
}

function freshReadFix(context: StructureContext, { journey, entity, node }: StaleRead): Pick<Finding, "fix"> {
  return entity === null ? {} : remedyFix(context, (remedies) => readFreshData(remedies, entity, journey.id, node.id));
}

/** A common default. It bounds the damage of a missed invalidation, and keeps most hits. */
const suggestedTtlMs = 300_000;

function boundStaleness(
  context: StructureContext,
  { cause, node }: Extract<Staleness, { type: "unbounded" }>,
): Partial<Pick<Finding, "assumption" | "prevention" | "fix">> {
  const row = itemById(context.report.nodes, node);
  if (cause === "backlog") return row === undefined ? {} : capacityRemedy(context, row);
  const title = `Expire entries of ${context.nameOf(node)} after ${formatDurationMs(suggestedTtlMs)}`;
  return {
    assumption: "whether records change after they're written",
    prevention: "Set a TTL, and invalidate the entry on every write.",
    fix: nodeFix(title, node, { ttlMs: suggestedTtlMs }),
  };
}

/** Returns the journeys that require strong consistency but can get stale data, with only the sources that match. */
function strongReaders(
  { data }: AnalysisReport,
  matches: (source: ReadReport["sources"][number]) => boolean,
): readonly ReadReport[] {
  return data.journeys
    .map((journey) => ({ ...journey, sources: journey.sources.filter(matches) }))
    .filter(
      ({ consistency, keepsConsistency, sources }) =>
        consistency === "strong" && !keepsConsistency && sources.length > 0,
    );
}
