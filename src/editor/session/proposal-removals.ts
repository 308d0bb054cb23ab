import { type Change, diffDesigns, type TableChange } from "#src/core/design/change.ts";
import type { Design, Table } from "#src/core/design/document.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { mergeChangedFields } from "#src/core/design/merge-changed-fields.ts";
import { forEachTable } from "#src/core/design/queries.ts";
import { noRemovedItems, type ProposalRemovals, type RemovedItems } from "#src/core/design/removed/removed-items.ts";
import { trackRemovedItems } from "#src/core/design/removed/track-removed-items.ts";
import { type ProposalState, proposalState } from "./proposal-state.ts";
import type { SessionState } from "./session.ts";

/** Returns the removals of every proposal that has any. The open proposal comes first. */
export function listProposalRemovals(state: SessionState, stored: Design = state.stored): readonly ProposalRemovals[] {
  const { proposalId, removedItems, proposalRemovals } = state;
  const closed = proposalRemovals.filter((entry) => entry.proposalId !== proposalId);
  const hasOpenRemovals = proposalId !== null && removedItems !== noRemovedItems;
  const open = hasOpenRemovals ? [{ proposalId, removedItems, stored: state.stored }] : [];
  return [...open, ...closed].filter((entry) => stored.proposals.has(entry.proposalId));
}

/**
 * Returns the removed items of a proposal that opens. An edit applies no closed proposal, so this tracks the edits since
 * it closed as one.
 */
export function resumeRemovedItems(
  removals: readonly ProposalRemovals[],
  opened: ProposalState,
  kinds: KindDirectory,
): RemovedItems {
  const closed = removals.find(({ proposalId }) => proposalId === opened.proposalId);
  if (closed === undefined) return noRemovedItems;
  const { removedItems, stored, proposalId } = closed;
  const restoration = forEachTable((name) =>
    withLaterEdits<object>(removedItems.restoration[name], stored[name], opened.stored[name]),
  ) as Change;
  const before = proposalState(stored, proposalId).design;
  const change = diffDesigns(before, opened.design);
  return trackRemovedItems({ ...removedItems, restoration }, { before, change, kinds, reusesIds: true });
}

/** The current design still has the records that a proposal removed from it, and edits to them flow into the proposal. */
function withLaterEdits<Item extends object>(
  restoration: TableChange<Item> | undefined,
  earlier: Table<Item>,
  current: Table<Item>,
): TableChange<Item> | undefined {
  if (restoration === undefined) return undefined;
  const keepProposedValue = (): void => {};
  const records = restoration.records.map((record) => {
    const unedited = earlier.get(record.id);
    const edited = current.get(record.id);
    if (record.before || !record.after || !unedited || !edited) return record;
    return { ...record, after: mergeChangedFields(record.after, unedited, edited, keepProposedValue) };
  });
  return { ...restoration, records };
}
