import type { Change } from "#src/core/design/change.ts";
import type { SessionState } from "./session.ts";

export interface Selection {
  /** The open view. Undo and redo return to it, so that their effect is visible. */
  readonly viewId?: string | undefined;
  /** The open proposal. Undo and redo return to it too. */
  readonly proposalId?: string | undefined;
  readonly nodes: ReadonlySet<string>;
  readonly edges: ReadonlySet<string>;
}

/** One undo step. It stores the forward change, and undo applies the inverse. */
export interface UndoStep {
  readonly label: string;
  /** The change to the stored design. */
  readonly change: Change;
  /** The edit as it changed the open proposal's design. */
  readonly proposedEdit?: Change;
  /** Later edits with a matching key merge into this step. Null if the step accepts no more edits. */
  readonly mergeKey: MergeKey | null;
  /** The time of the step's latest edit, used only to detect the end of a gesture. */
  readonly atMs: number;
  readonly selectionBefore: Selection;
  /** The selection at the time that the step was undone. */
  readonly selectionAfter?: Selection;
  /** Set if the step was loaded from storage, so its result must be validated when it's applied. */
  readonly isFromStorage?: true;
}

/**
 * Identifies edits that merge into one undo step. Edits in a gesture, such as a drag, merge until the user pauses.
 * Edits in one field or operation merge with no time limit. A field edit also joins a gesture whose ID is the field's
 * name, so adding a note and typing its text is one step.
 */
export type MergeKey =
  | { readonly operationId: string }
  | { readonly fieldEdit: number; readonly field: string }
  | { readonly gesture: string; readonly label: string };

/** The undo and redo stacks, with the top of each stack last. */
export interface UndoStacks {
  readonly done: readonly UndoStep[];
  readonly undone: readonly UndoStep[];
}

interface UndoHistory {
  push(step: UndoStep): void;
  /** Returns the newest step if an edit with this key and time should merge into it, or null otherwise. */
  findMergeableStep(mergeKey: MergeKey | null, atMs: number): UndoStep | null;
  /** Replaces the newest step with a merged version. */
  replaceNewest(step: UndoStep): void;
  /** Removes the newest step. Use it if a field edit or gesture ends with no net change. */
  dropNewest(): void;
  undo(selection: Selection): UndoStep | null;
  redo(): UndoStep | null;
  clear(): void;
  steps(): UndoStacks;
}

const maxUndoSteps = 500;
const gesturePauseMs = 1000;

export function createUndoHistory(initial: UndoStacks = { done: [], undone: [] }): UndoHistory {
  const done = [...initial.done];
  const undone = [...initial.undone];
  return {
    push(step) {
      done.push(step);
      if (done.length > maxUndoSteps) done.shift();
      undone.length = 0;
    },
    findMergeableStep(mergeKey, atMs) {
      const newest = done.at(-1);
      if (newest === undefined || mergeKey === null || newest.mergeKey === null || undone.length > 0) return null;
      return canMerge(mergeKey, newest.mergeKey, Math.abs(atMs - newest.atMs)) ? newest : null;
    },
    replaceNewest(step) {
      done[done.length - 1] = step;
    },
    dropNewest() {
      done.pop();
    },
    undo(selection) {
      const step = done.pop();
      if (step === undefined) return null;
      // Clear the merge key, so that an edit after a redo starts a new step.
      undone.push({ ...step, mergeKey: null, selectionAfter: selection });
      return step;
    },
    redo() {
      const step = undone.pop();
      if (step === undefined) return null;
      done.push(step);
      return step;
    },
    clear() {
      done.length = 0;
      undone.length = 0;
    },
    steps: () => ({ done, undone }),
  };
}

export function historyState({
  done,
  undone,
}: UndoStacks): Pick<SessionState, "canUndo" | "canRedo" | "undoLabel" | "redoLabel"> {
  const undoLabel = done.at(-1)?.label ?? null;
  const redoLabel = undone.at(-1)?.label ?? null;
  return { canUndo: undoLabel !== null, canRedo: redoLabel !== null, undoLabel, redoLabel };
}

function canMerge(mergeKey: MergeKey, previousKey: MergeKey, pauseMs: number): boolean {
  if ("operationId" in mergeKey || "operationId" in previousKey)
    return (
      "operationId" in mergeKey && "operationId" in previousKey && mergeKey.operationId === previousKey.operationId
    );
  if ("fieldEdit" in mergeKey)
    return "fieldEdit" in previousKey
      ? mergeKey.fieldEdit === previousKey.fieldEdit
      : mergeKey.field === previousKey.gesture;
  if ("fieldEdit" in previousKey) return false;
  return mergeKey.gesture === previousKey.gesture && mergeKey.label === previousKey.label && pauseMs <= gesturePauseMs;
}
