import { isObject } from "#src/core/util/collections.ts";
import type { JsonValue } from "../document.ts";
import { isPlainRecord } from "../json-value.ts";
import { structureOf } from "../schema-walk.ts";

/**
 * Caches the canonical form of array items. Designs are immutable, so an autosave after each keystroke reprocesses only
 * the changed records.
 */
const canonicalCache = new WeakMap<object, { readonly schema: unknown; readonly result: JsonValue }>();

function canonicalizeItem(value: unknown, schema: unknown): JsonValue {
  if (!isObject(value)) return canonicalize(value, schema);
  const cached = canonicalCache.get(value);
  if (cached !== undefined && cached.schema === schema) return cached.result;
  const result = canonicalize(value, schema);
  canonicalCache.set(value, { schema, result });
  return result;
}

/**
 * Deep-clones a value with its keys in canonical order: schema keys first, then other keys sorted by code unit. Omits
 * undefined fields. Throws if a value isn't valid JSON.
 */
export function canonicalize(value: unknown, schema: unknown): JsonValue {
  if (value === null || typeof value === "string" || typeof value === "boolean") return value;
  if (typeof value === "number" && Number.isFinite(value)) return value + 0;
  const structure = structureOf(schema, value);
  if (Array.isArray(value)) {
    const item = structure.type === "list" ? structure.item : undefined;
    return value.map((entry: unknown) => canonicalizeItem(entry, item));
  }
  if (!isPlainRecord(value)) throw new Error(`Can't serialize a value of type ${typeof value} to JSON`);
  const entries = structure.type === "record" ? structure.entries : {};
  const schemaKeys = Object.keys(entries).filter((key) => Object.hasOwn(value, key));
  const others = Object.keys(value)
    .filter((key) => !Object.hasOwn(entries, key))
    .sort();
  return Object.fromEntries(
    [...schemaKeys, ...others]
      .filter((key) => value[key] !== undefined)
      .map((key): [string, JsonValue] => [key, canonicalize(value[key], entries[key])]),
  );
}
