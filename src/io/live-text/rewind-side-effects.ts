import { type Change, diffDesigns, type TableChange } from "#src/core/design/change.ts";
import { mapRecords, withField } from "#src/core/design/commands/command-result.ts";
import type { Design, DesignNode, Table } from "#src/core/design/document.ts";
import { mergeChangedFields } from "#src/core/design/merge-changed-fields.ts";
import { sameMembers } from "#src/core/util/collections.ts";
import { findDifferences } from "./compare-text.ts";
import { isValidDesign } from "./restore-items.ts";

/** A table as it was before some edits. `records` also keeps the records that those edits added. */
interface PastTable<Item> {
  readonly ids: Set<string>;
  readonly records: Map<string, Item>;
  /** Each record as it was when an edit added it. */
  readonly asAdded: Map<string, Item>;
}

/**
 * A text edit also affects the items that stay: it changes guesses, grows groups, and moves cards. If an edit returns to
 * what an earlier text said, this reverts those effects. Changes made on the canvas in between stay.
 * @param isLineEdit true if the edit changes one line, and so usually only a value
 * @param edits the text edits that led to `base`, latest first
 */
export function rewindSideEffects(base: Design, edited: Design, isLineEdit: boolean, edits: readonly Change[]): Design {
  if (edits.length === 0 || (isLineEdit && !changesStructure(diffDesigns(base, edited)))) return edited;
  const nodes = startFrom(base.nodes);
  const edges = startFrom(base.edges);
  const journeys = startFrom(base.journeys);
  // An image's ID in an earlier edit can belong to another image by now.
  const withEditedImage = (node: DesignNode, id: string): DesignNode =>
    withField(node, "image", edited.nodes.get(id)?.image);
  const candidates: Design[] = [];
  for (const edit of edits) {
    revert(nodes, edit.nodes);
    revert(edges, edit.edges);
    revert(journeys, edit.journeys);
    if (!hasSameIds(nodes, edited.nodes) || !hasSameIds(edges, edited.edges)) continue;
    if (!hasSameIds(journeys, edited.journeys) || !changesStructure(edit)) continue;
    candidates.push({
      ...edited,
      nodes: mapRecords(inOrderOf(edited.nodes, nodes), withEditedImage),
      edges: inOrderOf(edited.edges, edges),
      journeys: inOrderOf(edited.journeys, journeys),
    });
  }
  // The oldest has the fewest side effects.
  return candidates.findLast((past) => hasSameFacts(past, edited) && isValidDesign(past)) ?? edited;
}

function startFrom<Item>(table: Table<Item>): PastTable<Item> {
  return { ids: new Set(table.keys()), records: new Map(table), asAdded: new Map() };
}

function revert<Item extends object>(
  { ids, records, asAdded }: PastTable<Item>,
  change: TableChange<Item> | undefined,
): void {
  const keepLaterEdit = (): void => {};
  for (const { id, before, after } of change?.records ?? []) {
    if (before === undefined) {
      ids.delete(id);
      if (after) asAdded.set(id, after);
      continue;
    }
    const current = records.get(id) ?? before;
    ids.add(id);
    records.set(id, mergeChangedFields(current, after ?? asAdded.get(id) ?? before, before, keepLaterEdit));
  }
}

function hasSameIds<Item>({ ids }: PastTable<Item>, table: Table<Item>): boolean {
  return sameMembers(ids, new Set(table.keys()));
}

/** Most edits only change a value. Skipping them saves a comparison of the whole design for each. */
function changesStructure({ nodes, edges, journeys }: Change): boolean {
  const changesNode = nodes?.records.some(
    ({ before, after }) =>
      before?.kind !== after?.kind ||
      before?.parent !== after?.parent ||
      before?.guessed?.["kind"] !== after?.guessed?.["kind"],
  );
  const changesEdge = edges?.records.some(({ before, after }) => !before || !after);
  return Boolean(changesNode || changesEdge || journeys);
}

function inOrderOf<Item>(table: Table<Item>, { records }: PastTable<Item>): Table<Item> {
  return mapRecords(table, (item, id) => records.get(id) ?? item);
}

function hasSameFacts(past: Design, edited: Design): boolean {
  const hasSameNames = [...past.nodes.values()].every(({ id, name }) => edited.nodes.get(id)?.name === name);
  return hasSameNames && findDifferences(edited, past).length + findDifferences(past, edited).length === 0;
}
