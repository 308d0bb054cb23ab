import type { FocusView } from "#src/core/appearance/focus-view.ts";
import type { Session } from "#src/editor/session/session.ts";
import { defineNullableSlice, type Slice, uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";

export interface ActiveFocus extends FocusView {
  readonly isJourney: boolean;
  /** Changes whenever the shown items are laid out again. */
  readonly layoutKey: string;
}

/** The part of the design that this user's canvas shows, in a temporary layout. Null if it shows everything. */
export const focusSlice: Slice<ActiveFocus | null> = defineNullableSlice<ActiveFocus>();

export const fixedLayoutMessage = "Focus uses a temporary layout. Exit focus to add or move items.";

export function hasFocusView(session: Session): boolean {
  return uiStore(session).get(focusSlice) !== null;
}

export function useHasFocusView(): boolean {
  return useUi(focusSlice, (focus) => focus !== null);
}

export function exitFocus(session: Session): void {
  uiStore(session).set(focusSlice, null);
}
