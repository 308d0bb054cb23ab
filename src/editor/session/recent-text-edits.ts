import type { Change } from "#src/core/design/change.ts";
import { isValidChange } from "#src/core/design/change-schema.ts";
import { changeScopeOf } from "#src/core/design/change-scope.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import type { UndoStep } from "./undo-history.ts";

/** Each one is copied to the text worker with every edit. */
const maxEdits = 20;

const editOf = (step: UndoStep): Change => step.proposedEdit ?? step.change;

const isUsable = memoize((step: UndoStep): boolean => !step.isFromStorage || isValidChange(editOf(step)));

/** Lists the latest text edits first. An edit of the model elsewhere ends the list, because it outdates their guesses. */
export function recentTextEdits(steps: readonly UndoStep[], proposalId: string | null): readonly Change[] {
  const edits: Change[] = [];
  for (const step of steps.toReversed()) {
    if (edits.length === maxEdits || !isUsable(step)) break;
    if ((step.selectionBefore.proposalId ?? null) !== proposalId) break;
    const { text, nodes, edges, journeys } = editOf(step);
    const modelChange = definedFields({ nodes, edges, journeys });
    if (text !== undefined) edits.push(modelChange);
    else if (changeScopeOf(modelChange) === "metrics") break;
  }
  return edits;
}
