import type { MetricsVisibility } from "#src/editor/session/metrics-visibility.ts";

// Whether a design's metrics are shown is a local user preference, so it's stored outside the design.

const key = "plimsoll.figures";
/** The number of designs whose preference is stored. The oldest entries are dropped. */
const maxEntries = 500;

function readAll(): readonly (readonly [id: string, choice: MetricsVisibility])[] {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(key) ?? "[]");
    return Array.isArray(stored) ? stored.filter(isEntry) : [];
  } catch {
    return [];
  }
}

function isEntry(entry: unknown): entry is readonly [string, MetricsVisibility] {
  return Array.isArray(entry) && typeof entry[0] === "string" && (entry[1] === "shown" || entry[1] === "hidden");
}

export function loadMetricsVisibility(designId: string): MetricsVisibility {
  return readAll().find(([id]) => id === designId)?.[1] ?? "auto";
}

export function saveMetricsVisibility(designId: string, choice: MetricsVisibility): void {
  const others = readAll().filter(([id]) => id !== designId);
  const entries = choice === "auto" ? others : [[designId, choice] as const, ...others];
  try {
    localStorage.setItem(key, JSON.stringify(entries.slice(0, maxEntries)));
  } catch {
    // If localStorage is unavailable, the choice lasts only until the page closes.
  }
}
