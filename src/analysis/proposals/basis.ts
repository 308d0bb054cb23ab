import { isDrawingField } from "#src/core/design/change-scope.ts";
import type { Design, Table, TableName } from "#src/core/design/document.ts";
import { canonicalize } from "#src/core/design/file/canonical.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { filterKeys, type UnknownRecord } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";

const inferredTables = ["journeys", "nodes", "edges", "entities"] as const;

/** Returns a checksum of everything that inference reads. Layout, styles, and key order don't affect it. */
export function basisOf(design: Design): string {
  const tables = inferredTables.map((name) => tableChecksum(design[name], name));
  return checksumOf([design.requirements, design.prices ?? {}, ...tables]);
}

const tableChecksum = memoize((table: Table<object>, name: TableName): string =>
  checksumOf(
    [...table.values()].map((record) => filterKeys(record as UnknownRecord, (key) => !isDrawingField(name, key))),
  ),
);

function checksumOf(value: unknown): string {
  return checksum(JSON.stringify(canonicalize(value, undefined)));
}
