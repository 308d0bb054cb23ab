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
  const before = session.store.getState().design;
  if (!session.runOrNotify(`Apply scaling plan up to ${load}`, applyPlannedDesign, { base, planned: sized.design }))
    return;
  const isChanged = session.store.getState().design !== before;
  previewLoad(session, null);
  session.setLoad(sized.load);
  session.notify("info", isChanged ? `Applied the scaling plan up to ${load}.` : `The design already handles ${load}.`);
}
