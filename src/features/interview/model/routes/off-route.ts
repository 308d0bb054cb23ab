import { catalog } from "#library/catalog.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import type { ResolvedEdge } from "#src/analysis/compile/resolve/resolved-design.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { edgeUsesOf, reachedBy } from "#src/analysis/metrics/edge-uses.ts";
import { routableEdges } from "#src/analysis/paths/pass-through-path.ts";
import { routingDesignOf } from "#src/analysis/paths/routing-design.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { edgesFrom, edgesTo, journeySources } from "#src/core/design/queries.ts";
import { mapListedCalls, type RouteCall } from "#src/core/design/route.ts";
import { withoutShapes } from "#src/core/design/style/shapes.ts";
import { idsOf } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";

/** Returns undefined for replication and fallbacks, which routes don't list. */
export function findRoutable(design: Design, edgeId: string): ResolvedEdge | undefined {
  return routableEdges(design, design.edges.get(edgeId)?.source ?? "").find(({ edge }) => edge.id === edgeId);
}

/** Returns the journeys that would use a connection if no route listed its caller, each with that caller's calls. */
export function guessUsesOf(design: Design, { id, source }: DesignEdge): ReadonlyMap<string, readonly RouteCall[]> {
  const guessed = inferTraffic(mapListedCalls(design, ({ caller, calls }) => (caller === source ? null : calls)));
  const uses = [...design.journeys.keys()]
    .filter((journeyId) => reachedBy(design, journeyId).has(source))
    .map((journeyId) => [journeyId, journeyCallsOf(guessed, catalog, journeyId, source)] as const);
  return new Map(uses.filter(([, calls]) => calls.some(({ edge }) => edge === id)));
}

/** Returns the sets of journeys that an unused connection could join, likeliest first. Empty if a journey uses it. */
function joinChoicesOf(design: Design, edge: DesignEdge): readonly (readonly string[])[] {
  const uses = findRoutable(design, edge.id) === undefined ? [] : edgeUsesOf(design, edge);
  if (edge.settings?.["weight"] === 0 || uses.length === 0 || uses.some(({ calls }) => calls.length > 0)) return [];
  const likely = [...guessUsesOf(design, edge).keys()];
  const others = uses.map(({ journey }) => [journey.id]).filter((ids) => String(ids) !== String(likely));
  return likely.length === 0 ? others : [likely, ...others];
}

interface OffRoute {
  /** The components that no request reaches. Clients, replicas, and jobs that start on their own don't count. */
  readonly nodeIds: readonly string[];
  readonly connections: readonly { readonly edge: DesignEdge; readonly choices: readonly (readonly string[])[] }[];
}

const offRoute = new WeakMap<Design, OffRoute>();

export function findOffRoute(drawn: Design): OffRoute {
  const design = withoutShapes(drawn);
  return offRoute.getOrInsertComputed(routingDesignOf(design), () => {
    const connections = [...design.edges.values()]
      .map((edge) => ({ edge, choices: joinChoicesOf(design, edge) }))
      .filter(({ choices }) => choices.length > 0);
    const starts = [...design.nodes.values()].filter(({ id, kind }) => {
      const { role, isContainer } = catalog.get(kind) ?? {};
      const isJob = role === "server" && edgesTo(design, id).length === 0 && edgesFrom(design, id).length > 0;
      return role === "source" || isContainer || isJob;
    });
    const reached = reachableFrom([...idsOf(starts), ...journeySources(design)], (id) =>
      edgesFrom(design, id).flatMap((edge) => (connections.some((unused) => unused.edge === edge) ? [] : edge.target)),
    );
    return { nodeIds: [...design.nodes.keys()].filter((id) => !reached.has(id)), connections };
  });
}
