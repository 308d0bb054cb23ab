import type { DesignEdge, DesignNode, JsonValue, Provenance, Settings } from "#src/core/design/document.ts";
import { confirmGuesses, isGuessed, userSettings } from "#src/core/design/guesses.ts";
import { limits } from "#src/core/design/limits.ts";
import { definedFields, filterKeys, hasKeys } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { SourceLocation } from "./imported-graph.ts";

type Item = DesignNode | DesignEdge;

/** The fields that an import sets. Every other fact is a setting. */
export const importedFields: readonly string[] = [
  "name",
  "description",
  "link",
  "kind",
  "product",
  "parent",
  "drawnOnly",
];

/** The entries of `imported` that describe the import, and aren't facts. */
const contextKeys: readonly string[] = ["linked", "listing", "page", "missing", "rationale"];

/** Returns the value of `from`. A path outside the imported folder is shortened, because it can name the user. */
export function formatOrigin(key: string, at: SourceLocation | undefined, mainFile: string): string {
  const path = at?.file ?? mainFile;
  const isOutside = /^(?:[/\\]|[a-z]:|\.\.\/.*\/.*\/)/i.test(path);
  const file = isOutside ? path.replace(/.*[/\\]/s, "") : path;
  return `${file.replaceAll("#", "%23")}#${key}`.slice(0, limits.textFieldLength);
}

export function parseOrigin({ from }: Provenance): { readonly file: string; readonly key: string } | null {
  const index = from?.indexOf("#") ?? -1;
  return from === undefined || index < 0 ? null : { file: from.slice(0, index), key: from.slice(index + 1) };
}

/** Returns the fields and settings that a source or the user set, without those that inference guessed. */
export function factsOf(item: Item): Settings {
  const fields = Object.entries(item).filter(([key]) => importedFields.includes(key) && !isGuessed(item, key));
  return { ...userSettings(item), ...Object.fromEntries(fields) };
}

/** Returns the facts as the source last set them. */
export function importedFactsOf({ imported = {} }: Provenance): Settings {
  return filterKeys(imported, (key) => !contextKeys.includes(key));
}

/** Returns true if an item has a value that its source didn't give it. */
export function hasUserValues(item: Item): boolean {
  return item.ranges !== undefined || !sameJson(factsOf(item), importedFactsOf(item));
}

/**
 * Returns the keys of the components that a component was connected to in its source. If the design lacks one of them,
 * or its connection, the user removed it.
 */
export function linkedKeysOf({ imported }: Provenance): readonly JsonValue[] {
  const linked = imported?.["linked"];
  return Array.isArray(linked) ? linked : [];
}

/** Sets a field or a setting explicitly, or removes it if the value is undefined. */
export function withFact<Record extends Item>(item: Record, key: string, value: JsonValue | undefined): Record {
  const put = (values: object): object => definedFields({ ...values, [key]: value });
  const confirmed = confirmGuesses(item, [key]);
  if (importedFields.includes(key)) return put(confirmed) as Record;
  const { settings: before = {}, ...bare } = confirmed;
  const settings = put(before);
  return (hasKeys(settings) ? { ...bare, settings } : bare) as Record;
}
