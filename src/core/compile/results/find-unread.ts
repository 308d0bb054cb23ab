import type { Design } from "#src/core/design/document.ts";
import type { Unread } from "#src/core/results/verdict-report.ts";
import { idsOf, unique } from "#src/core/util/collections.ts";

/** Returns the input that the design lacks, or null if all of it was read. No check passes unless this is null. */
export function findUnread(design: Design): Unread | null {
  const nodes = [...design.nodes.values()];
  const sources = unique(nodes.flatMap(({ unreadSources = [] }) => unreadSources));
  const rates = idsOf(nodes.filter(({ unreadRate }) => unreadRate));
  return sources.length + rates.length === 0 ? null : { sources, rates };
}
