import type { MetricsVisibility } from "#src/editor/session/metrics-visibility.ts";
import { jsonItem } from "./json-item.ts";

// Whether a design's metrics are shown is a local user preference, so it's stored outside the design.

const item = jsonItem(() => localStorage, "plimsoll.figures");
/** The number of designs whose preference is stored. The oldest entries are dropped. */
const maxEntries = 500;

function readAll(): readonly (readonly [id: string, choice: MetricsVisibility])[] {
  const stored = item.read();
  return Array.isArray(stored) ? stored.filter(isEntry) : [];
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
  // If localStorage is unavailable, the choice lasts only until the page closes.
  item.write(entries.slice(0, maxEntries));
}
