import type { DesignEdge, Position } from "../document.ts";
import { type Box, overlaps } from "../geometry/box.ts";
import type { Axis } from "../geometry/box-sides.ts";
import { titleBox, titleSizes } from "../geometry/container-title.ts";
import { routeEdges } from "../geometry/edge-routing.ts";
import type { LabelShape } from "../geometry/label-shapes.ts";
import { type LabelPlacement, placeLabels } from "../geometry/place-labels.ts";
import { type Block, type GridSizing, gridBoxes } from "./grid-boxes.ts";
import { type GridGraph, type GridLink, isCard } from "./grid-graph.ts";

/** Returns the ways to wrap an edge's label, best first, or none if it has no label. */
export type LabelShapesOf = (edge: DesignEdge) => readonly LabelShape[];

/** Each round widens a crowded gap by this much. */
const steps = { x: 36, y: 16 } as const;
const maxRounds = 7;
/** Limits the total number of edges routed in all rounds, which bounds the time for a large graph. */
const maxRoutes = 400;
/** How much width or height it's worth to fix a label, in canvas units. */
const faultCosts = { unreadable: 400, ambiguous: 160, beside: 80 } as const;

/** Routes the edges and places their labels as the canvas does, and widens the gaps in which a label doesn't fit. */
export function widenCrowdedGaps(graph: GridGraph, sizing: GridSizing, labelShapesOf: LabelShapesOf): Block {
  const edges = graph.links.flatMap((link) =>
    link.edges.map((edge) => ({ ...endsOf(link, edge), id: edge.id, link, shapes: labelShapesOf(edge) })),
  );
  const labeled = edges.filter(({ shapes }) => shapes.length > 0);
  const labels = new Map(labeled.map(({ id, shapes }) => [id, shapes]));
  const extraGaps: Record<Axis, number[]> = { x: [], y: [] };
  let best = { block: gridBoxes(graph, sizing), cost: Number.POSITIVE_INFINITY };
  const rounds = labeled.length === 0 ? 0 : Math.min(maxRounds, Math.floor(maxRoutes / edges.length));
  for (let round = 0; round < rounds; round++) {
    const block = gridBoxes(graph, sizing, extraGaps);
    const cards = new Map([...block.boxes].flatMap(([item, box]) => (isCard(item) ? [[item.node.id, box]] : [])));
    const routes = new Map([...routeEdges(cards, edges)].map(([id, { points }]) => [id, points]));
    const titles = [...block.boxes].flatMap(([item, box]) =>
      isCard(item) ? [] : [titleBox(box, item.node.name ?? "", titleSizes.whole, routes.values())],
    );
    const placements = placeLabels(routes, labels, [...cards.values(), ...titles], "leave-out");
    const faults = labeled.map(({ id, shapes }) => faultOf(id, placements.get(id), shapes, routes));
    const crowded = labeled.filter((_, index) => faults[index] !== 0);
    const cost = faults.reduce((sum, fault) => sum + fault, block.size.width + block.size.height);
    if (cost < best.cost) best = { block, cost };
    if (crowded.length === 0) break;
    const gaps = { x: new Set<number>(), y: new Set<number>() };
    for (const { id, link } of crowded) {
      const [start, next] = routes.get(id) ?? [];
      const axis = start?.x === next?.x ? "y" : "x";
      const [from, to] = [link.source.low[axis], link.target.low[axis]];
      gaps[axis].add(to > from ? to - 1 : to);
    }
    for (const axis of ["x", "y"] as const)
      for (const gap of gaps[axis]) extraGaps[axis][gap] = (extraGaps[axis][gap] ?? 0) + steps[axis];
  }
  return best.block;
}

/** Returns the IDs of the cards that an edge connects. They differ from its own ends if those are in a collapsed group. */
function endsOf({ source, target, edges }: GridLink, edge: DesignEdge): { source: string; target: string } {
  const [first, second] = [source.node.id, target.node.id];
  const isForward = edge.source === first || edge.target === second || (edge === edges[0] && edge.drawnOnly !== true);
  return isForward ? { source: first, target: second } : { source: second, target: first };
}

/** Returns 0 if a label is as complete as it can be, sits on its own edge, and covers no other edge or arrowhead. */
function faultOf(
  id: string,
  placement: LabelPlacement<LabelShape> | undefined,
  [widest]: readonly LabelShape[],
  routes: ReadonlyMap<string, readonly Position[]>,
): number {
  if (placement === undefined) return faultCosts.unreadable;
  const { center, shape } = placement;
  const { width, height, lines } = shape;
  if (shape !== widest && lines.at(-1)?.endsWith("…") === true) return faultCosts.unreadable;
  const box = { x: center.x - width / 2, y: center.y - height / 2, width, height };
  const own = routes.get(id) ?? [];
  const tip = own.at(-1) ?? center;
  if (overlaps(box, { x: tip.x - 10, y: tip.y - 10, width: 20, height: 20 })) return faultCosts.unreadable;
  if ([...routes.values()].some((points) => points !== own && passesThrough(points, box))) return faultCosts.ambiguous;
  return passesThrough(own, box) ? 0 : faultCosts.beside;
}

function passesThrough(points: readonly Position[], box: Box): boolean {
  return points.some((to, index) => {
    const from = points[index - 1] ?? to;
    const [x, y] = [Math.min(from.x, to.x), Math.min(from.y, to.y)];
    return overlaps(box, { x, y, width: Math.abs(to.x - from.x), height: Math.abs(to.y - from.y) });
  });
}
