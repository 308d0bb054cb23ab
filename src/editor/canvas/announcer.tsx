import { useEffect, useState } from "react";
import { isTextFocusedSlice } from "#src/editor/ui-store/text-pane-state.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import { useCanvasTools } from "./canvas-context.ts";

/** Announces edits, undo, and redo to screen readers. The shell announces rejected edits as notices. */
export function Announcer() {
  const { session } = useCanvasTools();
  const [{ words: message, count }, setAnnouncement] = useState({ words: "", count: 0 });
  useEffect(() => {
    const announce = (text: string) => setAnnouncement((before) => ({ words: text, count: before.count + 1 }));
    return session.store.subscribe((state, before) => {
      if (state.design === before.design) return;
      // Announcing each pause in typing would talk over the typed characters.
      if (uiStore(session).get(isTextFocusedSlice) && !state.canRedo && !before.canRedo) return;
      if (state.redoLabel !== null && state.redoLabel === before.undoLabel) announce(`Undone: ${state.redoLabel}`);
      else if (state.undoLabel !== null && state.undoLabel === before.redoLabel) announce(`Redone: ${state.undoLabel}`);
      else if (state.undoLabel !== null) announce(state.undoLabel);
    });
  }, [session]);
  return (
    <VisuallyHidden>
      <span role="status" aria-live="polite">
        {message}
        {/* Toggle a trailing space so that screen readers repeat an identical message, as for consecutive moves. */}
        {count % 2 === 0 ? "" : "\u00a0"}
      </span>
    </VisuallyHidden>
  );
}
