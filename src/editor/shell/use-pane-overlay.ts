import { useEffect } from "react";
import { changePaneLayout, sideBySideQuery } from "#src/editor/shared/pane-layout.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { useMedia } from "#src/editor/widgets/use-media.ts";

/**
 * Returns true if the window is so narrow that the side pane overlays the canvas. Escape then closes the pane before
 * doing anything else, and so does starting a simulation, whose player the pane would cover.
 */
export function usePaneOverlay(isShown: boolean): boolean {
  const isOverlay = !useMedia(sideBySideQuery);
  const session = useSessionCommands();
  useEffect(() => {
    if (!isOverlay) return;
    return uiStore(session).subscribe(playbackSlice, ({ run }, before) => {
      if (run !== null && run !== before.run) changePaneLayout({ isRightFolded: true });
    });
  }, [isOverlay, session]);
  useEffect(() => {
    if (!isOverlay || !isShown) return;
    const onKeyDown = (event: KeyboardEvent) => {
      const isPopupOpen =
        document.querySelector("dialog[open], [role=menu], [data-radix-popper-content-wrapper]") !== null;
      if (event.key !== "Escape" || event.defaultPrevented || isPopupOpen) return;
      event.preventDefault();
      event.stopPropagation();
      changePaneLayout({ isRightFolded: true });
    };
    // Use the capture phase to run before the canvas, where Escape clears the selection.
    document.addEventListener("keydown", onKeyDown, { capture: true });
    return () => document.removeEventListener("keydown", onKeyDown, { capture: true });
  }, [isOverlay, isShown]);
  return isOverlay;
}
