/** Keeps both the browser and outer listeners from acting on an event. */
export function consumeEvent(event: Pick<Event, "preventDefault" | "stopPropagation">): void {
  event.preventDefault();
  event.stopPropagation();
}

/** Shift doesn't count, because it also types characters. */
export function hasShortcutModifier(event: Pick<KeyboardEvent, "ctrlKey" | "metaKey" | "altKey">): boolean {
  return event.ctrlKey || event.metaKey || event.altKey;
}

/** Returns true if the target or one of its ancestors matches the selector. */
export function isWithin(target: EventTarget | null, selector: string): boolean {
  return target instanceof Element && target.closest(selector) !== null;
}

export function isFormField(target: EventTarget | null): boolean {
  return target instanceof HTMLElement && (target.isContentEditable || target.matches("input, textarea, select"));
}

export function isDialogOpen(): boolean {
  return document.querySelector("dialog[open]") !== null;
}

/** Keeps focus where it is, as the handler of an event whose default action moves it. */
export function keepFocus(event: Pick<Event, "preventDefault">): void {
  event.preventDefault();
}
