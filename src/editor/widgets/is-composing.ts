import type { KeyboardEvent as ReactKeyboardEvent } from "react";

/**
 * True if a key event is part of input method (IME) composition, so it must not commit a field or run a command. Safari
 * ends the composition before it sends the confirming Enter, so that event is detected by key code 229.
 */
export function isComposing(event: KeyboardEvent | ReactKeyboardEvent): boolean {
  const key = "nativeEvent" in event ? event.nativeEvent : event;
  return key.isComposing || key.keyCode === 229;
}
