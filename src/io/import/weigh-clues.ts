import { catalog, kindDirectory } from "#library/catalog.ts";
import { parseName, productsIn } from "#src/analysis/inference/names/parse-name.ts";
import { splitWords } from "#src/core/component-api/names/name-table.ts";
import { namesProduct } from "../text-syntax/name-qualifiers.ts";

/** The types that a shape can stand for: a cylinder, a pipe, and a bucket or folder. */
export type ShapeKind = "relational-database" | "queue" | "object-storage";

/** A diagram's evidence for a component's type besides its name. Authors use all of these loosely. */
export interface TypeClues {
  shapeKind?: ShapeKind | undefined;
  /** The words for a vendor's icon or a stencil, such as "amazon rds". */
  icon?: string | undefined;
  /** A list such as "Java, Spring Boot". */
  technology?: string | undefined;
  /** Logos, stereotypes, and products in the description. They never contradict the name. */
  tags?: readonly string[] | undefined;
  /** The name of the enclosing group. */
  frame?: string | undefined;
  isExternal?: boolean | undefined;
  fallbackKind?: string | undefined;
}

/** A name that ends in one of these nouns has a definite type. "Users" or "Email" only suggests one. */
const typeNoun =
  /(?:service|svc|api|app|application|server|backend|ui|client|browser|worker|gateway|balancer|proxy|db|database|cache|store|storage|bucket|index|replica|queue|broker|bus|topic|stream|provider)s?$/;

/** Matches a name for something that does work, such as "Indexer" or "Cleanup job". */
const codeNoun = /(?:[eo]rs?|job|task)$/i;

/** Languages that the name table lacks, because they have no preset. */
const language = /^(?:[cf]#|c\+\+|\.net|(?:java|type)script|swift|dart|clojure|haskell)/i;
const runsOnDevice = /\b(?:spa|single.page|mobile|ios|android|browser|desktop|cli|client)\b/i;

/** An icon of one of these types says where a component runs, not what it is. */
const hostKinds = /^(?:service|web-server|auto-scaling-group|orchestrator)$/;
/** Types that are one piece of a product, so a name such as "db-replica" is more exact than its image or icon. */
export const pieceKinds = /^(?:read-replica|shard|dead-letter-queue)$/;

/** The name table would read "Elastic IP" as Elasticsearch. */
export const namesAddress = (name: string): boolean => /^(?:elastic|floating|public|static) ip\b/i.test(name);

/** Returns the type that a text names, or null if it names none or a group. */
export function kindOf(text: string): string | null {
  const { kind } = parseName(text);
  return kind === null || kindDirectory.isContainer(kind) ? null : kind;
}

export const roleOf = (kind: string | null | undefined): string => catalog.get(kind ?? "")?.role ?? "";

/** Splits a list such as "Java and Spring Boot, Docker". Drops sentences and the packaging. */
export function splitTechnologies(text: string): readonly string[] {
  return text
    .slice(0, 300)
    .split(/[,;&|·•()[\]]|\s(?:and|on|with|[-+/–—])\s|(?<!pub)\//i)
    .map((item) => item.trim())
    .filter(
      (item) => item !== "" && item.split(" ").length <= 5 && !/^(?:docker|kubernetes|k8s|container)/i.test(item),
    );
}

/** Selects the clues that may override or refine the type that the name implies, strongest first. */
export function weighClues(
  name: string,
  clues: TypeClues,
): { hints: readonly string[]; fallbackKind?: string | undefined } {
  const { shapeKind, technology = "", icon = "", tags = [], frame = "", isExternal } = clues;
  if (namesAddress(name)) return { hints: ["internet gateway"] };
  const named = kindOf(name);
  const isDefinite =
    named !== null && (namesProduct(name) || typeNoun.test(splitWords(name.replace(/[(:].*/, "")).join("")));
  const isUntyped = named === null || (!isDefinite && !fitsShape(named, shapeKind));
  // "Users" with PostgreSQL is a database and "Ledger" in Java is a service, but "Archiver" in Go is still a worker.
  const isLoose = !isDefinite && !/server|router/.test(roleOf(named));
  // "Jobs" on RabbitMQ is a queue, but "Mailer" only uses it.
  const mayHoldData = !isDefinite && !codeNoun.test(name);
  const fits = (text: string): boolean => {
    const hinted = kindOf(text);
    if (hinted === null || hinted === "orchestrator" || !fitsShape(hinted, shapeKind)) return false;
    if (hinted === "service" ? isExternal : hinted === "auto-scaling-group" && named !== null) return false;
    // A tag such as "server_app" doesn't make a component a client.
    if (hinted === "client" && /app$/i.test(text) && !runsOnDevice.test(splitWords(text).join(" "))) return false;
    const overrides = technology.includes(text) ? namesProduct(text) : named === "client" && holdsData(hinted);
    const isDeclaredStore = mayHoldData && holdsData(hinted) && technology.startsWith(text);
    return isUntyped || kindOf(`${name} (${text})`) === hinted || (overrides && (isLoose || isDeclaredStore));
  };
  // The first technology is what the component is. The others are what it uses.
  const isCode = shapeKind === undefined && language.test(technology);
  const main = splitTechnologies(technology).find((text) => fits(text) && !(isCode && holdsData(kindOf(text))));
  const written = [main ?? [], tags.filter(fits)].flat();
  // These stencils are a server with a small emblem, which people use for any server.
  const isHost = hostKinds.test(kindOf(icon) ?? "") || /^(?:cache|proxy) server$/.test(icon);
  const hints = [
    // A cylinder with "Redis" below its name is a cache.
    icon === "" || namesProduct(icon) ? [] : written,
    isHost ? [] : weighIcon(name, named, icon),
    findHintsInName(name, named, clues),
    written,
    fits(icon) && (!isHost || namesProduct(icon)) ? icon : [],
    isPieceOf(frame, name, named) ? frame : [],
    isUntyped && named !== null ? (catalog.get(shapeKind ?? "")?.title ?? []) : [],
  ].flat();
  if (shapeKind !== undefined) return { hints, fallbackKind: named === null ? shapeKind : undefined };
  if (isHost && !(namesProduct(name) && icon.endsWith("server")))
    return { hints, fallbackKind: kindOf(icon) === "web-server" ? "web-server" : "service" };
  const fallbackKind = isExternal ? "external-api" : clues.fallbackKind;
  if (fallbackKind === "service" && named === "client" && runsOnDevice.test(name)) hints.push("client");
  // The fallback overrides a name only if the name is as vague as "Billing service" or "Customers".
  const isVague = named === null || named === "service" || (named === "client" && !isDefinite && !isExternal);
  return isVague && kindOf(hints[0] ?? "") !== "client" ? { hints, fallbackKind } : { hints };
}

/** A specific icon outranks a word, because "Users" under a DynamoDB icon is a table. */
function weighIcon(name: string, named: string | null, icon: string): readonly string[] {
  const depicted = kindOf(icon);
  if (depicted === null || named === null) return depicted === null ? [] : [icon];
  // People reuse icons, but "Python" under a Lambda icon doesn't contradict it.
  if (pieceKinds.test(named) || (namesProduct(name) && !hostKinds.test(named))) return [name, icon];
  if (icon === "database") return /\b(?:api|backend)$/i.test(name) ? [] : [icon];
  const isVague =
    depicted === "client"
      ? !/users?$/.test(icon)
      : named !== "client" && /^(?:gateway|storage|stream|proxy)$/.test(icon);
  // A "Kafka consumer" under a Kafka icon only uses the product.
  const isUsed = named === "worker" && parseName(icon).entries.some((entry) => parseName(name).entries.includes(entry));
  return isVague || isUsed ? [] : [icon];
}

/** Returns true for a topic in a frame named "Kafka", or a database in a frame named "Cosmos DB". */
function isPieceOf(frame: string, name: string, named: string | null): boolean {
  const role = roleOf(kindOf(frame));
  if (!/broker|store/.test(role) || namesProduct(name) || pieceKinds.test(named ?? "")) return false;
  return namesProduct(frame) ? named === null || roleOf(named) === role : named === null && role === "broker";
}

/** Returns the terms in a name that override its last noun, given the component's shape or owner. */
function findHintsInName(name: string, named: string | null, { shapeKind, isExternal }: TypeClues): readonly string[] {
  // Someone else's "Email service" is an email provider.
  const subject = name.replace(/ (?:service|api)$/i, "");
  if (isExternal && named === "service" && /provider|external|monitoring/.test(kindOf(subject) ?? "")) return [subject];
  // A cylinder named "postgres-keycloak" is PostgreSQL, and "Image provider (nginx)" is self-hosted.
  const overrides = (kind: string): boolean =>
    fitsShape(named, shapeKind)
      ? named === "external-api" && !namesProduct(name) && !isExternal && !/external|source/.test(roleOf(kind))
      : fitsShape(kind, shapeKind) && /store|cache/.test(roleOf(kind));
  return productsIn(name).flatMap(({ scope, kind, spelling }) =>
    scope !== "preset-only" && overrides(kind) ? spelling : [],
  );
}

export const holdsData = (kind: string | null): boolean =>
  /store|replica|broker/.test(roleOf(kind)) || /cache$/.test(kind ?? "");

/** Authors draw anything that holds data as a cylinder, including caches and brokers. */
function fitsShape(kind: string | null, shapeKind: ShapeKind | undefined): boolean {
  if (shapeKind === undefined) return true;
  const category = catalog.get(kind ?? "")?.category;
  if (shapeKind === "queue") return category === "messaging" || roleOf(kind) === "router";
  return ["data", "cache", "messaging"].includes(category ?? "") || /-store$/.test(kind ?? "");
}
