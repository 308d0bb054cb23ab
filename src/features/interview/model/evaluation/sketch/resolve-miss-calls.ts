import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { callsFrom } from "#src/core/design/queries.ts";
import { categoryOf } from "../roles/shared-roles.ts";

/** A router only picks a target and never sees a miss, so its call "on miss" moves to the cache next to it. */
export function resolveMissCalls(design: Design): Design {
  const isCache = (id: string): boolean => categoryOf(design.nodes.get(id)) === "cache";
  const resolve = (edge: DesignEdge): DesignEdge => {
    const { condition, ...settings } = edge.settings ?? {};
    if (condition !== "miss" || settings["of"] !== undefined || isCache(edge.source)) return edge;
    const targets = callsFrom(design, edge.source).map(({ target }) => target);
    const cache = targets.find((id) => isCache(id) && id !== edge.target);
    const isRouter = categoryOf(design.nodes.get(edge.source)) === "router";
    return cache !== undefined && isRouter ? { ...edge, source: cache } : edge;
  };
  return { ...design, edges: new Map([...design.edges].map(([id, edge]) => [id, resolve(edge)])) };
}
