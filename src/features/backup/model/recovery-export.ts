import * as v from "valibot";
import { recoveredListStart, type StoredDesign, type StoredVersion } from "#src/core/design/file/stored-design.ts";

/** A record exported by the recovery page. An earlier version has the ID of its design. */
const rawRecord = v.object({
  store: v.string(),
  id: v.nullable(v.string()),
  revision: v.nullable(v.number()),
  name: v.string(),
  savedAtMs: v.nullable(v.number()),
  text: v.string(),
});
type RawRecord = v.InferOutput<typeof rawRecord>;

/** The values of a record's `store` field that mark it as a design, from the database or from a local backup. */
const designStores: ReadonlySet<string> = new Set(["designs", "second copies"]);

export function isRecoveredList(bytes: Uint8Array): boolean {
  return recoveredListStart.test(String.fromCharCode(...bytes.subarray(0, 100)));
}

/** Returns null if the file can't be parsed. If a design appears twice, the higher revision wins. */
export function readRecoveredList(bytes: Uint8Array): readonly StoredDesign[] | null {
  let items: unknown;
  try {
    items = JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes));
  } catch {
    return null;
  }
  if (!Array.isArray(items)) return null;
  const records = items.flatMap((item) => {
    const parsed = v.safeParse(rawRecord, item);
    return parsed.success ? [parsed.output] : [];
  });
  const versions = Map.groupBy(
    records.filter(({ store }) => store === "snapshots"),
    ({ id }) => id,
  );
  const names = Map.groupBy(
    records.filter(({ store }) => store === "versionNames"),
    ({ id }) => id,
  );
  // Image names are unique, so all designs can share one map.
  const images = new Map(records.flatMap(({ store, name, text }) => (store === "images" ? [[name, text]] : [])));
  const designs = new Map<string, RawRecord>();
  records.forEach((record, index) => {
    if (!designStores.has(record.store)) return;
    const id = record.id ?? `record-${index + 1}`;
    if ((designs.get(id)?.revision ?? -1) < (record.revision ?? 0)) designs.set(id, record);
  });
  return [...designs].map(([id, record]) => ({
    ...toStoredDesign(id, record, versions.get(id) ?? [], names.get(id) ?? []),
    pictures: images,
  }));
}

function toStoredDesign(
  id: string,
  record: RawRecord,
  versionRecords: readonly RawRecord[],
  nameRecords: readonly RawRecord[],
): Omit<StoredDesign, "pictures"> {
  const { name, savedAtMs, text } = record;
  const names = new Map(nameRecords.map((row) => [row.revision, row.name]));
  const versions = versionRecords.flatMap((version): StoredVersion[] =>
    version.revision === null
      ? []
      : [
          {
            revision: version.revision,
            savedAtMs: version.savedAtMs,
            name: names.get(version.revision) ?? null,
            text: version.text,
          },
        ],
  );
  const revision = Math.max(1, record.revision ?? 1, ...versions.map((version) => version.revision));
  return { id, name, revision, savedAtMs, createdAtMs: null, trashedAtMs: null, text, versions };
}
