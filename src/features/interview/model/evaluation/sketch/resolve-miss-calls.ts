import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { callsFrom } from "#src/core/design/queries.ts";
import { mapValues } from "#src/core/util/collections.ts";
import { isIn } from "../node-queries.ts";

/** A router only picks a target and never sees a miss, so its call "on miss" moves to the cache next to it. */
export function resolveMissCalls(design: Design): Design {
  const isCache = (id: string): boolean => isIn(design, id, "cache");
  const resolve = (edge: DesignEdge): DesignEdge => {
    const { condition, ...settings } = edge.settings ?? {};
    if (condition !== "miss" || settings["of"] !== undefined || isCache(edge.source)) return edge;
    const targets = callsFrom(design, edge.source).map(({ target }) => target);
    const cache = targets.find((id) => isCache(id) && id !== edge.target);
    const isRouter = isIn(design, edge.source, "router");
    return cache !== undefined && isRouter ? { ...edge, source: cache } : edge;
  };
  return { ...design, edges: mapValues(design.edges, resolve) };
}
