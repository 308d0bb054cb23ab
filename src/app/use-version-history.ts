import { useEffect, useState } from "react";
import { metricsHiddenMessage } from "#src/editor/session/metrics-visibility.ts";
import type { SaveState, SessionState } from "#src/editor/session/session.ts";
import type { OpenEditor } from "#src/editor/ui-store/use-session.ts";
import type { VersionHistorySession } from "./open-version-history.tsx";

/**
 * Registers the version history action and returns the history session while it's open. The code loads on first use.
 */
export function useVersionHistory(
  { session, actions }: OpenEditor,
  isInitiallyOpen: boolean,
): VersionHistorySession | null {
  const [open, setOpen] = useState<VersionHistorySession | null>(null);
  useEffect(() => {
    async function show(): Promise<void> {
      const { openVersionHistory } = await import("./open-version-history.tsx");
      const focused = captureFocus();
      // Some fields apply their text only when they lose the focus.
      focused.element.blur();
      const onClose = () => {
        setOpen(null);
        // Wait one animation frame, until the editor's buttons are back in the DOM.
        requestAnimationFrame(() => restoreFocus(focused));
      };
      setOpen(openVersionHistory(session, onClose));
    }
    if (isInitiallyOpen && findDisabledReason(session.getState()) === null) void show();
    return actions.register([
      {
        id: "versions",
        name: "Version history",
        group: "design",
        shortcuts: ["Shift+H"],
        isLowPriority: true,
        keywords: ["history", "name this version", "restore", "bring back", "compare", "snapshot", "changes"],
        disabledReason: findDisabledReason,
        run: () => void show(),
      },
    ]);
  }, [session, actions, isInitiallyOpen]);
  useEffect(() => () => open?.close(), [open]);
  useEffect(
    () =>
      session.store.subscribe(({ saveState }) => {
        if (isTrashed(saveState)) setOpen(null);
      }),
    [session],
  );
  return open;
}

const isTrashed = (saveState: SaveState): boolean => saveState.state === "read-only" && saveState.isTrashed === true;

function findDisabledReason({ redaction, saveState }: SessionState): string | null {
  // Comparisons would reveal the hidden metrics.
  if (redaction !== null) return metricsHiddenMessage;
  // Emptying the trash would delete a name that the user gives a version.
  return isTrashed(saveState) ? "This design is in the trash. Restore it first." : null;
}

/** Restores focus for keyboard users. If the original element was unmounted, focuses the version history button. */
function restoreFocus({ element, isByKeyboard }: ReturnType<typeof captureFocus>): void {
  if (!isByKeyboard) return;
  const target = element.isConnected ? element : document.querySelector<HTMLElement>("[data-opens-versions]");
  target?.focus({ preventScroll: true });
}

function captureFocus() {
  const element = document.activeElement instanceof HTMLElement ? document.activeElement : document.body;
  return { element, isByKeyboard: element !== document.body && element.matches(":focus-visible") };
}
