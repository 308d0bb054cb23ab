/** Moves the focus to the heading of the element's pane section. Call it if the focused element is about to disappear. */
export function focusSectionHeading(element: Element | null): void {
  element?.closest("section")?.querySelector("h3")?.focus({ preventScroll: true });
}
