import { defaultDesignName } from "#src/core/design/empty-design.ts";
import type { DesignSummary } from "#src/editor/session/ports.ts";
import { readStoredText, writeStoredText } from "#src/editor/widgets/stored-text.ts";

export type DesignOrder = "changed" | "name";

const key = "plimsoll.design-order";

export function readSortOrder(): DesignOrder {
  return readStoredText(key) === "name" ? "name" : "changed";
}

export function persistSortOrder(order: DesignOrder): void {
  writeStoredText(key, order);
}

/** Sorts by last modified (newest first) or by name in natural order, so "Shop 2" precedes "Shop 10". */
export function sortedDesigns(designs: readonly DesignSummary[], order: DesignOrder): readonly DesignSummary[] {
  const byName = new Intl.Collator(undefined, { numeric: true, sensitivity: "base" });
  return designs.toSorted((a, b) => {
    const byTime = b.savedAtMs - a.savedAtMs;
    return order === "name" ? byName.compare(a.name, b.name) || byTime : byTime;
  });
}

const recentCount = 4;

/**
 * Omits blank canvases that were never edited, unless there's nothing else to list. They stay in the full list, because
 * one can have edits that failed to save.
 */
export function recentDesigns(newestFirst: readonly DesignSummary[]): readonly DesignSummary[] {
  const used = newestFirst.filter(
    ({ name, revision, nodeCount }) => name !== defaultDesignName || revision > 1 || nodeCount > 0,
  );
  return used.length > 0 ? used.slice(0, recentCount) : newestFirst.slice(0, 1);
}
