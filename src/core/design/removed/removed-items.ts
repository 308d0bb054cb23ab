import { applyChange, type Change, type RecordChange, type TableChange } from "../change.ts";
import { without } from "../commands/command-result.ts";
import { removeItems, withoutDependents } from "../commands/remove-items.ts";
import type { Design, DesignNode, Table } from "../document.ts";
import type { DesignImage } from "../image-header.ts";
import { mergeChangedFields } from "../merge-changed-fields.ts";
import type { Proposal } from "../proposals/proposal.ts";
import { forEachTable } from "../queries.ts";

/** The records that a line of text can name. */
export const itemTables = ["nodes", "edges", "journeys", "views"] as const;

export type ItemTable = (typeof itemTables)[number];

export interface ItemRef {
  readonly table: ItemTable;
  readonly id: string;
  /** IDs of the cards that a component overlapped when it left. They don't make way when it returns. */
  readonly overlapped?: readonly string[];
}

/**
 * The items that left a design, so that a line of text that returns can restore them. This is outside `Design`, so that
 * no export, link, or collaborator can get it.
 */
export interface RemovedItems {
  /** The latest removal comes first. */
  readonly items: readonly ItemRef[];
  /** Adds all the items again, with everything that depended on them. */
  readonly restoration: Change;
  /** Components as they were before a text edit renamed them, latest first. */
  readonly renamed?: readonly DesignNode[];
  /** Proposals as they were before they, or one of their items, left. The latest comes first. */
  readonly proposals?: readonly Proposal[];
  /** The images that those records show and the design no longer has, latest first. */
  readonly images?: readonly DesignImage[];
}

/** The items that left a proposal while it was open. */
export interface ProposalRemovals {
  readonly proposalId: string;
  readonly removedItems: RemovedItems;
  /** The stored design when the proposal was last open. */
  readonly stored: Design;
}

export const noRemovedItems: RemovedItems = { items: [], restoration: {} };

/** Returns the design as if nothing had been removed. A field that was edited since keeps its new value. */
export function withRemovedItems(design: Design, { items, restoration }: RemovedItems): Design {
  if (items.length === 0) return design;
  const change = forEachTable((name) => keepLaterEdits<object>(design[name], restoration[name]));
  return applyChange(design, change as Change);
}

function keepLaterEdits<Item extends object>(
  table: Table<Item>,
  change: TableChange<Item> | undefined,
): TableChange<Item> | undefined {
  if (change === undefined) return undefined;
  const records = change.records.flatMap((record): readonly RecordChange<Item>[] => {
    const { id, before, after } = record;
    const current = table.get(id);
    if (current === undefined) return [record];
    if (before === undefined || after === undefined) return [];
    const ignoreConflict = (): void => {};
    return [{ id, before: current, after: mergeChangedFields(current, before, after, ignoreConflict) }];
  });
  return { ...change, records };
}

/** Removes items, and the references to them. Images stay, because `trackRemovedImages` handles them. */
export function withoutItems(design: Design, items: readonly ItemRef[]): Design {
  if (items.length === 0) return design;
  const idsIn = (name: ItemTable): readonly string[] =>
    items.filter(({ table, id }) => table === name && design[table].has(id)).map(({ id }) => id);
  const views = without(design.views, new Set(idsIn("views")));
  const ids = [...idsIn("nodes"), ...idsIn("edges")];
  const result = removeItems({ ...design, views }, { ids, children: "lift" });
  if (!result.ok) throw new Error(result.problem.message);
  const remaining = withoutDependents(result.value, new Set(), new Set(idsIn("journeys")));
  return { ...remaining, images: design.images };
}
