import { definedFields, nonEmpty } from "#src/core/util/collections.ts";
import { type Change, diffDesigns, type RecordChange } from "../change.ts";
import { type Design, type DesignNode, type TableName, tableNames } from "../document.ts";
import { nextId } from "../ids.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { findOverlappedCards } from "./overlapped-cards.ts";
import { trackRemovedImages } from "./removed-images.ts";
import {
  type ItemRef,
  itemTables,
  noRemovedItems,
  type RemovedItems,
  withoutItems,
  withRemovedItems,
} from "./removed-items.ts";
import { keepFitting, trackRemovedProposals } from "./removed-proposals.ts";
import { replaceIds } from "./replace-ids.ts";

/** In UTF-16 code units of JSON. With the undo history, it must fit in a design's saved editing state. */
export const maxRemovedLength = 900_000;
const maxRenamedLength = 50_000;

export interface TrackedEdit {
  readonly before: Design;
  readonly change: Change;
  readonly kinds: KindDirectory;
  /** True if an added record is new even if it has a removed item's ID. A command gives out any ID that's free. */
  readonly reusesIds: boolean;
}

/** A design together with its removed items. */
interface FullDesign {
  readonly design: Design;
  readonly items: readonly ItemRef[];
}

/** Remembers the items that an edit removes, and forgets those that it restores. */
export function trackRemovedItems(removed: RemovedItems, edit: TrackedEdit): RemovedItems {
  const tracked = trackItems(removed, edit);
  const renamed = trackRenames(removed.renamed, edit.change);
  const earlierProposals = removed.proposals ?? [];
  const proposals = trackRemovedProposals(earlierProposals, edit.change);
  const isUnchanged = tracked === removed && renamed === removed.renamed && proposals === earlierProposals;
  if (isUnchanged && edit.change.images === undefined) return removed;
  const { items, restoration } = tracked;
  const fitting = proposals.length === 0 ? [] : keepFitting(proposals, spareLength(tracked));
  if (items.length === 0 && renamed === undefined && fitting.length === 0) return noRemovedItems;
  const optional = definedFields({ renamed, proposals: nonEmpty(fitting), images: removed.images });
  return trackRemovedImages({ items, restoration, ...optional }, edit.change);
}

/** Proposals get the part of the size limit that the other items leave. */
function spareLength({ items, restoration }: RemovedItems): number {
  return maxRemovedLength - JSON.stringify({ items, restoration, proposals: [] }).length;
}

function trackRenames(earlier: RemovedItems["renamed"], { text, nodes }: Change): RemovedItems["renamed"] {
  const records = text === undefined ? [] : (nodes?.records ?? []);
  const latest = records.flatMap(({ before, after }) => (before && after && before.name !== after.name ? before : []));
  if (latest.length === 0) return earlier;
  const kept: DesignNode[] = [];
  let length = 0;
  for (const node of [...latest, ...(earlier ?? [])]) {
    length += JSON.stringify(node).length;
    if (length > maxRenamedLength) break;
    if (!kept.some(({ name }) => name === node.name)) kept.push(node);
  }
  return kept;
}

function trackItems(removed: RemovedItems, edit: TrackedEdit): RemovedItems {
  const { before, change, reusesIds } = edit;
  const leaving = listLeaving(edit);
  const takenIds = new Map<TableName, ReadonlySet<string>>();
  for (const table of tableNames) {
    const added = new Set(idsWithout(change, table, "before"));
    const taken = idsWithout(removed.restoration, table, "before").filter((id) => added.has(id));
    if (taken.length > 0) takenIds.set(table, new Set(taken));
  }
  if (leaving.length === 0 && takenIds.size === 0) return removed;

  let full: FullDesign = { design: withRemovedItems(before, removed), items: [...leaving, ...removed.items] };
  for (const [table, ids] of takenIds)
    full = reusesIds ? releaseIds(full, table, ids, change) : markRestored(full, table, ids);
  return summarize(full);
}

function listLeaving({ before, change, kinds }: TrackedEdit): readonly ItemRef[] {
  const overlaps = findOverlappedCards(before, idsWithout(change, "nodes", "after"), kinds);
  return itemTables.flatMap((table) =>
    idsWithout(change, table, "after").map((id) => {
      const overlapped = table === "nodes" ? overlaps.get(id) : undefined;
      return overlapped ? { table, id, overlapped } : { table, id };
    }),
  );
}

/** A record without `before` is added, and one without `after` is removed. */
function idsWithout(change: Change, table: TableName, side: "before" | "after"): readonly string[] {
  const records: readonly RecordChange<unknown>[] = change[table]?.records ?? [];
  return records.filter((record) => record[side] === undefined).map(({ id }) => id);
}

function markRestored({ design, items }: FullDesign, table: TableName, ids: ReadonlySet<string>): FullDesign {
  return { design, items: items.filter((item) => item.table !== table || !ids.has(item.id)) };
}

/** Moves removed records to other IDs, so that a new record doesn't inherit their notes and questions. */
function releaseIds(full: FullDesign, table: TableName, ids: ReadonlySet<string>, change: Change): FullDesign {
  const reserved = new Set(tableNames.flatMap((name) => idsWithout(change, name, "before")));
  const newIds = new Map<string, string>();
  for (const id of ids) {
    const newId = nextId(full.design, id, reserved);
    reserved.add(newId);
    newIds.set(id, newId);
  }
  const items = full.items.map((item) =>
    item.table === table ? { ...item, id: newIds.get(item.id) ?? item.id } : item,
  );
  return { design: replaceIds(full.design, [table], newIds), items };
}

/** Forgets the oldest items until the rest fit. */
function summarize({ design, items: listed }: FullDesign): RemovedItems {
  const items = listed.filter(({ table, id }) => design[table].has(id));
  if (items.length === 0) return noRemovedItems;
  const removed = { items, restoration: diffDesigns(withoutItems(design, items), design) };
  const fittingShare = maxRemovedLength / JSON.stringify(removed).length;
  if (fittingShare >= 1) return removed;
  // Items differ in size, so a margin saves most repeats.
  const fittingCount = Math.floor(items.length * fittingShare * 0.9);
  return summarize({ design: withoutItems(design, items.slice(fittingCount)), items: items.slice(0, fittingCount) });
}
