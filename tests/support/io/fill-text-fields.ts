import * as v from "valibot";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { structureOf } from "#src/core/design/schema-walk.ts";

/**
 * Fills every free-text field that a schema has and a value lacks, including those of missing objects and lists.
 * @param wordFor receives the field's path, such as "nodes.0.name"
 */
export function fillTextFields(schema: unknown, value: unknown, wordFor: (path: string) => string, path = ""): unknown {
  const structure = structureOf(schema, value);
  const pathTo = (key: string | number): string => (path === "" ? `${key}` : `${path}.${key}`);
  if (structure.type === "leaf") {
    const isFreeText = v.is(schema as v.GenericSchema, "any two, words!");
    return value ?? (isFreeText ? wordFor(path) : undefined);
  }
  if (structure.type === "list") {
    const items: readonly unknown[] = Array.isArray(value) ? value : [undefined];
    const planted = items.map((item, index) => fillTextFields(structure.item, item, wordFor, pathTo(index)));
    return planted.includes(undefined) ? undefined : planted;
  }
  const record = isPlainRecord(value) ? value : {};
  const entries = Object.entries(structure.entries)
    .map(([key, field]) => [key, fillTextFields(field, record[key], wordFor, pathTo(key))])
    .filter(([, planted]) => planted !== undefined);
  return entries.length === 0 ? value : Object.fromEntries(entries);
}
