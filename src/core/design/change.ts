import { definedFields, unique } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { type DesignMetadata, metadataField } from "./design-metadata.ts";
import type { Design, Requirements, Table, TableName } from "./document.ts";
import { mergeChangedFields } from "./merge-changed-fields.ts";
import { type Prices, pricesField } from "./prices.ts";

export const tableNames = [
  "journeys",
  "nodes",
  "edges",
  "annotations",
  "scenarios",
  "decisions",
  "entities",
  "endpoints",
  "images",
] as const;

/** A changed record. `before` is absent if the record was added, and `after` is absent if it was removed. */
export interface RecordChange<Item> {
  readonly id: string;
  readonly before?: Item;
  readonly after?: Item;
}

export interface TableChange<Item> {
  readonly records: readonly RecordChange<Item>[];
  /**
   * The ID order before and after the change. Absent if both undo and redo get the right order by just removing and
   * appending records.
   */
  readonly order?: { readonly before: readonly string[]; readonly after: readonly string[] };
}

type ItemOf<Name extends TableName> = Design[Name] extends Table<infer Item> ? Item : never;

/** A reversible, serializable diff between two designs. */
export type Change = {
  readonly [Name in TableName]?: TableChange<ItemOf<Name>>;
} & {
  readonly name?: { readonly before: string; readonly after: string };
  readonly about?: { readonly before: DesignMetadata; readonly after: DesignMetadata };
  readonly requirements?: { readonly before: Requirements; readonly after: Requirements };
  readonly prices?: { readonly before: Prices; readonly after: Prices };
};

/** Computes the diff between two designs. Unchanged records are omitted. */
export function diffDesigns(before: Design, after: Design): Change {
  return {
    ...optional("name", diffValues(before.name, after.name)),
    ...optional("about", diffValues(before.about ?? {}, after.about ?? {})),
    ...optional("requirements", diffValues(before.requirements, after.requirements)),
    ...optional("prices", diffValues(before.prices ?? {}, after.prices ?? {})),
    ...optional("journeys", diffTables(before.journeys, after.journeys)),
    ...optional("nodes", diffTables(before.nodes, after.nodes)),
    ...optional("edges", diffTables(before.edges, after.edges)),
    ...optional("annotations", diffTables(before.annotations, after.annotations)),
    ...optional("scenarios", diffTables(before.scenarios, after.scenarios)),
    ...optional("decisions", diffTables(before.decisions, after.decisions)),
    ...optional("entities", diffTables(before.entities, after.entities)),
    ...optional("endpoints", diffTables(before.endpoints, after.endpoints)),
    ...optional("images", diffTables(before.images, after.images)),
  };
}

/**
 * Applies a change to a design that may have been edited since. Fields that the change doesn't set keep their current
 * values, and deleted records stay deleted. Untouched records and tables keep their object identity.
 */
export function applyChange(design: Design, change: Change): Design {
  if (isEmpty(change)) return design;
  return {
    ...(design.$schema === undefined ? {} : { $schema: design.$schema }),
    ...(design.newIds === undefined ? {} : { newIds: withRetiredIds(design.newIds, change) }),
    name: change.name === undefined ? design.name : change.name.after,
    ...metadataField(change.about === undefined ? design.about : applyFieldChanges(design.about ?? {}, change.about)),
    requirements:
      change.requirements === undefined
        ? design.requirements
        : applyFieldChanges(design.requirements, change.requirements),
    ...pricesField(change.prices === undefined ? design.prices : applyFieldChanges(design.prices ?? {}, change.prices)),
    journeys: applyToTable(design.journeys, change.journeys),
    nodes: applyToTable(design.nodes, change.nodes),
    edges: applyToTable(design.edges, change.edges),
    annotations: applyToTable(design.annotations, change.annotations),
    scenarios: applyToTable(design.scenarios, change.scenarios),
    decisions: applyToTable(design.decisions, change.decisions),
    entities: applyToTable(design.entities, change.entities),
    endpoints: applyToTable(design.endpoints, change.endpoints),
    images: applyToTable(design.images, change.images),
  };
}

export function invertChange(change: Change): Change {
  return {
    ...optional("name", change.name === undefined ? null : swap(change.name)),
    ...optional("about", change.about === undefined ? null : swap(change.about)),
    ...optional("requirements", change.requirements === undefined ? null : swap(change.requirements)),
    ...optional("prices", change.prices === undefined ? null : swap(change.prices)),
    ...optional("journeys", invertTable(change.journeys)),
    ...optional("nodes", invertTable(change.nodes)),
    ...optional("edges", invertTable(change.edges)),
    ...optional("annotations", invertTable(change.annotations)),
    ...optional("scenarios", invertTable(change.scenarios)),
    ...optional("decisions", invertTable(change.decisions)),
    ...optional("entities", invertTable(change.entities)),
    ...optional("endpoints", invertTable(change.endpoints)),
    ...optional("images", invertTable(change.images)),
  };
}

export function isEmpty(change: Change): boolean {
  return Object.keys(change).length === 0;
}

function optional<Key extends string, Value>(key: Key, value: Value | null): { [K in Key]?: Value } {
  const result: { [K in Key]?: Value } = {};
  if (value !== null) result[key] = value;
  return result;
}

function diffValues<Value>(before: Value, after: Value): { before: Value; after: Value } | null {
  return sameJson(before, after) ? null : { before, after };
}

function diffTables<Item>(before: Table<Item>, after: Table<Item>): TableChange<Item> | null {
  if (before === after) return null;
  const records: RecordChange<Item>[] = [];
  for (const [id, item] of before) {
    const current = after.get(id);
    if (current === undefined) records.push({ id, before: item });
    else if (!sameJson(item, current)) records.push({ id, before: item, after: current });
  }
  for (const [id, item] of after) {
    if (!before.has(id)) records.push({ id, after: item });
  }
  const commonBefore = [...before.keys()].filter((id) => after.has(id));
  const commonAfter = [...after.keys()].filter((id) => before.has(id));
  const isOrderImplied =
    sameJson(commonBefore, commonAfter) &&
    sameJson(commonBefore, [...before.keys()].slice(0, commonBefore.length)) &&
    sameJson(commonAfter, [...after.keys()].slice(0, commonAfter.length));
  if (isOrderImplied) return records.length === 0 ? null : { records };
  return { records, order: { before: [...before.keys()], after: [...after.keys()] } };
}

function withRetiredIds(
  { ending, spent }: NonNullable<Design["newIds"]>,
  change: Change,
): NonNullable<Design["newIds"]> {
  const records = tableNames.flatMap((name): readonly RecordChange<unknown>[] => change[name]?.records ?? []);
  const removed = records.filter(({ after }) => after === undefined).map(({ id }) => id);
  return { ending, spent: removed.length === 0 ? spent : unique([...spent, ...removed]) };
}

function applyFieldChanges<Value extends object>(
  current: Value,
  pair: { readonly before: Value; readonly after: Value },
): Value {
  return mergeChangedFields(current, pair.before, pair.after);
}

function applyToTable<Item extends object>(table: Table<Item>, change: TableChange<Item> | undefined): Table<Item> {
  if (change === undefined) return table;
  const next = new Map(table);
  for (const { id, before, after } of change.records) {
    const current = next.get(id);
    if (after === undefined) next.delete(id);
    else if (before === undefined) next.set(id, after);
    else if (current !== undefined) next.set(id, mergeChangedFields(current, before, after));
  }
  if (change.order === undefined) return next;
  const ordered = new Map<string, Item>();
  for (const id of [...mergeOrder(table, change.order), ...next.keys()]) {
    const item = next.get(id);
    if (item !== undefined) ordered.set(id, item);
  }
  return ordered;
}

/**
 * Computes the new ID order. If the change only adds and removes records, the current order is preserved, and each
 * added record follows its predecessor.
 */
function mergeOrder(
  table: Table<unknown>,
  { before, after }: NonNullable<TableChange<unknown>["order"]>,
): readonly string[] {
  const [beforeIds, afterIds] = [new Set(before), new Set(after)];
  const isReordered = !sameJson(
    before.filter((id) => afterIds.has(id)),
    after.filter((id) => beforeIds.has(id)),
  );
  if (isReordered) return after;
  const first: string[] = [];
  const addedAfter = new Map<string, string[]>();
  let row = first;
  for (const id of after) {
    if (table.has(id)) {
      row = [];
      addedAfter.set(id, row);
    } else row.push(id);
  }
  return [...first, ...[...table.keys()].flatMap((id) => [id, ...(addedAfter.get(id) ?? [])])];
}

function swap<Value>(pair: { readonly before: Value; readonly after: Value }): { before: Value; after: Value } {
  return { before: pair.after, after: pair.before };
}

function invertTable<Item>(change: TableChange<Item> | undefined): TableChange<Item> | null {
  if (change === undefined) return null;
  const records = change.records.map(
    ({ id, before, after }): RecordChange<Item> => ({
      id,
      ...definedFields({ before: after, after: before }),
    }),
  );
  return { records, ...(change.order === undefined ? {} : { order: swap(change.order) }) };
}
