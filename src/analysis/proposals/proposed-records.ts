import type { RecordChange, TableChange } from "#src/core/design/change.ts";
import type { Design, Settings, Table } from "#src/core/design/document.ts";
import type { ProposedChange, ProposedTable } from "#src/core/design/proposals/proposal.ts";

/** The fields that conflict handling reads from a record of any table. */
export interface AnyRecord {
  readonly id: string;
  readonly name?: string;
  readonly title?: string;
  readonly kind?: string;
  readonly source?: string;
  readonly target?: string;
  readonly operation?: string;
  readonly settings?: Settings;
  readonly guessed?: Readonly<Record<string, string>>;
}

export type ProposedRecord = RecordChange<AnyRecord>;

export function tableIn(design: Design, table: ProposedTable): Table<AnyRecord> {
  return design[table];
}

export function recordsIn(change: ProposedChange, table: ProposedTable): readonly ProposedRecord[] {
  return change[table]?.records ?? [];
}

export function addedIn(change: ProposedChange, table: ProposedTable): readonly AnyRecord[] {
  return recordsIn(change, table).flatMap(({ before, after }) => (before === undefined && after ? after : []));
}

/** Replaces fields of one table's change. A table that the change doesn't touch stays untouched. */
export function withTableChange(
  change: ProposedChange,
  table: ProposedTable,
  fields: Partial<TableChange<AnyRecord>>,
): ProposedChange {
  return change[table] === undefined ? change : { ...change, [table]: { ...change[table], ...fields } };
}
