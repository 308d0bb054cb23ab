import { catalog, kindDirectory } from "#library/catalog.ts";
import { cardScales, legibleZoomOf } from "#src/analysis/appearance/card-layout.ts";
import { edgeTextOf } from "#src/analysis/appearance/edge-text.ts";
import { routeScene } from "#src/analysis/appearance/styled-edges.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { itemBoxesOf } from "#src/core/design/frame-contents.ts";
import { type BoxesById, overlaps, routeLength, type Size } from "#src/core/design/geometry/box.ts";
import { type LabelShape, labelShapes } from "#src/core/design/geometry/label-shapes.ts";
import { placeLabels } from "#src/core/design/geometry/place-labels.ts";
import { type Scene, sceneOf } from "#src/core/design/geometry/scene.ts";
import { countOverlaps, segmentBoxes } from "#src/core/design/layout/count-overlaps.ts";
import { directionOf, type FlowDirection, headingsOf } from "#src/core/design/layout/flow-direction.ts";
import { nodeName } from "#src/core/design/names.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { countCrowded } from "./count-crowded.ts";
import { findFlaws } from "./find-flaws.ts";

export interface ScoredLayout {
  readonly design: Design;
  readonly boxes: BoxesById;
  /** The zoom at which the diagram fits the target, up to the limit of an automatic fit. */
  readonly zoom: number;
  /** The number of crossings and backward connections. */
  readonly tangles: number;
  readonly followsDirection: boolean;
  /** True if nothing overlaps and most cards are aligned. */
  readonly isNeat: boolean;
  /** Lower is better. */
  readonly cost: number;
  /** The part of the cost that's for matching groups that differ, which doesn't affect legibility. */
  readonly asymmetry: number;
}

/** The cost of each fault, which is then divided by the number of connections. `length` and `leader` are per canvas unit. */
const weights = {
  crossing: 0.8,
  crowded: 0.8,
  throughCard: 3,
  backward: 1.5,
  sideways: 0.4,
  turnsBack: 2,
  misaligned: 0.5,
  bend: 0.12,
  detour: 0.5,
  length: 0.0003,
  leader: 0.006,
  hiddenLabel: 0.5,
};
const penalties = { overlap: 100, illegible: 2, unevenTwins: 1, otherDirection: 0.5 };
/** Finding crossings takes quadratic time. */
const maxRoutedEdges = 400;

/** Rates a positioned design by how large it appears in the target, and by its connections as the canvas routes them. */
export function scoreLayout(design: Design, target: Size, direction: FlowDirection): ScoredLayout {
  const scene = sceneOf(design, kindDirectory.isContainer);
  const boxes = itemBoxesOf(design, kindDirectory.isContainer);
  const zoom = Math.min(1.25, target.width / scene.bounds.width, target.height / scene.bounds.height);
  const headings = headingsOf(design, boxes);
  const countHeadings = (sign: number): number =>
    headings.filter(({ x, y }) => (direction === "right" ? x : y) === sign).length;
  const followsDirection = directionOf(headings) === direction;
  const flaws = findFlaws(design, boxes);
  const routing = design.edges.size > maxRoutedEdges ? { crossings: 0, cost: 0 } : scoreRoutes(scene);
  const faults =
    routing.cost +
    weights.leader * sumBy(scene.annotations, ({ line }) => routeLength(line ?? [])) +
    weights.backward * countHeadings(-1) +
    weights.sideways * countHeadings(0) +
    weights.turnsBack * flaws.turnsBack +
    weights.misaligned * flaws.misaligned;
  // Once cards show their icons, clear connections matter more than zoom.
  const sizeCost = -0.3 * Math.log(Math.min(zoom, cardScales.small.minZoom)) - 0.7 * Math.log(Math.min(zoom, 0.95));
  const asymmetry = penalties.unevenTwins * Math.sign(flaws.unevenTwins);
  return {
    design,
    asymmetry,
    boxes,
    zoom,
    followsDirection,
    tangles: routing.crossings + countHeadings(-1),
    isNeat: flaws.overlaps === 0 && flaws.misaligned <= headings.length / 4,
    cost:
      sizeCost +
      faults / Math.max(1, design.edges.size) +
      penalties.overlap * flaws.overlaps +
      asymmetry +
      (zoom < neededZoomOf(design) ? penalties.illegible : 0) +
      (followsDirection ? 0 : penalties.otherDirection),
  };
}

/** Returns the lowest zoom at which the names are legible. Ignores names that only a full card can show. */
function neededZoomOf(design: Design): number {
  const cards = [...design.nodes.values()].filter(({ kind }) => !kindDirectory.isContainer(kind));
  const zooms = cards.map(({ id }) => legibleZoomOf(nodeName(design, id)));
  return Math.max(legibleZoomOf("a"), ...zooms.filter((zoom) => zoom < cardScales.whole.minZoom));
}

export function labelOf(design: Design, edge: DesignEdge): string {
  return edgeTextOf(design, edge, undefined, { hasMetrics: true, isQuiet: false, hitRatio: null, isCut: false }).label;
}

function scoreRoutes(scene: Scene): { readonly crossings: number; readonly cost: number } {
  const { design, obstacles } = scene;
  const routes = routeScene(scene, catalog);
  const paths = [...routes.values()].map(({ points }) => points);
  const lines = paths.flatMap(segmentBoxes);
  const upright = lines.filter(({ width }) => width === 0);
  // Merged connections cross at the same point, which counts once.
  const crossings = new Set(
    lines.flatMap((line) => upright.filter((other) => overlaps(line, other)).map(({ x }) => `${x} ${line.y}`)),
  );
  const cards = [...obstacles.values()];
  const labels = new Map<string, readonly LabelShape[]>();
  for (const [id, edge] of design.edges) {
    const label = labelOf(design, edge);
    if (label !== "") labels.set(id, labelShapes(label));
  }
  const cost =
    weights.crossing * crossings.size +
    weights.crowded * countCrowded(design, routes) +
    weights.throughCard * sumBy(lines, (line) => countOverlaps(line, cards)) +
    weights.bend * (lines.length - routes.size) +
    weights.length * sumBy(paths, routeLength) +
    weights.detour * paths.filter(({ length }) => length > 4).length +
    weights.hiddenLabel * (labels.size - placeLabels(routes, labels, cards, "leave-out").size);
  return { crossings: crossings.size, cost };
}
