import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import { traceRouting } from "#src/core/compile/trace-routing.ts";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { journeyName, nodeNames } from "#src/core/design/names.ts";
import { ancestorsOf } from "#src/core/design/queries.ts";
import { journeySteps } from "#src/core/metrics/diagrams/journey-steps.ts";
import type { RoutingReport } from "#src/core/results/journey-flow-report.ts";
import { indexById } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { valueOrNull } from "#src/core/util/result.ts";

/** Components with their neighbors, or everything that one journey reaches. A group stands for its members. */
export type Focus = { readonly nodeIds: readonly string[] } | { readonly journeyId: string };

export interface FocusView {
  /** Only for drawing. Metrics and labels come from the whole design. */
  readonly design: Design;
  /** Such as "Order service". */
  readonly subject: string;
  /** Such as "7 of 29 components". */
  readonly extent: string;
}

interface Subset {
  readonly subject: string;
  readonly nodeIds: ReadonlySet<string>;
  readonly hasEdge: (edge: DesignEdge) => boolean;
}

/**
 * Decides what a focus shows, on the canvas and in exports. The result has no positions or annotations, and its groups
 * are expanded, because a card would summarize only some members. Returns null if there's no component to show.
 */
export function focusViewOf(
  design: Design,
  catalog: Catalog,
  focus: Focus,
  routing: RoutingReport | null,
): FocusView | null {
  const { subject, nodeIds, hasEdge } =
    "journeyId" in focus ? reachedBy(design, catalog, focus.journeyId, routing) : withNeighbors(design, focus.nodeIds);
  const components = [...design.nodes.values()].filter(({ kind }) => catalog.get(kind)?.isContainer !== true);
  const shown = components.filter(({ id }) => nodeIds.has(id));
  if (shown.length === 0) return null;
  const ids = new Set(shown.flatMap(({ id }) => [id, ...ancestorsOf(design, id)]));
  const nodes = [...design.nodes.values()].filter(({ id }) => ids.has(id)).map(withoutGeometry);
  const edges = [...design.edges.values()]
    .filter((edge) => ids.has(edge.source) && ids.has(edge.target) && hasEdge(edge))
    .map(({ route: _, ...edge }) => edge);
  return {
    design: { ...design, nodes: indexById(nodes), edges: indexById(edges), annotations: new Map() },
    subject,
    extent: `${formatCount(shown.length)} of ${formatQuantity(components.length, "component")}`,
  };
}

function withoutGeometry({ position: _, size: __, collapsed: ___, ...node }: DesignNode): DesignNode {
  return node;
}

function withNeighbors(design: Design, ids: readonly string[]): Subset {
  const chosen = new Set(ids.filter((id) => design.nodes.has(id)));
  const isChosen = (id: string): boolean => [id, ...ancestorsOf(design, id)].some((other) => chosen.has(other));
  const ends = [...design.edges.values()].map(({ source, target }) => [source, target]);
  const names = nodeNames(design, [...chosen]);
  return {
    subject: names.length > 2 ? `${names[0]} and ${formatCount(names.length - 1)} more` : names.join(" and "),
    nodeIds: new Set([
      ...[...design.nodes.keys()].filter(isChosen),
      ...ends.filter((pair) => pair.some(isChosen)).flat(),
    ]),
    hasEdge: () => true,
  };
}

function reachedBy(design: Design, catalog: Catalog, journeyId: string, routing: RoutingReport | null): Subset {
  const flowIn = (report: RoutingReport | null) => report?.journeys.find(({ id }) => id === journeyId)?.flow;
  const trace = (): RoutingReport | null => {
    const traced = traceRouting(design, catalog);
    return valueOrNull(traced);
  };
  const flow = design.journeys.has(journeyId) ? (flowIn(routing) ?? flowIn(trace())) : undefined;
  const path = flow && journeySteps(flow);
  return {
    subject: journeyName(design, journeyId),
    nodeIds: path?.nodeIds ?? new Set(),
    hasEdge: ({ id }) => path?.edgeIds.has(id) === true,
  };
}
