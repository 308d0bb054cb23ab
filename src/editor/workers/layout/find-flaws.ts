import type { Design, Position } from "#src/core/design/document.ts";
import {
  areaOf,
  type Box,
  type BoxesById,
  centerOf,
  containsBox,
  distanceBetween,
  expandBox,
  offsetBetween,
} from "#src/core/design/geometry/box.ts";
import { countOverlaps } from "#src/core/design/layout/count-overlaps.ts";
import { findTwins } from "#src/core/design/layout/find-twins.ts";
import { type GridItem, gridGraphsOf, isCard } from "#src/core/design/layout/grid-graph.ts";
import { findChains } from "#src/core/design/layout/grid-preferences.ts";
import { minOf } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";

/** The number of times that a layout has each flaw. */
interface Flaws {
  /** An item touches a sibling, or sticks out of its group. */
  readonly overlaps: number;
  /** Two matching groups differ in size or arrangement, or aren't aligned. Mirror images are the same. */
  readonly unevenTwins: number;
  /** Two connected cards are almost in line. */
  readonly misaligned: number;
  /** A step of a chain leads up or left. */
  readonly turnsBack: number;
}

/** A smaller distance isn't visible, in canvas units. */
const slack = 4;

export function findFlaws(design: Design, boxes: BoxesById): Flaws {
  const graph = required(gridGraphsOf(design).get(null), "the top level");
  const boxOf = ({ node }: GridItem): Box => required(boxes.get(node.id), "a box");
  const offsetOf = (from: GridItem, to: GridItem): Position =>
    offsetBetween(centerOf(boxOf(from)), centerOf(boxOf(to)));
  /** Returns how far two items are from sharing a row or a column. */
  const skewOf = (from: GridItem, to: GridItem): number => minOf(Object.values(offsetOf(from, to)), Math.abs);
  const insetOf = (group: GridItem, item: GridItem): Position => {
    const { x, y } = offsetOf(group, item);
    return { x: Math.abs(x), y: Math.abs(y) };
  };
  const overlapping = [...Map.groupBy(graph.items, ({ parent }) => parent)].flatMap(([parent, items]) => {
    const siblings = items.map((item) => expandBox(boxOf(item), isCard(item) ? slack : 0));
    return siblings.filter((box) => countOverlaps(box, siblings) > 1 || (parent && !containsBox(boxOf(parent), box)));
  });
  const uneven = findTwins(graph).filter(
    ({ first, second, members }) =>
      skewOf(first, second) > slack ||
      areaOf(boxOf(first)) !== areaOf(boxOf(second)) ||
      members.some((pair) => distanceBetween(insetOf(first, pair.first), insetOf(second, pair.second)) > slack),
  );
  const skews = graph.links.map(({ source, target }) => skewOf(source, target));
  const steps = findChains(graph).map(({ source, target }) => offsetOf(source, target));
  return {
    overlaps: overlapping.length,
    unevenTwins: uneven.length,
    misaligned: skews.filter((skew) => skew > 1 && skew < 30).length,
    turnsBack: steps.filter(({ x, y }) => Math.min(x, y) < -30).length,
  };
}
