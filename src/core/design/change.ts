import { definedFields, hasKeys, idsOf, unique } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { type DesignMetadata, metadataField } from "./design-metadata.ts";
import type { Design, RecordOf, Requirements, Table, TableName } from "./document.ts";
import { tableNames } from "./document.ts";
import { mergeChangedFields } from "./merge-changed-fields.ts";
import { type Prices, pricesField } from "./prices.ts";
import { type RecordMerger, recordMergerOf } from "./proposals/merge-proposal.ts";
import { forEachTable } from "./queries.ts";
import { cardStyleField, type StyleValue } from "./style/style.ts";
import { type StoredText, textField } from "./text/stored-text.ts";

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
  readonly order?: Pair<readonly string[]>;
}

/** A reversible, serializable diff between two designs. */
export type Change = {
  readonly [Name in TableName]?: TableChange<RecordOf<Name>>;
} & {
  readonly name?: Pair<string>;
  readonly about?: Pair<DesignMetadata>;
  readonly text?: Pair<StoredText>;
  readonly requirements?: Pair<Requirements>;
  readonly prices?: Pair<Prices>;
  readonly cardStyle?: Pair<StyleValue<"cardStyle">>;
};

/** Computes the diff between two designs. Unchanged records are omitted. */
export function diffDesigns(before: Design, after: Design): Change {
  return definedFields({
    name: diffValues(before.name, after.name),
    about: diffValues(before.about ?? {}, after.about ?? {}),
    text: diffValues(before.text ?? {}, after.text ?? {}),
    requirements: diffValues(before.requirements, after.requirements),
    prices: diffValues(before.prices ?? {}, after.prices ?? {}),
    cardStyle: diffValues(before.cardStyle ?? "card", after.cardStyle ?? "card"),
    ...forEachTable((name) => diffTables<object>(before[name], after[name])),
  }) as Change;
}

/**
 * Applies a change to a design that may have been edited since. Fields that the change doesn't set keep their current
 * values, and deleted records stay deleted. Untouched records and tables keep their object identity.
 */
export function applyChange(design: Design, change: Change): Design {
  if (isEmpty(change)) return design;
  return {
    ...definedFields({ $schema: design.$schema, shown: design.shown }),
    ...(design.newIds === undefined ? {} : { newIds: withRetiredIds(design.newIds, change) }),
    name: change.name?.after ?? design.name,
    ...metadataField(applyToFields(design.about ?? {}, change.about)),
    ...textField(change.text?.after ?? design.text),
    requirements: applyToFields(design.requirements, change.requirements),
    ...pricesField(applyToFields(design.prices ?? {}, change.prices)),
    ...cardStyleField(change.cardStyle?.after ?? design.cardStyle),
    ...forEachTable((name) => applyToTable<object>(design[name], change[name], recordMergerOf(name))),
  } as Design;
}

export function invertChange(change: Change): Change {
  return definedFields({
    name: swap(change.name),
    about: swap(change.about),
    text: swap(change.text),
    requirements: swap(change.requirements),
    prices: swap(change.prices),
    cardStyle: swap(change.cardStyle),
    ...forEachTable((name) => invertTable<object>(change[name])),
  }) as Change;
}

export function isEmpty(change: Change): boolean {
  return !hasKeys(change);
}

function diffValues<Value>(before: Value, after: Value): Pair<Value> | undefined {
  return sameJson(before, after) ? undefined : { before, after };
}

function diffTables<Item>(before: Table<Item>, after: Table<Item>): TableChange<Item> | undefined {
  if (before === after) return undefined;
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
  if (isOrderImplied) return records.length === 0 ? undefined : { records };
  return { records, order: { before: [...before.keys()], after: [...after.keys()] } };
}

function withRetiredIds(
  { spent, ...others }: NonNullable<Design["newIds"]>,
  change: Change,
): NonNullable<Design["newIds"]> {
  const records = tableNames.flatMap((name): readonly RecordChange<unknown>[] => change[name]?.records ?? []);
  const removed = idsOf(records.filter(({ after }) => after === undefined));
  return { ...others, spent: removed.length === 0 ? spent : unique([...spent, ...removed]) };
}

function applyToTable<Item extends object>(
  table: Table<Item>,
  change: TableChange<Item> | undefined,
  merge: RecordMerger,
): Table<Item> {
  if (change === undefined) return table;
  const next = new Map(table);
  for (const { id, before, after } of change.records) {
    const current = next.get(id);
    if (after === undefined) next.delete(id);
    else if (before === undefined) next.set(id, after);
    else if (current !== undefined) next.set(id, merge(current, before, after));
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

function swap<Value>(pair: Pair<Value> | undefined): Pair<Value> | undefined {
  return pair && { before: pair.after, after: pair.before };
}

function applyToFields<Value extends object>(current: Value, pair: Pair<Value> | undefined): Value {
  return pair ? mergeChangedFields(current, pair.before, pair.after) : current;
}

function invertTable<Item>(change: TableChange<Item> | undefined): TableChange<Item> | undefined {
  if (change === undefined) return undefined;
  const records = change.records.map(
    ({ id, before, after }): RecordChange<Item> => ({
      id,
      ...definedFields({ before: after, after: before }),
    }),
  );
  return { records, ...definedFields({ order: swap(change.order) }) };
}

interface Pair<Value> {
  readonly before: Value;
  readonly after: Value;
}
