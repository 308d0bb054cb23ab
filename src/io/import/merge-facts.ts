import { catalog } from "#library/catalog.ts";
import { describeSettingChanges } from "#src/analysis/comparison/setting-changes.ts";
import { sizeSettings } from "#src/core/component-api/deployment/with-machine.ts";
import type { DesignEdge, DesignNode, JsonValue, Settings } from "#src/core/design/document.ts";
import { edgeSettingFields } from "#src/core/design/edge-settings.ts";
import { filterKeys, unique } from "#src/core/util/collections.ts";
import { capitalize, inSentence } from "#src/core/util/format.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { ChangeRow } from "./import-preview.ts";
import type { ImportRows } from "./import-rows.ts";
import { unmaskFacts } from "./mask-import-history.ts";
import { factsOf, importedFields, withFact } from "./provenance.ts";

type Item = DesignNode | DesignEdge;

interface MergeOptions<Record extends Item> {
  /** The facts as this source last set them, or null if the record didn't come from it. */
  readonly base: Settings | null;
  readonly row: Pick<ChangeRow, "id" | "title" | "at">;
  readonly rows: ImportRows;
  /** Returns the changed record in a valid form, or null if it has none. */
  readonly repair: (item: Record) => Record | null;
}

/**
 * Applies what the source changed since the last import. If the user changed the same value, the user's value stays
 * unless the user turns that change on. Also returns the facts that the next import compares with.
 */
export function mergeFacts<Record extends Item>(
  mine: Record,
  theirs: Record,
  { base: stored, row, rows, repair }: MergeOptions<Record>,
): { readonly merged: Record; readonly facts: Settings } {
  const [own, declared] = [factsOf(mine), factsOf(theirs)];
  const base = stored && unmaskFacts(unmaskFacts(stored, declared), own);
  const updated = unique([...Object.keys(declared), ...Object.keys(base ?? {})]).filter((key) => {
    // Another source only fills in settings, and a type that's left to inference changes nothing.
    if (base === null ? importedFields.includes(key) : key === "kind" && declared[key] === undefined) return false;
    return !sameJson(declared[key], base?.[key]) && !sameJson(declared[key], own[key]);
  });
  const isLost = (key: string): boolean => rows.lostInputs.length > 0 && declared[key] === undefined;
  const isEdited = (key: string): boolean => !sameJson(own[key], base?.[key]);
  // A size that the user chose stays or goes as a whole, or a machine would get another one's vCPUs.
  const isResized = ["machine", "cpusPerInstance"].some((key) => isEdited(key) && own[key] !== declared[key]);
  const size = isResized && updated.some((key) => sizeSettings.includes(key)) ? sizeSettings : [];
  const keys = unique([...updated, ...size]);
  const typeOf = (key: string) => (isEdited(key) || size.includes(key) ? "conflict" : isLost(key) ? "unset" : "change");
  let merged = mine;
  for (const type of ["change", "unset", "conflict"]) {
    const group = keys.filter((key) => typeOf(key) === type);
    const changed =
      group.length === 0 ? null : repair(group.reduce((item, key) => withFact(item, key, declared[key]), merged));
    if (changed === null) continue;
    const description = describeChanges(merged, changed, group);
    const reason = type === "conflict" ? `${description}, which replaces your edit` : description;
    const change = { ...row, id: `${type}:${row.id}`, change: "changed", reason } as const;
    const isOn = type === "change";
    // A change that has no visible effect, such as stating a default, needs no row.
    if (description === "" ? isOn : rows[type === "unset" ? "remove" : "change"](change, isOn)) merged = changed;
  }
  const kept = filterKeys(base ?? {}, (key) => isLost(key) && key in factsOf(merged));
  return { merged, facts: { ...declared, ...kept } };
}

function describeChanges(before: Item, after: Item, keys: readonly string[]): string {
  const [old, next] = [factsOf(before), factsOf(after)];
  const form = "kind" in after ? (catalog.get(after.kind)?.form ?? []) : edgeSettingFields;
  const fields = form.filter(({ name }) => keys.includes(name));
  const parts = [
    ...keys.flatMap((key) =>
      describeField(key, key === "kind" && "kind" in before ? before.kind : old[key], next[key]),
    ),
    ...describeSettingChanges(fields, before.settings ?? {}, after.settings ?? {}),
  ];
  return parts.join(", ").replace(/^[a-z](?![A-Z])/, capitalize);
}

function describeField(key: string, before: JsonValue | undefined, after: JsonValue | undefined): readonly string[] {
  if (!importedFields.includes(key) || before === after) return [];
  if (key === "parent") return [after === undefined ? "left its group" : "moved to another group"];
  if (key === "description" || key === "link") return [after === undefined ? `${key} removed` : `new ${key}`];
  if (key === "drawnOnly") return [after === true ? "now display-only" : "now carries traffic"];
  const format = (value: JsonValue | undefined): string =>
    key === "kind" ? inSentence(catalog.get(String(value))?.title ?? "") : String(value ?? "none");
  return [`${key === "kind" ? "type" : key} ${format(before)} → ${format(after)}`];
}
