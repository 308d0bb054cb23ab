import type { BoxesById } from "#src/core/design/geometry/box.ts";
import { ascending } from "#src/core/util/collections.ts";
import type { Position } from "../document.ts";
import type { Box } from "../geometry/box.ts";
import { manhattanDistance } from "../geometry/box.ts";
import type { Axis } from "../geometry/box-sides.ts";
import { type GridGraph, type GridItem, isCard } from "./grid-graph.ts";
import { directionCosts, flowPreferences, type GridPreferences, type PairPreference } from "./grid-preferences.ts";

/** Each card tries to stay on the same side of this many of its nearest neighbors. */
const neighborCount = 6;
/** The cost if two neighbors swap sides, become level, or stop being level. */
const costs = { swapped: 110, merged: 25, split: 30 } as const;

/**
 * Snaps the cards to the columns and rows of the diagram that they were imported from, and returns preferences that
 * preserve that arrangement. Cards that aren't in the diagram go on its left. Returns null if most cards aren't.
 */
export function assignDrawnCells(graph: GridGraph, sourceBoxes: BoxesById): GridPreferences | null {
  const cards = graph.items.filter(isCard);
  const drawn = cards.flatMap((card): readonly DrawnCard[] => {
    const box = sourceBoxes.get(card.node.id);
    return box === undefined ? [] : [{ card, box, x: box.x + box.width / 2, y: box.y + box.height / 2 }];
  });
  if (drawn.length < 2 || drawn.length <= cards.length / 2) return null;
  const tolerance = { x: snap(drawn, "x", "width"), y: snap(drawn, "y", "height") };
  const isDrawn = new Set(drawn.map(({ card }) => card));
  const taken = new Set<string>();
  for (const card of cards) {
    const { low } = card;
    if (!isDrawn.has(card)) Object.assign(low, { x: -1, y: 0 });
    while (taken.has(`${low.x} ${low.y}`)) low.y += 1;
    taken.add(`${low.x} ${low.y}`);
  }
  const pairs = drawn.flatMap((one) =>
    drawn
      .filter((other) => other !== one)
      .sort(ascending((item) => manhattanDistance(one, item)))
      .slice(0, neighborCount)
      .flatMap((other) => (["x", "y"] as const).map((axis) => preserveOrder(one, other, axis, tolerance[axis]))),
  );
  const { entries, directionCostsOf } = flowPreferences(graph);
  return {
    temperature: 90,
    pairs,
    entries: entries.filter((cell) => !drawn.some(({ card }) => card.low === cell)),
    directionCostsOf: (link) =>
      isDrawn.has(link.source) && isDrawn.has(link.target) ? directionCosts.free : directionCostsOf(link),
  };
}

/** A card with its box and center in the diagram. */
interface DrawnCard extends Position {
  readonly card: GridItem;
  readonly box: Box;
}

/** Gives the cards whose centers are nearly level the same track, and returns the tolerance. */
function snap(drawn: readonly DrawnCard[], axis: Axis, length: "width" | "height"): number {
  const lengths = drawn.map(({ box }) => box[length]).sort((one, other) => one - other);
  const tolerance = (lengths[lengths.length >> 1] ?? 0) / 2;
  let [track, start] = [-1, Number.NEGATIVE_INFINITY];
  for (const next of drawn.toSorted(ascending((cell) => cell[axis]))) {
    if (next[axis] - start > tolerance) [track, start] = [track + 1, next[axis]];
    next.card.low[axis] = track;
  }
  return tolerance;
}

function preserveOrder(one: DrawnCard, other: DrawnCard, axis: Axis, tolerance: number): PairPreference {
  const [first, second] = one[axis] <= other[axis] ? [one, other] : [other, one];
  const isLevel = second[axis] - first[axis] <= tolerance;
  const [before, level, after] = isLevel ? [costs.split, 0, costs.split] : [costs.swapped, costs.merged, 0];
  // No spread here: V8 would give each object its own shape, which slows down every move of the search.
  return { first: first.card.low, second: second.card.low, axis, before, level, after };
}
