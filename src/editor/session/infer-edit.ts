import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { applyChange, type Change } from "#src/core/design/change.ts";
import { changeScopeOf } from "#src/core/design/change-scope.ts";
import type { Design } from "#src/core/design/document.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { renameProposals } from "#src/io/text-syntax/proposals/rename-proposals.ts";

export function inferEdit(
  before: Design,
  after: Design,
  edit: Change,
  stepStart: Design | null,
): Record<"origin" | "edited" | "inferred", Design> {
  // A half-typed name must leave no trace in the guesses, so each keystroke renames the design from before the first.
  const origin = stepStart !== null && isRename(edit, stepStart) ? stepStart : before;
  const edited = origin === before ? after : applyChange(origin, edit);
  const finished = affectsTraffic(edit) ? finishEdit(origin, edited) : edited;
  return { origin, edited, inferred: renameProposals(origin, finished) };
}

/** Whether a change only renames one item that a design has. A shape doesn't count, because its text can resize it. */
function isRename(change: Change, design: Design): boolean {
  const [isRenamed = false, ...others] = (["nodes", "edges", "journeys"] as const).flatMap((table) =>
    (change[table]?.records ?? []).map(
      ({ before, after }) => after && !("shape" in after) && before?.name !== after.name && design[table].has(after.id),
    ),
  );
  return isRenamed && others.length === 0;
}

function affectsTraffic({ nodes, edges, journeys, entities }: Change): boolean {
  return changeScopeOf(definedFields({ nodes, edges, journeys, entities })) !== "drawing";
}
