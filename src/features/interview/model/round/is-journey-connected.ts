import { catalog } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { kindOfNode } from "#src/core/design/queries.ts";

/**
 * Returns true if edges lead from the journey's source to a node that's neither a client nor a router. Doesn't check
 * metrics.
 */
export function isJourneyConnected(design: Design, journey: string): boolean {
  const reached = new Set([design.journeys.get(journey)?.source]);
  const edges = [...design.edges.values()].filter(({ drawnOnly, settings }) => {
    const only = settings?.["journeys"];
    return drawnOnly !== true && (!Array.isArray(only) || only.includes(journey));
  });
  for (const id of reached) {
    const role = kindOfNode(design, catalog, id ?? "")?.role;
    if (role !== undefined && role !== "source" && role !== "router") return true;
    for (const { source, target } of edges) if (source === id) reached.add(target);
  }
  return false;
}
