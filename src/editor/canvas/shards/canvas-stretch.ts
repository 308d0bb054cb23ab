import type { Position } from "#src/core/design/document.ts";
import {
  type Box,
  bottomOf,
  bottomRightOf,
  boxAround,
  centerOf,
  overlaps,
  rightOf,
} from "#src/core/design/geometry/box.ts";
import { ascending } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";

/** Stretches the two halves of a card, from its center to each edge, by `before` and `after`. */
interface AxisStretch {
  readonly center: number;
  readonly halfSize: number;
  readonly before: number;
  readonly after: number;
}

/**
 * Makes space for an expanded card, like widening a row and a column of a spreadsheet. No distance shrinks, so items
 * keep their order, alignment, and containers, and every displayed point has exactly one stored point.
 */
export interface CanvasStretch {
  readonly x: AxisStretch;
  readonly y: AxisStretch;
}

function stretchAxis({ center, halfSize, before, after }: AxisStretch, value: number): number {
  const fraction = clamp((value - center) / halfSize, -1, 1);
  return value + fraction * (fraction < 0 ? before : after);
}

function unstretchAxis({ center, halfSize, before, after }: AxisStretch, value: number): number {
  const extra = value < center ? before : after;
  return value - clamp((value - center) / (halfSize + extra), -1, 1) * extra;
}

function toDisplayed(stretch: CanvasStretch, { x, y }: Position): Position {
  return { x: stretchAxis(stretch.x, x), y: stretchAxis(stretch.y, y) };
}

export function toStored(stretch: CanvasStretch | null | undefined, { x, y }: Position): Position {
  return stretch ? { x: unstretchAxis(stretch.x, x), y: unstretchAxis(stretch.y, y) } : { x, y };
}

/** Returns a stored box as displayed. An area, such as a region, stretches. Any other item keeps its size. */
export function displayedBox(stretch: CanvasStretch, box: Box, isArea: boolean): Box {
  return isArea ? mapCorners(toDisplayed, stretch, box) : boxAround(toDisplayed(stretch, centerOf(box)), box);
}

/** Converts an area between stored and displayed coordinates, which changes its size. */
export function mapCorners(convert: typeof toDisplayed, stretch: CanvasStretch, box: Box): Box {
  const start = convert(stretch, box);
  const end = convert(stretch, bottomRightOf(box));
  return { ...start, width: end.x - start.x, height: end.y - start.y };
}

/** The space for connections and their labels around the expanded card, in canvas units. */
const clearance = { x: 104, y: 72 } as const;
/** The space between the expanded card and the border of an area that encloses it. */
const areaPadding = 40;

/**
 * Returns the smallest stretch that clears `expanded`, which has the same center as `card`.
 * @param neighbors The other items, apart from the areas that enclose the card.
 */
export function stretchAround(
  card: Box,
  expanded: Box,
  neighbors: readonly Box[],
  enclosing: readonly Box[],
): CanvasStretch {
  const push = { left: 0, right: 0, top: 0, bottom: 0 };
  const [right, bottom] = [rightOf(expanded), bottomOf(expanded)];
  for (const area of enclosing) {
    push.left = Math.max(push.left, area.x - expanded.x + areaPadding);
    push.right = Math.max(push.right, right + areaPadding - area.x - area.width);
    push.top = Math.max(push.top, area.y - expanded.y + areaPadding);
    push.bottom = Math.max(push.bottom, bottom + areaPadding - area.y - area.height);
  }
  const cleared = boxAround(centerOf(card), {
    width: expanded.width + 2 * clearance.x,
    height: expanded.height + 2 * clearance.y,
  });
  type Exit = readonly [side: keyof typeof push, distance: number];
  const exitsOf = (box: Box): readonly Exit[] => {
    const exits: Exit[] = [];
    if (rightOf(box) <= card.x) exits.push(["left", rightOf(box) - cleared.x]);
    if (box.x >= rightOf(card)) exits.push(["right", rightOf(cleared) - box.x]);
    if (bottomOf(box) <= card.y) exits.push(["top", bottomOf(box) - cleared.y]);
    if (box.y >= bottomOf(card)) exits.push(["bottom", bottomOf(cleared) - box.y]);
    return exits;
  };
  // Items in the card's row or column have one way out. Moving them first often clears the diagonal ones too.
  const blocked = neighbors.filter((box) => overlaps(box, cleared)).map(exitsOf);
  for (const exits of blocked.sort(ascending(({ length }) => length))) {
    const [cheapest] = [...exits].sort(([one, far], [other, near]) => far - push[one] - (near - push[other]));
    if (cheapest !== undefined) push[cheapest[0]] = Math.max(push[cheapest[0]], cheapest[1]);
  }
  const center = centerOf(card);
  return {
    x: { center: center.x, halfSize: card.width / 2, before: push.left, after: push.right },
    y: { center: center.y, halfSize: card.height / 2, before: push.top, after: push.bottom },
  };
}
