import { updateProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { applyChange, type Change, type RecordChange, type TableChange } from "#src/core/design/change.ts";
import type { Design } from "#src/core/design/document.ts";
import { tableNames } from "#src/core/design/document.ts";
import { checkEditedDesign } from "#src/core/design/file/check-edited-design.ts";
import { checkTotalImageLimits } from "#src/core/design/images.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { limits } from "#src/core/design/limits.ts";
import { mergeChangedFields } from "#src/core/design/merge-changed-fields.ts";
import { isAcceptanceOf } from "#src/core/design/proposals/acceptance.ts";
import { type RecordMerger, recordMergerOf } from "#src/core/design/proposals/merge-proposal.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import { pruneViews } from "#src/core/design/prune-views.ts";
import { noRemovedItems, type RemovedItems } from "#src/core/design/removed/removed-items.ts";
import { withoutBrokenCalls } from "#src/core/design/route.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { CollaborativeUndo } from "#src/editor/session/session.ts";
import { mergeWording } from "#src/io/live-text/merge-wording.ts";

/** The result of applying a change to a design that other users might have edited concurrently. */
interface MergeResult {
  readonly design: Design;
  /** Explains which edits were skipped and why. Null if the entire change was applied. */
  readonly says: string | null;
}

interface Named {
  readonly id: string;
  readonly name?: string;
}

/**
 * Merges a change into a design. The host's result is authoritative, and a guest shows its own result until the host
 * responds. Undoing a change preserves later edits by other users.
 * @param removed the host's removed items, which tell a deleted proposal from an accepted one
 */
export function mergeChange(
  design: Design,
  change: Change,
  isUndo: boolean,
  kinds: KindDirectory,
  removed: RemovedItems = noRemovedItems,
): MergeResult {
  const conflicts = new Set<string>();
  const mergeable = isUndo ? withoutConflicts(design, change, conflicts) : mergeWording(design, change);
  const base = isUndo ? design : withUpdatedProposals(design, change);
  const next = withoutBrokenCalls(pruneViews(applyChange(base, mergeable)));
  const prefix = isUndo ? "Couldn't undo or redo the change" : "Your change was reverted";
  const error = (isUndo ? null : findIdConflict(design, change)) ?? validateMergedDesign(design, next, kinds);
  if (error !== null) return { design, says: `${prefix}: ${error}` };
  if (isUndo)
    return {
      design: next,
      says: conflicts.size === 0 ? null : `Skipped items that another user has changed: ${formatNameList(conflicts)}.`,
    };
  return { design: next, says: describeLostEdits(design, change, removed) };
}

/** Names the items that a change edits but the design no longer has, and says what happened to them. */
function describeLostEdits(design: Design, change: Change, removed: RemovedItems): string | null {
  const lost = changedRecordsOf(design, change).filter(
    ({ current, before, after }) => before && after && current === undefined,
  );
  const byAction = Map.groupBy(lost, ({ before }) => {
    const proposal = change.proposals?.records.find((record) => record.before === before)?.before;
    return proposal ? describeRemoval(design, proposal, removed) : "deleted";
  });
  const sentences = [...byAction].map(([action, records]) => {
    const names = new Set(records.map(({ id, after }) => after?.name ?? id));
    const pronoun = names.size === 1 ? "it" : "them";
    return `Another user ${action} ${formatNameList(names)}, so your edits to ${pronoun} weren't applied.`;
  });
  return sentences.length === 0 ? null : sentences.join(" ");
}

/** A decision has only the name that the proposal was accepted under, which the sender might not know. */
function describeRemoval({ decisions }: Design, edited: Proposal, removed: RemovedItems): string {
  if (removed.proposals?.some(({ id }) => id === edited.id)) return "deleted";
  const isAccepted = [...decisions.values()].some((decision) => isAcceptanceOf(decision, edited));
  return isAccepted ? "accepted" : "accepted or deleted";
}

export const createSharedUndo = (kinds: KindDirectory): CollaborativeUndo => ({
  applyUnconflicted: (design, change) => applyChange(design, withoutConflicts(design, change, new Set())),
  undo: (design, change) => mergeChange(design, change, true, kinds),
});

function changedRecordsOf(
  design: Design,
  change: Change,
): readonly (RecordChange<Named> & { current: Named | undefined })[] {
  return tableNames.flatMap((name) =>
    (change[name]?.records ?? []).map((record) => ({ ...record, current: design[name].get(record.id) })),
  );
}

function findIdConflict(design: Design, change: Change): string | null {
  const duplicate = changedRecordsOf(design, change).find(
    ({ current, before, after }) => !before && current && !sameJson(current, after),
  );
  return duplicate === undefined ? null : `another user already added "${duplicate.id}".`;
}

/**
 * Drops the fields whose current value differs from the change's `before` value. Adds the names of the affected items
 * to `conflicts`.
 */
function withoutConflicts(design: Design, change: Change, conflicts: Set<string>): Change {
  function mergeFields<Value extends object>(current: Value, pair: { before: Value; after: Value }, label: string) {
    return { before: current, after: mergeChangedFields(current, pair.before, pair.after, () => conflicts.add(label)) };
  }
  const { name, about, text, requirements, prices, cardStyle } = mergeWording(design, change);
  if (name !== undefined && name.before !== design.name && name.after !== design.name) conflicts.add("the name");
  const tables = tableNames.flatMap((table) => {
    const tableChange: TableChange<Named> | undefined = change[table];
    const records = tableChange?.records.flatMap((record) =>
      mergeRecord(design[table].get(record.id), record, recordMergerOf(table), conflicts),
    );
    return tableChange === undefined ? [] : [[table, { ...tableChange, records }] as const];
  });
  return {
    ...Object.fromEntries(tables),
    ...(name?.before === design.name && { name }),
    ...(text && { text }),
    ...(cardStyle && { cardStyle }),
    ...(about && { about: mergeFields(design.about ?? {}, about, "the description") }),
    ...(requirements && { requirements: mergeFields(design.requirements, requirements, "the requirements") }),
    ...(prices && { prices: mergeFields(design.prices ?? {}, prices, "the prices") }),
  };
}

function mergeRecord(
  current: Named | undefined,
  record: RecordChange<Named>,
  merge: RecordMerger,
  conflicts: Set<string>,
): RecordChange<Named>[] {
  const { id, before, after } = record;
  const addConflict = () => void conflicts.add((current ?? before)?.name ?? id);
  if (sameJson(current, after)) return [];
  if (current && before && after) return [{ id, before: current, after: merge(current, before, after, addConflict) }];
  if (sameJson(current, before) || (current && before && differsOnlyInPlacement(current, before))) return [record];
  addConflict();
  return [];
}

/** Ignores automatic placement: a node added without a position gets one later, which isn't a user's edit. */
function differsOnlyInPlacement(current: Named, created: Named): boolean {
  const withoutPlacement = (item: Named) => ({ ...item, position: null, size: null });
  return !("position" in created) && sameJson(withoutPlacement(current), withoutPlacement(created));
}

const maxListedNames = 3;

function formatNameList(names: ReadonlySet<string>): string {
  const first = [...names].slice(0, maxListedNames).join(", ");
  return names.size > maxListedNames ? `${first}, and ${names.size - maxListedNames} more` : first;
}

/** Returns a lowercase error clause, or null if `next` is valid. */
function validateMergedDesign(valid: Design, next: Design, kinds: KindDirectory): string | null {
  const oversizedTable = tableNames.find((name) => next[name].size > limits[name]);
  if (oversizedTable !== undefined) return `a design can have at most ${limits[oversizedTable]} ${oversizedTable}.`;
  const [first] = checkEditedDesign(valid, next, kinds);
  if (first?.code === "missing-reference") return "it refers to an item that was deleted.";
  const error = first?.message ?? checkTotalImageLimits([...next.images.values()]);
  return error === null ? null : `it conflicts with the current design. ${error}`;
}

/** The sender edited a proposal as it applies to the current design, which can give its records other IDs. */
function withUpdatedProposals(design: Design, { proposals }: Change): Design {
  const edited = (proposals?.records ?? []).filter(({ before, after }) => before && after);
  return edited.reduce((current, { id }) => valueOrNull(updateProposal(current, { id })) ?? current, design);
}
