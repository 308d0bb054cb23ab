import { applyPlannedDesign } from "#src/core/design/commands/design-commands.ts";
import { formatMultiple } from "#src/core/util/format.ts";
import type { Session } from "#src/editor/session/session.ts";
import { previewLoad, scalingPreviewSlice } from "#src/editor/ui-store/scaling-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";

/** Applies the previewed design as one undo step, and moves the load slider to the load that it's sized for. */
export function applyPreview(session: Session): void {
  const preview = uiStore(session).get(scalingPreviewSlice);
  if (preview === null) return;
  const { base, sized } = preview;
  const load = formatMultiple(sized.load);
  const { design: before, load: loadBefore } = session.getState();
  if (!session.runOrNotify(`Apply scaling plan up to ${load}`, applyPlannedDesign, { base, planned: sized.design }))
    return;
  const isChanged = session.getDesign() !== before;
  previewLoad(session, null);
  session.setLoad(sized.load);
  if (isChanged) moveLoadOnUndo(session, loadBefore);
  session.notify("info", isChanged ? `Applied the scaling plan up to ${load}.` : `The design already handles ${load}.`);
}

/** Makes undo and redo of the newest step move the load slider too, unless the user has moved it since. */
function moveLoadOnUndo(session: Session, loadBefore: number): void {
  const { load: loadAfter, undoLabel: label } = session.getState();
  let isUndone = false;
  const stop = session.onChange((_, source, isUndo) => {
    const { load, undoLabel, redoLabel } = session.getState();
    // A new edit discards the undone step.
    if (isUndone && !isUndo && source === "user") stop();
    if (!isUndo || (isUndone ? undoLabel : redoLabel) !== label) return;
    isUndone = !isUndone;
    if (load === (isUndone ? loadAfter : loadBefore)) session.setLoad(isUndone ? loadBefore : loadAfter);
  });
}
