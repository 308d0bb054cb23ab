import type { Design } from "#src/core/design/document.ts";
import { journeyWithVerb, listJourneysWithVerb, recordName } from "#src/core/design/names.ts";
import { defaultRequirements } from "#src/core/design/requirements.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { accessesOf } from "#src/core/results/entity-accesses.ts";
import type { EntityAccess, EntityReport, HolderReport } from "#src/core/results/entity-report.ts";
import { descending, sumBy, unique } from "#src/core/util/collections.ts";
import { capitalize, formatBytes, formatDays, formatRateOf } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import type { Guarantee } from "./product-facts.ts";

/** A fact about a store's entities that matters when you choose its product. */
export interface StoreNeed {
  /** The answer that it gives in the database questionnaire, such as "queries.key". */
  readonly answer: string;
  /** A clause such as "Find order reads Order by email (400 reads/s)". */
  readonly reason: string;
  /** The guarantee that a product must give to meet it. */
  readonly guarantee?: Guarantee;
}

interface HeldEntity extends EntityReport {
  readonly name: string;
  readonly holder: HolderReport;
  /** Only those of this store. */
  readonly reading: readonly EntityAccess[];
  readonly writing: readonly EntityAccess[];
}

/** The questionnaire's "few thousand per second". */
const moderateWritesPerSecond = 3000;

const rateOf = (accesses: readonly EntityAccess[]): number => sumBy(accesses, (each) => each.requestsPerSecond);

/** Lists what a store's entities and queries require of it. Empty if no journey uses an entity there. */
export function storeNeeds(design: Design, report: Pick<AnalysisReport, "data">, id: string): readonly StoreNeed[] {
  const held = (report.data.entities ?? []).flatMap((entity): readonly HeldEntity[] => {
    const holder = entity.holders.find(({ node }) => node === id);
    const own = accessesOf(entity, id);
    if (holder === undefined || own.length === 0) return [];
    const reading = own.filter(({ operation }) => operation === "read");
    const writing = own.filter(({ operation }) => operation === "write");
    return [{ ...entity, name: recordName(design.entities.get(entity.id) ?? entity), holder, reading, writing }];
  });
  if (held.length === 0) return [];
  return [
    ...held.flatMap((entity) => queryNeeds(design, entity)),
    ...writeNeeds(held),
    ...consistencyNeeds(design, held),
    ...volumeNeeds(design, held),
    ...lifecycleNeeds(design, held, id),
  ];
}

/** Any product can key an entity by its busiest field. The other fields need an index. */
function queryNeeds(design: Design, { name, reading }: HeldEntity): readonly StoreNeed[] {
  const byField = [...Map.groupBy(reading, ({ by }) => by)].sort(descending(([, reads]) => rateOf(reads)));
  return byField.map(([field, reads], index) => {
    const journeys = unique(reads.map(({ journey }) => journey));
    const subject = capitalize(listJourneysWithVerb(design, journeys, "looks up", "look up"));
    const reason = `${subject} ${name} by ${field ?? "its key"} (${formatRateOf(rateOf(reads), "reads")})`;
    return index === 0 ? { answer: "queries.key", reason } : { answer: "queries.fields", reason, guarantee: "adHoc" };
  });
}

function writeNeeds(held: readonly HeldEntity[]): readonly StoreNeed[] {
  const written = held.filter(({ writing }) => writing.length > 0);
  if (written.length === 0) return [];
  const perSecond = sumBy(written, ({ writing }) => rateOf(writing));
  const answer = perSecond > moderateWritesPerSecond ? "writes.high" : "writes.moderate";
  return [{ answer, reason: `It gets ${formatRateOf(perSecond, "writes")} of ${namesOf(written)}` }];
}

function consistencyNeeds(design: Design, held: readonly HeldEntity[]): readonly StoreNeed[] {
  const consistencies = held
    .flatMap(({ reading }) => reading)
    .map(({ journey }) => ({ journey, consistency: design.journeys.get(journey)?.consistency }));
  const demanding = consistencies.find(({ consistency }) => consistency === "strong");
  if (demanding !== undefined) {
    const reason = `${journeyWithVerb(design, demanding.journey, "requires", "require")} strong consistency`;
    return [{ answer: "consistency.linearizable", reason, guarantee: "strongReads" }];
  }
  // A journey without a consistency doesn't say that it needs no transactions.
  const isEventual = consistencies.length > 0 && consistencies.every(({ consistency }) => consistency === "eventual");
  return isEventual ? [{ answer: "consistency.eventual", reason: "Its readers accept eventual consistency" }] : [];
}

function volumeNeeds({ requirements }: Design, held: readonly HeldEntity[]): readonly StoreNeed[] {
  const growths = held.flatMap(({ holder }) => holder.growth ?? []);
  if (growths.length === 0) return [];
  const { planningYears = defaultRequirements.planningYears, shardBytes = defaultRequirements.shardBytes } =
    requirements;
  const bytes = sumBy(growths, ({ bytesPerYear, retainedBytes }) =>
    Math.min(bytesPerYear * planningYears, retainedBytes ?? Number.POSITIVE_INFINITY),
  );
  const reason = `Its data reaches ${formatBytes(bytes, { digits: 2 })} in ${formatDays(365 * planningYears)}`;
  return [
    bytes > shardBytes ? { answer: "volume.many", reason, guarantee: "sharding" } : { answer: "volume.one", reason },
  ];
}

function lifecycleNeeds(design: Design, held: readonly HeldEntity[], id: string): readonly StoreNeed[] {
  const owned = held.filter(({ holder }) => holder.role === "source");
  const isRebuilt = held.every(({ holders }) => holders.some(({ node, role }) => role === "source" && node !== id));
  const expiring = held.filter((entity) => design.entities.get(entity.id)?.retentionDays !== undefined);
  const needs: StoreNeed[] = [];
  if (owned.length > 0)
    needs.push({
      answer: "loss.never",
      reason: `It's the source of truth for ${namesOf(owned)}`,
      guarantee: "durability",
    });
  else if (isRebuilt) needs.push({ answer: "loss.bearable", reason: "It holds only copies" });
  if (expiring.length > 0)
    needs.push({ answer: "needs.expiry", reason: `Records of ${namesOf(expiring)} expire`, guarantee: "ttl" });
  return needs;
}

function namesOf(held: readonly HeldEntity[]): string {
  return joinWithAnd(held.map(({ name }) => name));
}
