import { databaseKinds, fileKinds, kindsWhere, messageBrokerKinds, serviceHostKinds } from "#library/families.ts";
import type { NameEntry } from "#src/core/component-api/names/name-table.ts";
import type { NameMatch } from "./match-names.ts";

type Kinds = ReadonlySet<string>;
type WordTest = (word: NameEntry, isPlural: boolean) => boolean;

/** Something that products do, with the words that describe it. */
interface Job {
  readonly isNamedBy: WordTest;
  readonly productKinds: Kinds;
}

export const wordSet = (words: string): ReadonlySet<string> => new Set(words.split(/\s+/));

export const dataStores: Kinds = new Set([
  ...databaseKinds,
  ...wordSet("cache read-replica shard object-storage file-storage"),
]);
export const runtimes: Kinds = new Set([...serviceHostKinds, "stream-processor"]);
const brokers: Kinds = new Set([...messageBrokerKinds, "dead-letter-queue"]);
const recordHolders: Kinds = new Set([...databaseKinds, ...fileKinds, "cache", "stream"]);

/** Returns true for a word that fits several types, as "DB" and "resizer" do. */
export function isGeneric({ nameClass, kind }: NameEntry): boolean {
  return nameClass === "generic" || (nameClass === "noun" && kind === "worker");
}

function genericFor(kinds: Kinds): WordTest {
  return (word) => isGeneric(word) && kinds.has(word.kind);
}

function spelled(spellings: RegExp): WordTest {
  return ({ spelling }) => spellings.test(spelling);
}

export const namesPages = ({ kind, spelling }: NameEntry): boolean =>
  kind === "web-server" || /^(?:frontend|web|web app|SPA|single page application|PWA)$/.test(spelling);

/** A database's write-ahead log is a separate stream. */
const namesLogs: WordTest = (word) =>
  (word.kind === "log-pipeline" || isGeneric(word)) && /\blog(?:s|ging| store)?$/.test(word.spelling);

const jobs: readonly Job[] = [
  // Store data.
  {
    isNamedBy: genericFor(dataStores),
    productKinds: new Set([...dataStores, ...wordSet("block-storage consensus-store secrets-store stream")]),
  },
  { isNamedBy: ({ kind }) => databaseKinds.has(kind), productKinds: recordHolders },
  { isNamedBy: namesLogs, productKinds: recordHolders },
  { isNamedBy: ({ kind }) => fileKinds.has(kind), productKinds: new Set([...fileKinds, "cache"]) },
  // Hold messages.
  { isNamedBy: genericFor(brokers), productKinds: brokers },
  { isNamedBy: spelled(/^store$/), productKinds: brokers },
  { isNamedBy: ({ spelling }, isPlural) => isPlural && /^(?:job|task)$/.test(spelling), productKinds: brokers },
  // Serve content.
  { isNamedBy: namesPages, productKinds: wordSet("object-storage cdn") },
  { isNamedBy: ({ kind }) => kind === "cache", productKinds: wordSet("cdn") },
  // Run code.
  { isNamedBy: genericFor(wordSet("service client")), productKinds: runtimes },
  { isNamedBy: genericFor(wordSet("worker")), productKinds: wordSet("worker serverless-function stream-processor") },
  {
    isNamedBy: ({ kind }) => runtimes.has(kind) || kind === "authentication-service",
    productKinds: wordSet("serverless-function"),
  },
  { isNamedBy: spelled(/^SQL$/), productKinds: wordSet("stream-processor") },
  {
    isNamedBy: spelled(/^server$/),
    productKinds: kindsWhere(({ role, id }) => !/source|external/.test(role) && id !== "orchestrator"),
  },
  // Route requests.
  {
    isNamedBy: genericFor(wordSet("api-gateway reverse-proxy")),
    productKinds: wordSet(`api-gateway load-balancer reverse-proxy forward-proxy service-mesh-proxy shard-router
      connection-pooler websocket-gateway cdn serverless-function`),
  },
  // Provide a third party's service.
  {
    isNamedBy: genericFor(wordSet("external-api")),
    productKinds: kindsWhere(({ id, role }) => role === "external" || id === "authentication-service"),
  },
];

/**
 * Returns true if another word of a name only describes the product's own job, as in "S3 website" and "Flink SQL".
 * Any other word names a second component, which uses the product ("Kafka consumer") or which it uses ("Airflow DB").
 * @param matches the phrases around the product
 */
export function productSetsType(
  product: NameEntry,
  word: NameEntry,
  matches: readonly NameMatch[],
  isPlural = false,
): boolean {
  if (product.nameClass !== "product") return false;
  if (!isGeneric(word) && (word.nameClass !== "noun" || word.kind === product.kind)) return false;
  // The word selects one of the product's presets. NGINX is a reverse proxy, but "NGINX gateway" is a gateway.
  const isPreset = ({ kind, scope }: NameEntry): boolean => kind === word.kind && scope === "preset-only";
  if (matches.some(({ entries }) => entries.some(isPreset))) return false;
  return jobs.some(({ isNamedBy, productKinds }) => productKinds.has(product.kind) && isNamedBy(word, isPlural));
}
