import type { Session } from "#src/editor/session/session.ts";
import { createPersistentToggle, type PersistentToggle } from "#src/editor/widgets/persistent-toggle.ts";
import { defineNullableSlice, defineSlice, uiStore } from "./ui-store.ts";

export const textPaneToggle: PersistentToggle = createPersistentToggle("plimsoll.text-pane", false, "open");

/** A request to focus the text pane and append this text, which can be empty. The pane clears it. */
export const textRequestSlice = defineNullableSlice<string>();

/** True while the text pane has focus, so that the selection comes from its cursor. */
export const isTextFocusedSlice = defineSlice<boolean>(() => false);

/** Opens the text pane without focusing it. This also works before a design opens. */
export function showTextPane(): void {
  if (!textPaneToggle.isOn()) textPaneToggle.toggle();
}

/** Opens and focuses the text pane, and adds `appendedText` at its end as one edit. */
export function openTextPane(session: Session, appendedText = ""): void {
  uiStore(session).set(textRequestSlice, appendedText);
  showTextPane();
}
