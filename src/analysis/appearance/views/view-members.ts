import { catalog } from "#library/catalog.ts";
import { traceRouting } from "#src/analysis/compile/trace-routing.ts";
import { reachedBy } from "#src/analysis/metrics/edge-uses.ts";
import { journeySteps } from "#src/analysis/metrics/steps/journey-steps.ts";
import { routingDesignOf } from "#src/analysis/paths/routing-design.ts";
import type { Design } from "#src/core/design/document.ts";
import { collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import { withViewFields } from "#src/core/design/prune-views.ts";
import { ancestorsOf } from "#src/core/design/queries.ts";
import type { View } from "#src/core/design/views/view.ts";
import { appendTo, excluding, findById, idsOf, unique } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { valueOrNull } from "#src/core/util/result.ts";

/** Decides which nodes a view shows: its members, and the groups around them. */
export function shownNodeIds(design: Design, view: View): ReadonlySet<string> {
  const { members = [], group = "", excluded = [] } = view;
  const ids = [...withContents(design, members), ...withNeighbors(design, [group]), ...onRoute(design, view)];
  return new Set(excluding(ids, excluded).flatMap((id) => (design.nodes.has(id) ? lineageOf(design, id) : [])));
}

const lineageOf = (design: Design, id: string): readonly string[] => [id, ...ancestorsOf(design, id)];

function withContents(design: Design, ids: readonly string[]): readonly string[] {
  return [...design.nodes.keys()].filter((id) => lineageOf(design, id).some((other) => ids.includes(other)));
}

/** Returns the nodes, the contents of the groups among them, and everything that's connected to those. */
export function withNeighbors(design: Design, ids: readonly string[]): readonly string[] {
  const inside = withContents(design, ids);
  const ends = Array.from(design.edges.values(), ({ source, target }) => [source, target]);
  return unique([...inside, ...ends.filter((pair) => pair.some((id) => inside.includes(id))).flat()]);
}

function onRoute(design: Design, { journey, nodes = [] }: View): Iterable<string> {
  if (journey === undefined) return [];
  // The earlier version can have an error that an edit has since fixed.
  const routing =
    valueOrNull(traceRouting(routingDesignOf(design), catalog)) ?? valueOrNull(traceRouting(design, catalog));
  const flow = findById(routing?.journeys ?? [], journey)?.flow;
  return flow ? journeySteps(flow).nodeIds : [...reachedBy(design, journey), ...idsOf(nodes)];
}

export function withMembers(view: View, ids: readonly string[]): View {
  const { members = [], excluded = [] } = view;
  return withViewFields(view, { members: unique([...members, ...ids]), excluded: excluding(excluded, ids) });
}

/** Removes nodes from a view, with the contents of the groups among them. */
export function withoutMembers(design: Design, view: View, ids: readonly string[]): View {
  const { members = [], excluded = [] } = view;
  const removed = withContents(design, ids);
  const next = { ...view, members: excluding(members, removed) };
  const remaining = shownNodeIds(design, next);
  return withViewFields(next, { excluded: unique([...excluded, ...removed.filter((id) => remaining.has(id))]) });
}

/** Maps each card to the far end of each of its connections that lead outside the view. */
export const outsideEndsOf = memoize((diagram: Design): ReadonlyMap<string, readonly string[]> => {
  const ends = new Map<string, string[]>();
  const { shownAs } = collapsedViewOf(diagram);
  const isHidden = (id: string): boolean | undefined => diagram.shown?.hidden.has(id);
  for (const { source, target } of diagram.edges.values()) {
    const [near, far] = isHidden(source) ? [target, source] : [source, target];
    if (isHidden(far) && !isHidden(near)) appendTo(ends, shownAs.get(near) ?? near, far);
  }
  return ends;
});
