import { useLayoutEffect } from "react";
import { hasTraffic } from "#src/core/compile/has-traffic.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { isPaneClosedIn, setPaneClosedIn } from "#src/editor/shared/closed-panes.ts";
import { changePaneLayout, loadLayout, onPaneToggle, sideBySideQuery } from "#src/editor/shared/pane-layout.ts";
import { refitDiagram } from "#src/editor/shared/refit-diagram.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";

/**
 * Opens the analysis pane if the design has traffic or gets its first rate, unless the user closed the pane in this
 * design. Whenever the pane opens or closes, the diagram is fitted to the remaining area.
 */
export function useAutoOpenPane(isEnabled: boolean): void {
  const session = useSessionCommands();
  // Run before the canvas first fits the diagram, so that it measures its final width.
  useLayoutEffect(() => {
    if (!isEnabled) return;
    const { store } = session;
    const initial = store.getState();
    const isOpen = canOpen(initial) && (shouldShowMetrics(initial) || !loadLayout().isRightFolded);
    changePaneLayout({ isRightFolded: !isOpen });
    const stopWatchingPane = onPaneToggle((isNowOpen) => {
      // A pane that overlays the canvas leaves no area to fit, and closing it is only the way back to the diagram.
      if (!matchMedia(sideBySideQuery).matches) return;
      refitDiagram(session);
      if (isStoredHere(store.getState())) setPaneClosedIn(store.getState().designId, !isNowOpen);
    });
    const stopWatchingTraffic = store.subscribe((now, before) => {
      const isFirstRate = now.design !== before.design && !hasTraffic(before.design) && shouldShowMetrics(now);
      if (isFirstRate && canOpen(now)) changePaneLayout({ isRightFolded: false });
    });
    return () => {
      stopWatchingPane();
      stopWatchingTraffic();
    };
  }, [session, isEnabled]);
}

function canOpen({ designId }: SessionState): boolean {
  return matchMedia(sideBySideQuery).matches && !isPaneClosedIn(designId);
}

/** Share links and rooms have placeholder design IDs, so a choice stored for one would apply to all of them. */
function isStoredHere({ saveState }: SessionState): boolean {
  return saveState.state !== "lent" && !(saveState.state === "read-only" && saveState.isFollowing === true);
}
