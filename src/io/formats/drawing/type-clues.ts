import { kindDirectory } from "#library/catalog.ts";
import { parseName } from "#src/core/inference/names/parse-name.ts";
import type { ImportedComponent } from "../../import/imported-graph.ts";

/** Returns true if the text names a kind of group, such as "VPC" or "Private subnet". */
export function namesGroup(text: string): boolean {
  const { kind, containerKind } = parseName(text);
  return containerKind !== null && (kind === null || kindDirectory.isContainer(kind));
}

export function namesProduct(text: string): boolean {
  const { kind, entries } = parseName(text);
  return entries.some((entry) => entry.kind === kind && entry.nameClass === "product");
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
): Pick<ImportedComponent, "hints" | "fallbackKind"> {
  const named = parseName(name).kind;
  // A description often mentions other components, so a line counts only if it's short and doesn't contradict the name.
  const technologies = details
    .slice(0, 3)
    .map((line) => line.replace(/^[[(](?:[\w ]+:)?|[\])]$/g, "").trim())
    .filter((line) => line.split(" ").length <= 5 && namesProduct(line))
    .filter((line) => named === "client" || parseName(line).kind === parseName(`${name} (${line})`).kind);
  const depicted = parseName(icon ?? "").kind;
  if (icon === undefined || depicted === null || kindDirectory.isContainer(depicted)) return { hints: technologies };
  if (specialKinds.has(named ?? "")) return { hints: [name, icon] };
  const isHost = hostKinds.has(depicted);
  // People reuse icons, but "Python" under a Lambda icon doesn't contradict it.
  if (namesProduct(name) && (isHost || !hostKinds.has(named ?? ""))) return { hints: isHost ? [] : [name, icon] };
  if (isHost) return { hints: technologies, fallbackKind: depicted === "web-server" ? depicted : "service" };
  if (depicted !== "client" || icon === "user") return { hints: [...technologies, icon] };
  return named === null ? { hints: technologies, fallbackKind: depicted } : { hints: technologies };
}
