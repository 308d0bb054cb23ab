import { useCallback, useEffect, useState } from "react";
import { pendingComponent } from "#src/editor/shared/node-creation.ts";
import {
  changePaneLayout,
  minSideBySideWidth,
  sideBySideQuery,
  usePaneLayout,
} from "#src/editor/shared/pane-layout.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { useMedia } from "#src/editor/widgets/use-media.ts";

interface PaletteState {
  readonly isShown: boolean;
  /** True if the palette overlays the canvas and closes after the user picks a component. */
  readonly isOverlay: boolean;
  /** True if the palette shows only icons to save space. Labels appear on hover or focus. */
  readonly isRail: boolean;
  readonly show: (isShown: boolean) => void;
}

/**
 * Tracks whether the component palette is open. Wide windows remember the state. In narrow windows, the palette starts
 * closed.
 *
 * @param paneWidth The width of the side pane, in pixels.
 */
export function usePaletteState(paneWidth: number): PaletteState {
  const { isLeftFolded } = usePaneLayout();
  const { store } = useSessionCommands();
  const isOverlay = !useMedia(sideBySideQuery);
  const isRail = !useMedia(`(min-width: ${minSideBySideWidth + paneWidth}px)`) && !isOverlay;
  const [isOverlayOpen, setIsOverlayOpen] = useState(false);
  const show = useCallback(
    (isShown: boolean) => {
      if (isOverlay) setIsOverlayOpen(isShown);
      else changePaneLayout({ isLeftFolded: !isShown });
      if (isShown) requestAnimationFrame(focusSearch);
    },
    [isOverlay],
  );
  useEffect(() => {
    if (!isOverlay || !isOverlayOpen) return;
    const close = () => setIsOverlayOpen(false);
    document.addEventListener("dragend", close);
    const unsubscribe = store.subscribe(({ tool }, before) => {
      if (tool !== before.tool && pendingComponent(tool) !== null) close();
    });
    return () => {
      document.removeEventListener("dragend", close);
      unsubscribe();
    };
  }, [isOverlay, isOverlayOpen, store]);
  return { isShown: isOverlay ? isOverlayOpen : !isLeftFolded, isOverlay, isRail, show };
}

/** Focuses the palette's search field, except on touch screens, where the keyboard would cover the list. */
function focusSearch(): void {
  if (matchMedia("(pointer: coarse)").matches) return;
  document.querySelector<HTMLInputElement>('[data-region="palette"] input')?.select();
}
