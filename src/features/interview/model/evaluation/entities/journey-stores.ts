import { carriesWrites, followWrites, holdsData, isJob } from "#src/analysis/inference/entities/follow-writes.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { isExplicitlyDisplayOnly, isGuessed } from "#src/core/design/guesses.ts";
import { edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import { listedCalls } from "#src/core/design/route.ts";
import { excluding } from "#src/core/util/collections.ts";
import { isIn } from "../node-queries.ts";
import type { JourneyPath } from "../sketch-reading.ts";

/** Returns the IDs of the components that requests wait for. */
export function awaitedBy(paths: readonly JourneyPath[]): ReadonlySet<string> {
  return new Set(paths.flatMap(({ nodes }) => nodes));
}

/**
 * Returns the components that a journey uses. A display-only connection counts, and so does a service's call that only
 * a guess leaves out.
 */
export function usedBy(
  design: Design,
  { journey, nodes, laterNodes }: JourneyPath,
  isWriter = false,
): ReadonlySet<string> {
  const isOpen = (edge: DesignEdge): boolean =>
    isExplicitlyDisplayOnly(edge) ||
    (isIn(design, edge.source, "server") &&
      edge.drawnOnly !== true &&
      (isWriter ? holdsData(design, edge.target) : !isIn(design, edge.target, "broker")) &&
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
 * Returns the components that get a journey's writes, during the request or after it.
 * @param ignored Stores whose records don't count, so neither do the jobs that poll only them.
 */
export function writtenBy(
  design: Design,
  path: JourneyPath,
  awaited: ReadonlySet<string>,
  ignored: readonly string[] = [],
): ReadonlySet<string> {
  const laterNodes = path.laterNodes.filter((id) => ignored.length === 0 || !isJob(design, id, awaited));
  const used = usedBy(design, { ...path, laterNodes }, true);
  const isSent = (id: string): boolean =>
    holdsData(design, id)
      ? edgesTo(design, id).some((edge) => used.has(edge.source) && carriesWrites(design, edge))
      : laterNodes.includes(id);
  return followWrites(design, excluding([...used], ignored).filter(isSent), awaited);
}
