import type { Catalog } from "#src/core/component-api/kind.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { drawingOf, upstreamOf } from "./drawing.ts";
import { modeledDesign } from "./modeled-design.ts";

/**
 * Maps the ID of each drawn replica to the data store that it replicates, directly or through other replicas. If it
 * replicates several, the first connection counts.
 */
export const primariesOfReplicas = memoize((design: Design, catalog: Catalog): ReadonlyMap<string, DesignNode> => {
  const primaries = new Map<string, DesignNode>();
  for (const box of drawingOf(modeledDesign(design, catalog), catalog).boxes.values()) {
    if (upstreamOf(box) === undefined) continue;
    // A set ends the walk if replication forms a cycle.
    const chain = new Set([box]);
    for (const link of chain) chain.add(upstreamOf(link) ?? link);
    primaries.set(box.node.id, ([...chain].at(-1) ?? box).node);
  }
  return primaries;
});
