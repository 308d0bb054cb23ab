import { mapRecords, omit } from "#src/core/design/commands/command-result.ts";
import type { Design, DesignEdge, DesignNode, Journey, JsonValue, Settings } from "#src/core/design/document.ts";
import { drawnStepOf } from "#src/core/design/names.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { filterKeys } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { factsOf, importedFactsOf, linkedKeysOf, parseOrigin } from "./provenance.ts";

const maskPrefix = "checksum:";

/** The facts that hold free text or the ID of another record. Any object can also have IDs as keys. */
const namingFacts: readonly string[] = ["name", "description", "link", "product", "parent", "of", "targetGroup"];

/** Returns a value's checksum. It ignores case and separators, because an import changes those in a name. */
export function maskOf(value: JsonValue): string {
  if (typeof value === "string" && value.startsWith(maskPrefix)) return value;
  const isObject = typeof value === "object" && value !== null;
  const text = isObject ? JSON.stringify(Object.entries(value).sort()) : String(value);
  return maskPrefix + checksum(text.toLowerCase().replace(/[\s_-]/g, ""));
}

/**
 * Replaces the imported names that the user has since changed or deleted with checksums. Those are enough for the next
 * import to keep the user's edits, because it only compares them with its source.
 */
export function maskImportHistory(design: Design): Design {
  const keys = new Set([...design.nodes.values()].map((node) => parseOrigin(node)?.key));
  return {
    ...design,
    nodes: mapRecords(design.nodes, (node) => maskRecord(withoutOldName(node), keys)),
    edges: mapRecords(design.edges, (edge) => maskRecord(withoutOldName(edge), keys)),
    journeys: mapRecords(design.journeys, (journey) => withoutDeletedCallers(design, journey)),
  };
}

/** Restores the masked facts that the source still declares. */
export function unmaskFacts(facts: Settings, declared: Settings): Settings {
  const known = Object.entries(declared).filter(([key, value]) => facts[key] === maskOf(value));
  return { ...facts, ...Object.fromEntries(known) };
}

function withoutOldName<Item extends DesignNode | DesignEdge>(item: Item): Item {
  const { drawnName, name } = item;
  const isShown = drawnName?.name === name || drawnStepOf(item) !== undefined;
  return drawnName === undefined || isShown ? item : (omit(item, "drawnName") as Item);
}

function maskRecord<Item extends DesignNode | DesignEdge>(item: Item, keys: ReadonlySet<unknown>): Item {
  if (item.imported === undefined) return item;
  const current = factsOf(item);
  const imported = { ...item.imported };
  for (const [key, value] of Object.entries(importedFactsOf(item))) {
    const canName = namingFacts.includes(key) || typeof value === "object";
    if (canName && !sameJson(value, current[key])) imported[key] = maskOf(value);
  }
  const linked = linkedKeysOf(item).map((key) => (keys.has(key) ? key : maskOf(key)));
  if (linked.length > 0) imported["linked"] = linked;
  return sameJson(imported, item.imported) ? item : { ...item, imported };
}

function withoutDeletedCallers({ nodes }: Design, journey: Journey): Journey {
  const { imported: all } = journey;
  if (all === undefined) return journey;
  // A number is a schedule's rate.
  const imported = filterKeys(all, (key) => nodes.has(key) || typeof all[key] === "number");
  return sameJson(imported, all) ? journey : { ...journey, imported };
}
