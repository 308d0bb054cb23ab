import { catalog, kindDirectory } from "#library/catalog.ts";
import { cardScales, legibleZoomOf } from "#src/core/appearance/card-layout.ts";
import { edgeTextOf } from "#src/core/appearance/edge-text.ts";
import { styledEdges } from "#src/core/appearance/styled-edges.ts";
import type { Design, DesignEdge, Position } from "#src/core/design/document.ts";
import { type Box, overlaps, routeLength, type Size } from "#src/core/design/geometry/box.ts";
import { routeEdges } from "#src/core/design/geometry/edge-routing.ts";
import { type LabelShape, labelShapes } from "#src/core/design/geometry/label-shapes.ts";
import { placeLabels } from "#src/core/design/geometry/place-labels.ts";
import { boundingBoxOf, sceneOf } from "#src/core/design/geometry/scene.ts";
import { nodeName } from "#src/core/design/names.ts";
import { endpointsInLayoutOrder } from "#src/core/design/queries.ts";
import { sumBy } from "#src/core/util/collections.ts";

export interface LayoutScore {
  /** The zoom at which the diagram fits the target. */
  readonly zoom: number;
  /** True if every name that can be whole on a compact card is whole at that zoom. */
  readonly isLegible: boolean;
  readonly isVertical: boolean;
  /** Lower is better. */
  readonly cost: number;
}

/** The cost of each fault, which is then divided by the number of connections. `length` is per canvas unit. */
const weights = {
  crossing: 0.8,
  throughCard: 3,
  backward: 1.5,
  stacked: 0.25,
  bend: 0.12,
  detour: 0.5,
  length: 0.0003,
  hiddenLabel: 0.5,
};
const penalties = { illegible: 2, noIcons: 0.05 };
/** Finding crossings takes quadratic time. */
const maxRoutedEdges = 400;

/** Rates a positioned design by how large it appears in the target, and by its connections as the canvas routes them. */
export function scoreLayout(design: Design, target: Size): LayoutScore {
  const { nodeBoxes, obstacles, bounds } = sceneOf(design, kindDirectory.isContainer);
  const zoom = Math.min(target.width / bounds.width, target.height / bounds.height);
  const isLegible = zoom >= neededZoomOf(design);
  const isVertical = flowsDown(design, nodeBoxes);
  const [axis, length] = isVertical ? (["y", "height"] as const) : (["x", "width"] as const);
  const flowCost = sumBy(endBoxesOf(design, nodeBoxes), ([from, to]) => {
    if (to[axis] >= from[axis] + from[length]) return 0;
    return to[axis] + to[length] <= from[axis] ? weights.backward : weights.stacked;
  });
  const faults = flowCost + (design.edges.size > maxRoutedEdges ? 0 : routingCost(design, obstacles));
  // Once cards show their icons, clear connections matter more than zoom.
  const sizeCost =
    -0.7 * Math.log(Math.min(zoom, cardScales.small.minZoom)) -
    0.3 * Math.log(Math.min(zoom, cardScales.whole.minZoom));
  return {
    zoom,
    isLegible,
    isVertical,
    cost:
      sizeCost +
      (isLegible ? 0 : penalties.illegible) +
      (zoom < cardScales.small.minZoom ? penalties.noIcons : 0) +
      faults / Math.max(1, design.edges.size),
  };
}

/** Returns the lowest zoom at which the names are legible. Ignores names that only a full card can show. */
export function neededZoomOf(design: Design): number {
  const cards = [...design.nodes.values()].filter(({ kind }) => !kindDirectory.isContainer(kind));
  const zooms = cards.map(({ id }) => legibleZoomOf(nodeName(design, id)));
  return Math.max(legibleZoomOf("a"), ...zooms.filter((zoom) => zoom < cardScales.whole.minZoom));
}

/** Returns true if nearly all connections lead down, and they don't also tend to the right. */
export function flowsDown(design: Design, boxes: ReadonlyMap<string, Box>): boolean {
  const ends = endBoxesOf(design, boxes);
  const down = ends.filter(([from, to]) => to.y >= from.y + from.height).length;
  const right = ends.filter(([from, to]) => to.x >= from.x + from.width).length;
  const left = ends.filter(([from, to]) => from.x >= to.x + to.width).length;
  return ends.length > 1 && down >= 0.8 * ends.length && right - left <= ends.length / 3;
}

/** Returns the ways to wrap a connection's label without truncating it, or none if it has no label. */
export function labelShapesOf(design: Design, edge: DesignEdge): readonly LabelShape[] {
  const { label } = edgeTextOf(design, edge, undefined, {
    hasMetrics: true,
    isQuiet: false,
    hitRatio: null,
    isCut: false,
  });
  return label === ""
    ? []
    : labelShapes(label).filter(({ lines }, index) => index === 0 || !lines.at(-1)?.endsWith("…"));
}

function endBoxesOf(design: Design, boxes: ReadonlyMap<string, Box>): readonly (readonly [Box, Box])[] {
  return [...design.edges.values()].flatMap((edge) => {
    const [from, to] = endpointsInLayoutOrder(edge).map((id) => boxes.get(id));
    return from && to && from !== to ? [[from, to] as const] : [];
  });
}

function routingCost(design: Design, obstacles: ReadonlyMap<string, Box>): number {
  const routes = routeEdges(obstacles, styledEdges(design, catalog));
  const paths = [...routes.values()].map(({ points }) => points);
  const lines = paths.flatMap(linesOf);
  const upright = lines.filter(({ width }) => width === 0);
  // Merged connections cross at the same point, which counts once.
  const crossings = new Set(
    lines.flatMap((line) => upright.filter((other) => overlaps(line, other)).map(({ x }) => `${x} ${line.y}`)),
  );
  const cards = [...obstacles.values()];
  const labels = new Map(
    [...design.edges]
      .map(([id, edge]) => [id, labelShapesOf(design, edge)] as const)
      .filter(([, shapes]) => shapes.length > 0),
  );
  return (
    weights.crossing * crossings.size +
    weights.throughCard * lines.filter((line) => cards.some((card) => overlaps(line, card))).length +
    weights.bend * (lines.length - routes.size) +
    weights.length * sumBy(paths, routeLength) +
    weights.detour * paths.filter(({ length }) => length > 4).length +
    weights.hiddenLabel * (labels.size - placeLabels(routes, labels, cards, "leave-out").size)
  );
}

function linesOf(points: readonly Position[]): readonly Box[] {
  const corners = points.map((point) => ({ ...point, width: 0, height: 0 }));
  return corners.slice(1).map((_, index) => boundingBoxOf(corners.slice(index, index + 2)));
}
