import { useEffect } from "react";
import { isComposing } from "#src/editor/widgets/is-composing.ts";

const popups = 'dialog[open], [role="menu"], [data-radix-popper-content-wrapper] > [role="dialog"]';
const textFields = 'textarea, [contenteditable], input:not([type="radio"], [type="checkbox"])';

/** Calls `stop` on Escape, unless the key closes a popup or leaves a text field. */
export function useEscapeToStop(stop: () => void): void {
  useEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      if (event.key !== "Escape" || isComposing(event) || document.querySelector(popups) !== null) return;
      if (!(event.target instanceof Element && event.target.matches(textFields))) stop();
    }
    // Capture the key, because the canvas consumes it if anything is selected.
    window.addEventListener("keydown", onKeyDown, true);
    return () => window.removeEventListener("keydown", onKeyDown, true);
  }, [stop]);
}
