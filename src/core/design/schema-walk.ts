import { isObject, type UnknownRecord } from "#src/core/util/collections.ts";
import { isPlainRecord } from "./json-value.ts";

/** The structure that a schema describes: an object's entries, an array's item, or a leaf. */
export type Structure =
  | { readonly type: "record"; readonly entries: UnknownRecord }
  | { readonly type: "list"; readonly item: unknown }
  | { readonly type: "leaf" };

const leaf: Structure = { type: "leaf" };

/** Unwraps pipes, optional wrappers, and lazy schemas. A lazy schema is resolved with the value, as in validation. */
export function structureOf(schema: unknown, value: unknown): Structure {
  if (!isObject(schema)) return leaf;
  const pipe: unknown = Reflect.get(schema, "pipe");
  if (Array.isArray(pipe)) {
    for (const item of pipe) {
      const structure = structureOf(item, value);
      if (structure.type !== "leaf") return structure;
    }
    return leaf;
  }
  const wrapped: unknown = Reflect.get(schema, "wrapped");
  if (wrapped !== undefined) return structureOf(wrapped, value);
  const getter: unknown = Reflect.get(schema, "getter");
  if (typeof getter === "function") return structureOf(getter(value), value);
  const entries: unknown = Reflect.get(schema, "entries");
  if (isPlainRecord(entries)) return { type: "record", entries };
  const item: unknown = Reflect.get(schema, "item");
  return item === undefined ? leaf : { type: "list", item };
}
