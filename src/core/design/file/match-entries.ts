import { getNodeValue } from "jsonc-parser";
import { sameJson } from "#src/core/util/same-json.ts";
import type { JsonValue, Settings } from "../document.ts";
import { isPlainRecord, ownField } from "../json-value.ts";
import type { Entry } from "./json-layout.ts";

/** An entry of the new text. */
export interface Match {
  /** Its text in the file, unless it's new. */
  readonly entry: Entry | undefined;
  /** Null in an array. */
  readonly key: string | null;
  /** The value that the file's text was read as, such as 5 for "5 ms". */
  readonly before: unknown;
  readonly after: JsonValue;
}

/**
 * Keeps the file's key order, and adds new keys at the end.
 * @param keepsShorthand if true, aliases stay, and so do omissions that the reader fills in
 */
export function matchProperties(
  entries: readonly Entry[],
  before: unknown,
  after: Settings,
  keepsShorthand: boolean,
): readonly Match[] {
  const readAs = (key: string): unknown => (isPlainRecord(before) ? ownField(before, key) : undefined);
  const kept = entries.flatMap((entry): readonly Match[] => {
    const { key } = entry;
    const value = ownField(after, key);
    if (value !== undefined) return [{ entry, key, before: readAs(key), after: value }];
    const isShorthand = keepsShorthand && readAs(key) === undefined;
    return isShorthand ? [{ entry, key, before: null, after: null }] : [];
  });
  const writtenKeys = new Set(entries.map(({ key }) => key));
  const added = Object.entries(after).flatMap(([key, value]): readonly Match[] => {
    const isImplied = keepsShorthand && sameJson(readAs(key), value);
    if (writtenKeys.has(key) || isImplied) return [];
    return [{ entry: undefined, key, before: undefined, after: value }];
  });
  return [...kept, ...added];
}

function idOf(item: unknown): unknown {
  return isPlainRecord(item) ? item["id"] : undefined;
}

function identityOf(item: unknown): string {
  return JSON.stringify(idOf(item) ?? item);
}

/** Matches records by ID, and other items by value or else by index. */
export function matchItems(entries: readonly Entry[], before: unknown, after: readonly JsonValue[]): readonly Match[] {
  // The reader drops some items, such as a view's unknown members.
  const isAligned = Array.isArray(before) && before.length === entries.length;
  const items = entries.map((entry, index) => {
    const value: unknown = isAligned ? before[index] : getNodeValue(entry.value);
    return { entry, index, value };
  });
  const byIdentity = Map.groupBy(items.toReversed(), ({ value }) => identityOf(value));
  const identical = after.map((value) => byIdentity.get(identityOf(value))?.pop());
  const used = new Set(identical);
  return after.map((value, index): Match => {
    const isEdited = idOf(value) === undefined && !used.has(items[index]);
    const item = identical[index] ?? (isEdited ? items[index] : undefined);
    const read = item?.index === index ? item.value : withUnknownId(item?.value);
    return { entry: item?.entry, key: null, before: read, after: value };
  });
}

/** An omitted ID comes from the index, so a record that moves needs its ID written out. */
function withUnknownId(item: unknown): unknown {
  return isPlainRecord(item) && "id" in item ? { ...item, id: null } : item;
}
