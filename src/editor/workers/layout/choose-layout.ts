import { kindDirectory } from "#library/catalog.ts";
import { cardScales } from "#src/core/appearance/card-layout.ts";
import type { Design, Position } from "#src/core/design/document.ts";
import { itemBoxesOf } from "#src/core/design/frame-contents.ts";
import type { Box, Size } from "#src/core/design/geometry/box.ts";
import { offsetBetween } from "#src/core/design/geometry/box.ts";
import { collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import { gridLayout } from "#src/core/design/layout/grid-layout.ts";
import { nodeSize, tightGaps } from "#src/core/design/node-sizes.ts";
import { withPlacements } from "#src/core/design/placements.ts";
import { indexById, minBy, unique } from "#src/core/util/collections.ts";
import type { LayoutRequest, LayoutResult } from "#src/editor/session/ports.ts";
import { type LayoutStyle, layeredLayout } from "./layered-layout.ts";
import type { RunElk } from "./place-rows.ts";
import { flowsDown, type LayoutScore, labelShapesOf, neededZoomOf, scoreLayout } from "./score-layout.ts";

type Boxes = ReadonlyMap<string, Box>;

interface Candidate extends LayoutScore {
  readonly boxes: Boxes;
  /** Null for the grid layout. */
  readonly style: LayoutStyle | null;
}

const { isContainer } = kindDirectory;
/** The total space, in px, that zoom to fit leaves around the cards for its margins and their tags. */
const margins = { x: 32, y: 48 };
/** No layout of a larger design is legible as a whole, so it isn't compacted. */
const maxCompactedNodes = 150;
/** Layers show a design's tiers more clearly than the grid layout does, which the score doesn't measure. */
const gridPenalty = 0.04;
/** The author's row order is worth this much extra cost. */
const rowOrderBonus = 0.03;

/**
 * Returns the best of a few layouts for the target. The current positions decide only the direction and the row order,
 * and in such a way that laying out the result returns it unchanged.
 */
export async function chooseLayout(
  whole: Design,
  { area, onProgress }: LayoutRequest,
  runElk: RunElk,
): Promise<LayoutResult> {
  const { design } = collapsedViewOf(whole);
  const target = {
    width: Math.max(nodeSize.width, area.width - margins.x),
    height: Math.max(nodeSize.height, area.height - margins.y),
  };
  const current = itemBoxesOf(design, isContainer);
  const directions = flowsDown(design, current) ? [true, false] : [false];
  const styles = stylesFor(design, target);
  let steps = 0;

  const rate = (boxes: Boxes, style: LayoutStyle | null): Candidate => {
    steps += 1;
    onProgress(steps / (directions.length * styles.length + 3));
    return { boxes, style, ...scoreLayout(withPlacements(design, placementOf(design, boxes)), target) };
  };

  async function findBest(isVertical: boolean): Promise<Candidate | undefined> {
    const candidates: Candidate[] = [];
    for (const style of styles.map((partial) => ({ ...partial, isVertical }))) {
      const candidate = rate(await layeredLayout(design, target, style, runElk), style);
      candidates.push(candidate);
      if (style.zoom === 0 && candidate.zoom >= cardScales.whole.minZoom) break;
    }
    if (!isVertical) {
      const grid = rate(
        itemBoxesOf(withPlacements(design, gridLayout(design, { isContainer, target: area })), isContainer),
        null,
      );
      candidates.push({ ...grid, cost: grid.cost + gridPenalty });
      // The grid layout blocks the page, so let it handle a cancellation that was queued meanwhile.
      await new Promise((resolve) => setTimeout(resolve));
    }
    // A result that reads in the other direction would change on the next run.
    return (
      minBy(
        candidates.filter((candidate) => candidate.isVertical === isVertical),
        ({ cost }) => cost,
      ) ?? (isVertical ? undefined : candidates[0])
    );
  }

  let best: Candidate | undefined;
  for (const isVertical of directions) {
    // A vertical flow turns only if that's the one way to show the names.
    const candidate = best?.isLegible ? undefined : await findBest(isVertical);
    if (best === undefined || candidate?.isLegible) best = candidate;
  }
  const { boxes = current, style = null, cost = 0 } = best ?? {};
  if (style === null || design.nodes.size > maxCompactedNodes || isSameLayout(boxes, current))
    return placementOf(design, boxes);
  const inOrderOf = (drawn: Boxes): Promise<Boxes> =>
    layeredLayout(sortedByRow(design, drawn, style.isVertical), target, style, runElk);
  const ordered = rate(await inOrderOf(current), style);
  const keepsOrder =
    ordered.cost <= cost + rowOrderBonus &&
    ordered.isVertical === style.isVertical &&
    isSameLayout(ordered.boxes, await inOrderOf(ordered.boxes));
  return placementOf(design, keepsOrder ? ordered.boxes : boxes);
}

/** Lists the straight flow first, and then compact flows for zoom levels that the design might reach. */
function stylesFor(design: Design, target: Size): readonly Omit<LayoutStyle, "isVertical">[] {
  const straight = { spacing: "roomy", zoom: 0 } as const;
  if (design.nodes.size > maxCompactedNodes) return [straight];
  const cards = [...design.nodes.values()].filter(({ kind, collapsed }) => collapsed === true || !isContainer(kind));
  const hasLabels = [...design.edges.values()].some((edge) => labelShapesOf(design, edge).length > 0);
  const spacings = hasLabels ? (["labels", "tight"] as const) : (["tight"] as const);
  const cellArea = (nodeSize.width + tightGaps.column) * (nodeSize.height + tightGaps.row);
  const zoomIfFull = Math.sqrt((target.width * target.height) / (Math.max(1, cards.length) * cellArea));
  const zooms = unique(
    [0.5, 0.54, 0.59, 0.64].map((fraction) => Math.min(cardScales.whole.minZoom, fraction * zoomIfFull)),
  );
  return [
    straight,
    ...[neededZoomOf(design), ...zooms].flatMap((zoom) => spacings.map((spacing) => ({ spacing, zoom }))),
  ];
}

function sortedByRow(design: Design, boxes: Boxes, isVertical: boolean): Design {
  const compareOn = (axis: "x" | "y", one: string, other: string): number =>
    (boxes.get(one)?.[axis] ?? 0) - (boxes.get(other)?.[axis] ?? 0);
  const compare = (one: string, other: string): number =>
    compareOn(isVertical ? "x" : "y", one, other) || compareOn(isVertical ? "y" : "x", one, other);
  const nodes = [...design.nodes.values()].sort((one, other) => compare(one.id, other.id));
  const edges = [...design.edges.values()].sort(
    (one, other) => compare(one.source, other.source) || compare(one.target, other.target),
  );
  return { ...design, nodes: indexById(nodes), edges: indexById(edges) };
}

/** Returns true if the layouts differ only by a shift. */
function isSameLayout(boxes: Boxes, others: Boxes): boolean {
  const shifts = [...boxes].map(([id, { x, y }]) => `${x - (others.get(id)?.x ?? 0)} ${y - (others.get(id)?.y ?? 0)}`);
  return unique(shifts).length === 1;
}

function placementOf(design: Design, boxes: Boxes): LayoutResult {
  const [positions, sizes] = [new Map<string, Position>(), new Map<string, Size>()];
  for (const { id, kind, parent = "", collapsed } of design.nodes.values()) {
    const [box, origin] = [boxes.get(id), boxes.get(parent) ?? { x: 0, y: 0 }];
    if (box === undefined) continue;
    positions.set(id, offsetBetween(origin, box));
    if (isContainer(kind) && collapsed !== true) sizes.set(id, { width: box.width, height: box.height });
  }
  return { positions, sizes };
}
