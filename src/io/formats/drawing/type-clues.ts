import { kindDirectory } from "#library/catalog.ts";
import { parseName } from "#src/core/inference/names/parse-name.ts";
import { roleOf } from "#src/core/inference/sketch.ts";
import type { ImportedComponent } from "../../import/imported-graph.ts";
import { namesProduct } from "../../text-syntax/name-qualifiers.ts";

/** Returns true if the text names a kind of group, such as "VPC" or "Private subnet". */
export function namesGroup(text: string): boolean {
  const { kind, containerKind } = parseName(text);
  // "Azure Bastion" and "Amazon Lex" are products, although they start with a provider's name.
  const isProduct =
    containerKind === "provider" && !/(?:cloud|platform|services|account|aws|azure|gcp|prem\w*)\W*$/i.test(text);
  return containerKind !== null && !isProduct && (kind === null || kindDirectory.isContainer(kind));
}

/** The name table would read "Elastic IP" as Elasticsearch. */
export const namesAddress = (name: string): boolean => /^(?:elastic|floating|public|static) ip\b/i.test(name);

/** The engine models a CDN or a reverse proxy as a cache, but people draw it as a router. */
export const drawnRoleOf = (kind: string): string => (/^(?:cdn|reverse-proxy)$/.test(kind) ? "router" : roleOf(kind));

export function roleOfName(text: string): string | null {
  const { kind } = parseName(text);
  return kind === null ? null : drawnRoleOf(kind);
}

export const namesDataStore = (text: string): boolean => ["store", "cache"].includes(roleOfName(text) ?? "");

/** Returns true for a topic in a frame named "Kafka", or a database in a frame named "Cosmos DB". */
function isPieceOf(groupName: string, name: string, named: string | null): boolean {
  const role = roleOf(parseName(groupName).kind ?? "undecided");
  if ((role !== "broker" && role !== "store") || namesProduct(name) || specialKinds.has(named ?? "")) return false;
  return named === null
    ? role === "broker" || namesProduct(groupName)
    : roleOf(named) === role && namesProduct(groupName);
}

/** An icon of one of these types shows where a component runs, and not what it does. */
const hostKinds: ReadonlySet<string> = new Set(["service", "auto-scaling-group", "orchestrator", "web-server"]);
/** Types that share an icon with the type that they're a special case of. */
const specialKinds: ReadonlySet<string> = new Set(["read-replica", "shard", "dead-letter-queue"]);

/**
 * Returns the clues to a component's type besides its name. A product's icon is more reliable than a name, because
 * "Users" under a DynamoDB icon is a table. An icon of a server or a laptop only applies if the name says nothing.
 */
export function findClues(
  name: string,
  details: readonly string[],
  icon: string | undefined,
  groupName = "",
): Pick<ImportedComponent, "hints" | "fallbackKind"> {
  if (namesAddress(name)) return { hints: ["internet gateway"] };
  const named = kindDirectory.isContainer(parseName(name).kind ?? "") ? null : parseName(name).kind;
  // A description often mentions other components, so a line counts only if it's short and doesn't contradict the name.
  const products = details
    .slice(0, 3)
    .map((line) => line.replace(/^[[(](?:[\w ]+:)?|[\])]$/g, "").trim())
    // The name table would split this word and find Java.
    .map((line) => line.replace("JavaScript", "Javascript"))
    .filter((line) => line.split(" ").length <= 5 && namesProduct(line));
  // A list of products gives what the component supports or uses.
  const technologies = (details.length > 3 && details.filter(namesProduct).length > 2 ? [] : products).filter(
    (line) => named === "client" || parseName(line).kind === parseName(`${name} (${line})`).kind,
  );
  if (technologies.length === 0 && isPieceOf(groupName, name, named) && (icon === undefined || !namesProduct(icon)))
    return { hints: [groupName] };
  const depicted = parseName(icon ?? "").kind;
  if (icon === undefined || depicted === null || kindDirectory.isContainer(depicted)) {
    const isC4Software = named === null && /^\[(?:container|component|software system)/i.test(details[0] ?? "");
    return { hints: technologies, ...(isC4Software && { fallbackKind: "service" }) };
  }
  // A "Kafka consumer" under a Kafka icon only uses the product.
  const isMentioned = parseName(icon).entries.some((entry) => parseName(name).entries.includes(entry));
  if (named === "worker" && isMentioned && icon !== "database") return {};
  if (icon === "database" && /\b(?:api|backend)$/i.test(name)) return { hints: technologies };
  if (specialKinds.has(named ?? "")) return { hints: [name, icon] };
  // These stencils are a server with a small emblem, which people use for any server.
  const isHost = hostKinds.has(depicted) || /^(?:cache|proxy) server$/.test(icon);
  // People reuse icons, but "Python" under a Lambda icon doesn't contradict it.
  if (namesProduct(name) && (isHost ? /^(?:cache |proxy )?server$/.test(icon) : !hostKinds.has(named ?? "")))
    return { hints: [name, icon] };
  if (named !== null && named !== "client" && /^(?:gateway|storage|stream|proxy)$/.test(icon))
    return { hints: technologies };
  if (isHost) return { hints: technologies, fallbackKind: depicted === "web-server" ? depicted : "service" };
  if (depicted !== "client" || icon === "user") return { hints: [...technologies, icon] };
  return named === null ? { hints: technologies, fallbackKind: depicted } : { hints: technologies };
}

export function findGroupClues(name: string, icon = ""): Pick<ImportedComponent, "hints" | "kind"> {
  const clue = [name, icon].find(namesGroup);
  if (clue !== undefined) return { hints: [clue] };
  return parseName(name).containerKind === "provider" ? { kind: "boundary" } : {};
}
