import { useLayoutEffect } from "react";
import type { RegisteredAction } from "#src/editor/session/actions.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { isSequenceOpenSlice } from "#src/editor/shared/journeys/sequence-view-state.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useActionStore, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { isDialogOpen } from "#src/editor/widgets/dom-events.ts";
import { listen } from "#src/editor/widgets/listen.ts";
import { isComposing, type Keystroke, matchShortcut, typesCharacter } from "#src/editor/widgets/shortcuts.ts";
import { needsDiagram } from "./diagram-actions.ts";

/** These shortcuts also work while a text field has focus. */
const globalShortcuts: ReadonlySet<string> = new Set([
  "Ctrl+K",
  "Ctrl+/",
  "Ctrl+S",
  "Ctrl+Shift+S",
  "Ctrl+O",
  "Ctrl+E",
  "F6",
  "Shift+F6",
]);

/** Runs the action bound to a key press, unless the user is typing, an IME is composing, or a dialog is open. */
export function useShortcuts(): void {
  // Read actions on demand, so that the listener is attached only once. After a reload, WebKit can render the old page
  // again when `window` is already the new page's, and a listener attached then would take the new page's shortcuts.
  const actionStore = useActionStore();
  const session = useSessionCommands();
  // Attach the listener before the first paint so that shortcuts work as soon as the editor is visible.
  useLayoutEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      if (event.defaultPrevented || isComposing(event)) return;
      const found = findAction(actionStore.getState().actions, event, session.getState());
      if (found === null || isDialogOpen()) return;
      const { action, shortcut } = found;
      if (isTextInput(event.composedPath()[0]) && !globalShortcuts.has(shortcut)) return;
      if (handlesOwnKeys(event.target) && typesCharacter(shortcut) && shortcut !== "?") return;
      const isHidden = uiStore(session).get(isSequenceOpenSlice) && needsDiagram(action);
      // The browser's own zoom works on a sequence.
      if (isHidden && action.id.startsWith("zoom-")) return;
      event.preventDefault();
      const reason = isHidden
        ? `To use “${action.name}”, switch to Diagram.`
        : action.disabledReason(session.getState());
      if (reason === null) action.run();
      else if (!event.repeat && shortcut !== "Escape") session.notify("info", reason);
    }
    return listen(window, "keydown", onKeyDown);
  }, [actionStore, session]);
}

/** Finds the action for a key press. If several actions share the shortcut, prefers an enabled one. */
function findAction(
  actions: readonly RegisteredAction[],
  press: Keystroke,
  state: SessionState,
): { readonly action: RegisteredAction; readonly shortcut: string } | null {
  const shortcut = matchShortcut(
    press,
    actions.flatMap(({ shortcuts }) => shortcuts),
  );
  const matching = actions.filter(({ shortcuts }) => shortcut !== null && shortcuts.includes(shortcut));
  const enabled = matching.filter(({ disabledReason }) => disabledReason(state) === null);
  const action = enabled.find(({ isLowPriority }) => isLowPriority !== true) ?? enabled[0] ?? matching[0];
  return shortcut === null || action === undefined ? null : { action, shortcut };
}

function isTextInput(target: EventTarget | undefined): boolean {
  if (!(target instanceof HTMLElement)) return false;
  if (target.isContentEditable || target instanceof HTMLTextAreaElement || target instanceof HTMLSelectElement)
    return true;
  return target instanceof HTMLInputElement && !["button", "checkbox", "radio", "range"].includes(target.type);
}

/** Returns true inside menus and sliders, which handle characters themselves, except for "?". */
function handlesOwnKeys(target: EventTarget | null): boolean {
  return target instanceof HTMLElement && target.closest('[role="menu"], [role="slider"]') !== null;
}
