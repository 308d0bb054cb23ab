/** Stores the IDs of the designs in which the user closed the analysis pane, newest first. */
const key = "plimsoll.closed-panes";
const maxEntries = 500;

function readAll(): readonly unknown[] {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(key) ?? "[]");
    return Array.isArray(stored) ? stored : [];
  } catch {
    return [];
  }
}

export function isPaneClosedIn(designId: string): boolean {
  return readAll().includes(designId);
}

/** Sets whether the analysis pane stays closed in a design, instead of opening by itself. */
export function setPaneClosedIn(designId: string, isClosed: boolean): void {
  const others = readAll().filter((id) => id !== designId);
  try {
    localStorage.setItem(key, JSON.stringify((isClosed ? [designId, ...others] : others).slice(0, maxEntries)));
  } catch {
    // If storage is unavailable, the pane opens by itself the next time.
  }
}
