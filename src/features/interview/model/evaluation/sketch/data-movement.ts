import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { isExplicitlyDisplayOnly, isGuessed } from "#src/core/design/guesses.ts";
import { edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import { listedCalls } from "#src/core/design/route.ts";
import { isIn } from "../node-queries.ts";
import { fillsAny } from "../roles/shared-roles.ts";
import type { JourneyPath } from "../sketch-reading.ts";

export function holdsData(design: Design, id: string): boolean {
  const node = design.nodes.get(id);
  return (
    isIn(design, id, "store", "replica", "cache", "broker") ||
    (node !== undefined && (node.kind === "monitoring" || fillsAny(design, node, ["coordinator"])))
  );
}

/** Returns true if replication, a change stream, or messages lead to the component. */
export const isFed = (design: Design, id: string): boolean =>
  edgesTo(design, id).some(({ source }) => isIn(design, source, "store", "replica", "broker"));

/** A job runs on its own or on a schedule, so no request leads to it. */
export function isJob(design: Design, id: string, routes: readonly JourneyPath[]): boolean {
  const isIdle = (node: string): boolean =>
    isIn(design, node, "server") && !routes.some(({ nodes }) => nodes.includes(node));
  return isIdle(id) && edgesTo(design, id).every(({ source, drawnOnly }) => drawnOnly === true || isIdle(source));
}

/**
 * Returns the components that a journey uses. A display-only connection counts, and so does a service's call that only
 * a guess leaves out.
 */
export function usedBy(
  design: Design,
  { journey, nodes, laterNodes }: JourneyPath,
  isProducer = false,
): ReadonlySet<string> {
  const isOpen = (edge: DesignEdge): boolean =>
    isExplicitlyDisplayOnly(edge) ||
    (isIn(design, edge.source, "server") &&
      edge.drawnOnly !== true &&
      (isProducer ? holdsData(design, edge.target) : !isIn(design, edge.target, "broker")) &&
      listedCalls(design.journeys.get(journey) ?? {}, edge.source) == null &&
      (isGuessed(edge, "calls") || isGuessed(edge, "condition")));
  const routed = [...nodes, ...laterNodes];
  const used = new Set(routed);
  for (const id of used)
    for (const edge of edgesFrom(design, id))
      if (!isIn(design, edge.target, "source") && (isOpen(edge) || !(routed.includes(id) || holdsData(design, id))))
        used.add(edge.target);
  return used;
}

/**
 * Returns every component that gets the data in `origins` without a request asking for it: by replication, a change
 * stream, a message, a job that polls, or a cache that loads it.
 */
export function spreadFrom(
  design: Design,
  origins: Iterable<string>,
  routes: readonly JourneyPath[],
  skips?: (edge: DesignEdge) => boolean,
): ReadonlySet<string> {
  const replicas = [...design.nodes.keys()].filter((id) => isIn(design, id, "replica"));
  // If the diagram shows no replication at all, "replica" is taken at its word.
  const impliedReplicas = replicas.some((id) => isFed(design, id)) ? [] : replicas;
  const reached = new Set(origins);
  for (const id of reached) {
    // A router forwards requests, and doesn't pass on what's pushed to it.
    if (
      isIn(design, id, "source") ||
      (isIn(design, id, "router", "cache") && routes.some(({ nodes }) => nodes.includes(id)) && !holdsData(design, id))
    )
      continue;
    for (const edge of edgesFrom(design, id)) if (!skips?.(edge)) reached.add(edge.target);
    if (!holdsData(design, id)) continue;
    if (isIn(design, id, "store")) for (const replica of impliedReplicas) reached.add(replica);
    for (const { source } of edgesTo(design, id))
      if (isJob(design, source, routes) || isIn(design, source, "cache", "replica")) reached.add(source);
  }
  return reached;
}

/** Returns true if data gets from `origins` to the component. If it's one of them, its own data must return to it. */
export function getsDataFrom(
  design: Design,
  id: string,
  origins: readonly string[],
  routes: readonly JourneyPath[],
): boolean {
  if (!origins.includes(id)) return spreadFrom(design, origins, routes).has(id);
  const reached = spreadFrom(design, [id], routes);
  return edgesTo(design, id).some(({ source }) => reached.has(source) && !isIn(design, source, "source"));
}
