import type { Design, JsonValue } from "#src/core/design/document.ts";
import { designToValue } from "#src/core/design/file/print-design-file.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { type UnknownRecord, unique } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";

export interface Difference {
  /** A top-level key of the design file, such as `nodes` or `cardStyle`. */
  readonly key: string;
  /** A field of a record that both designs have. Absent if the value, or a table's records or their order, differs. */
  readonly record?: { readonly id: string; readonly field: string };
}

/** Compares two designs as they're stored, so it covers every field. An empty result means that they're identical. */
export function findDifferences(before: Design, after: Design): readonly Difference[] {
  const earlier = designToValue(before);
  const later = designToValue(after);
  return findChangedKeys(earlier, later).flatMap((key) => compareValues(key, earlier[key], later[key]));
}

function compareValues(key: string, before?: JsonValue, after?: JsonValue): readonly Difference[] {
  if (!Array.isArray(before) || !Array.isArray(after)) return [{ key }];
  const earlier = indexRecords(before);
  const later = indexRecords(after);
  const fields = [...later].flatMap(([id, record]) =>
    findChangedKeys(earlier.get(id) ?? record, record).map((field) => ({ key, record: { id, field } })),
  );
  const hasSameIds = sameJson([...earlier.keys()], [...later.keys()]);
  return hasSameIds && fields.length > 0 ? fields : [{ key }, ...fields];
}

function indexRecords(table: readonly unknown[]): ReadonlyMap<string, UnknownRecord> {
  return new Map(table.filter(isPlainRecord).map((record) => [String(record["id"]), record]));
}

function findChangedKeys(before: UnknownRecord, after: UnknownRecord): readonly string[] {
  const keys = unique([...Object.keys(before), ...Object.keys(after)]);
  return keys.filter((key) => !sameJson(before[key], after[key]));
}
