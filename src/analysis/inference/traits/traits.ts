import { splitWords } from "#src/core/component-api/names/name-table.ts";
import { tokenize } from "#src/core/component-api/names/tokens.ts";
import type { Change } from "#src/core/design/change.ts";
import type { DesignEdge, DesignNode, Journey } from "#src/core/design/document.ts";
import { type TraitId, type TraitTable, traitIds } from "#src/core/design/traits.ts";
import { GenerationalCache } from "#src/core/util/generational-cache.ts";
import { matchNames } from "../names/match-names.ts";
import { parseName } from "../names/parse-name.ts";
import { productFamilies } from "../names/product-families.ts";
import { roleOf } from "../sketch.ts";

export type TraitOwner = DesignNode | DesignEdge | Journey;

type TableOf<Owner> = Owner extends DesignNode ? "nodes" : Owner extends DesignEdge ? "edges" : "journeys";

const changeCapture = "cdc wal changelog changefeed debezium kafka-connect connector";
const polling = "poll poller polled polling night nightly overnight daily hourly backup dump export exporter snapshot";
const deduplicates =
  "idempotent idempotency idempotence dedup dedupe deduped deduper deduplicate deduplicated deduplication deduplicator";
const watchdog = "watchdog deadman dead-man heartbeat";
const staticContent = "static asset passthrough";
const confirmedWrites = `pay payment checkout order purchase buy charge billing refund transfer ledger wallet balance
  bank trade bid book booking reserve reservation seat ticket inventory register signup ach sepa payout payroll
  settlement disbursement financial psp acquirer`;

/** The whole words that suggest each trait, in the singular. A hyphen joins two adjacent words. */
const vocabulary: { readonly [Table in TraitTable]: Readonly<Record<TraitId<Table>, string>> } = {
  nodes: {
    inMemory: `${productFamilies.inMemory} in-memory`,
    boundedKeys: `count counter leaderboard rank ranking presence online status location geo geohash geospatial
      geolocation limit limiter limiting ratelimit ratelimiter quota lock redlock session token`,
    expiringLog: `${productFamilies.expiringLog} binlog`,
    changeCapture: `${changeCapture} change-data change-capture change-stream change-feed change-log`,
    polling,
    outbox: "outbox",
    deduplicates,
    watchdog: `${watchdog} snitch healthcheck health-check health-checker health-monitor`,
    scrapes: "prometheus prom telegraf",
    servesPages: "frontend website site blog cms wordpress storefront",
    confirmedWrites,
    fleet: "fleet pool cluster group",
    durable: "aof persistent persisted persist persistence durable memorydb",
    distributed: `${productFamilies.distributed} raft paxos`,
    partitioned: "shard sharded sharding partition partitioned partitioning",
    appendOnly: "journal wal",
    vectorSearch: `${productFamilies.vector} vector embedding`,
    caches: "cache cached caching varnish",
    staticContent,
    persistentConnections: "websocket socket ws sse realtime connection chat collab collaboration mqtt xmpp",
    gateway: "gateway edge",
    rateLimiting: `limit limited limiter limiting ratelimit ratelimiter throttle throttled throttler throttling quota
      wait waiting admission`,
    clientSide: "library sdk agent sidecar local",
    notifies: "sns",
  },
  edges: {
    expiringLog: "binlog",
    changeCapture: `${changeCapture} change logical slot connect`,
    polling,
    outbox: "outbox",
    deduplicates,
    watchdog,
    scrapes: "scrape scraping poll polling probe check healthcheck watch",
    staticContent,
    persistentConnections: "websocket ws wss sse long-poll long-polling",
    guarded: "timeout deadline fallback breaker circuit-break circuit-breaking optional",
    failsOpen: "optional fail-open",
    changesState: "lock lease write",
  },
  journeys: {
    staticContent: "static asset image photo thumbnail avatar video audio media tile download",
    confirmedWrites,
  },
};

const negations = "no not non without";

/** Words that cancel a guess, as in "no idempotency key" and "Search photos". */
const exceptions: Readonly<Record<TraitTable, Partial<Record<TraitId, string>>>> = {
  nodes: { deduplicates: negations, durable: negations },
  edges: { deduplicates: negations },
  journeys: { staticContent: "search list feed metadata comment like status" },
};

/** Returns the trait as the user set it, or else as the name and product suggest. */
export function hasTrait<Owner extends TraitOwner>(owner: Owner, trait: TraitId<TableOf<Owner>>): boolean {
  return owner.traits?.[trait] ?? suggestedTraits(owner).has(trait);
}

export function tableOf(owner: TraitOwner): TraitTable {
  return "kind" in owner ? "nodes" : "target" in owner ? "edges" : "journeys";
}

const suggestions = new GenerationalCache<ReadonlyMap<TraitId, string>>(5000);

/**
 * Maps each suggested trait to the word that suggests it. Designs don't store these guesses, so a file gets the same
 * ones whether or not the editor wrote it.
 */
export function suggestedTraits(owner: TraitOwner): ReadonlyMap<TraitId, string> {
  const table = tableOf(owner);
  const name = owner.name ?? (table === "edges" ? "" : owner.id);
  const product = ("kind" in owner && owner.product) || "";
  return suggestions.getOrCreate(`${table}\n${product}\n${name}`, () => interpretName(table, name, product));
}

function interpretName(table: TraitTable, name: string, product: string): ReadonlyMap<TraitId, string> {
  const entries = table === "nodes" ? [name, product].flatMap((text) => parseName(text).entries) : [];
  const products = entries.filter(({ nameClass }) => nameClass === "product").map(({ spelling }) => spelling);
  const phrases = [name, product, ...products].flatMap(phrasesOf);
  const find = (words = ""): string | undefined => phrases.find((phrase) => parseVocabulary(words).has(phrase));
  const words: Partial<Record<TraitId, string>> = vocabulary[table];
  const traits = new Map<TraitId, string>();
  for (const trait of traitIds[table]) {
    const word = find(words[trait]) ?? (trait === "fleet" ? findPluralServer(name) : undefined);
    if (word !== undefined && find(exceptions[table][trait]) === undefined) traits.set(trait, word);
  }
  return traits;
}

/** Returns each word without its numbering, and each pair of adjacent words. */
function phrasesOf(text: string): readonly string[] {
  const words = [...tokenize(text.replace(/(?<=\p{L}{3})(?=\d)/gu, " "))];
  return [...words, ...words.slice(1).map((word, index) => `${words[index]} ${word}`)];
}

const parsedVocabularies = new GenerationalCache<ReadonlySet<string>>(100);

function parseVocabulary(words: string): ReadonlySet<string> {
  return parsedVocabularies.getOrCreate(
    words,
    () => new Set(words.split(/\s+/).map((phrase) => [...tokenize(phrase)].join(" "))),
  );
}

/** "API servers" and "Link services EU" are several servers, but "Orders" and "Link service US" aren't. */
function findPluralServer(name: string): string | undefined {
  const nouns = matchNames(splitWords(name)).filter(({ entries }) =>
    entries.some(({ nameClass }) => nameClass !== "product"),
  );
  const head = nouns.find(({ entries }) =>
    entries.some(
      ({ kind, nameClass }) => nameClass === "unit" || ["server", "router", "broker"].includes(roleOf(kind)),
    ),
  );
  return head?.isPlural === true ? head.text : undefined;
}

/** Returns true if a new name or product changes a trait, which outdates risks and plans. */
export function changesTraits({ nodes, edges, journeys }: Change): boolean {
  return [nodes, edges, journeys].some((table) =>
    table?.records.some(
      ({ before, after }) =>
        before && after && traitIds[tableOf(after)].some((id) => hasTrait(before, id) !== hasTrait(after, id)),
    ),
  );
}
