import { ascending, sumBy } from "#src/core/util/collections.ts";
import type { Design, Position } from "../document.ts";
import { itemBoxesOf } from "../frame-contents.ts";
import type { Box, Size } from "../geometry/box.ts";
import { bottomRightOf, zeroPoint } from "../geometry/box.ts";
import type { Axis } from "../geometry/box-sides.ts";
import { lengthKeys } from "../geometry/box-sides.ts";
import type { IsContainer } from "../kind-directory.ts";
import { rowGap } from "../node-sizes.ts";
import { withPlacements } from "../placements.ts";
import { anchorIdOf, canvasItems } from "../queries.ts";

type Interval = readonly [start: number, end: number];

/** Removes the rows and columns that only the `vacated` boxes used. Items keep their order and alignment. */
export function closeGaps(design: Design, vacated: readonly Box[], isContainer: IsContainer): Design {
  const boxes = itemBoxesOf(design, isContainer);
  const canShrink = (id: string): boolean => {
    const node = design.nodes.get(id);
    return node ? isContainer(node.kind) && node.collapsed !== true : design.annotations.get(id)?.type === "frame";
  };
  const shiftAlong = (axis: Axis): ((at: number) => number) => {
    const intervalOf = (box: Box): Interval => [box[axis], box[axis] + box[lengthKeys[axis]]];
    const occupied = [...boxes].flatMap(([id, box]) =>
      canShrink(id) ? intervalOf(box).map((border): Interval => [border, border]) : [intervalOf(box)],
    );
    const cuts = findCuts(occupied, vacated.map(intervalOf));
    return (at) => sumBy(cuts, ([start, end]) => (end <= at ? start - end : 0));
  };
  const [shiftX, shiftY] = [shiftAlong("x"), shiftAlong("y")];
  const shiftOf = (at: Position | undefined): Position => ({ x: at ? shiftX(at.x) : 0, y: at ? shiftY(at.y) : 0 });
  const [positions, sizes] = [new Map<string, Position>(), new Map<string, Size>()];
  for (const item of canvasItems(design)) {
    const { id, position = zeroPoint } = item;
    const box = boxes.get(id);
    if (box === undefined) continue;
    const [own, anchor] = [shiftOf(box), shiftOf(boxes.get(anchorIdOf(item) ?? ""))];
    const far = shiftOf(bottomRightOf(box));
    if (own.x !== anchor.x || own.y !== anchor.y)
      positions.set(id, { x: position.x + own.x - anchor.x, y: position.y + own.y - anchor.y });
    if (own.x !== far.x || own.y !== far.y)
      sizes.set(id, { width: box.width + far.x - own.x, height: box.height + far.y - own.y });
  }
  return withPlacements(design, { positions, sizes });
}

/** Returns the intervals to remove. A gap shrinks to the wider of the two margins around the boxes that left it. */
function findCuts(occupied: readonly Interval[], vacated: readonly Interval[]): readonly Interval[] {
  const cuts: Interval[] = [];
  let reached: number | undefined;
  for (const [start, end] of occupied.toSorted(ascending(([from]) => from))) {
    const gapStart = reached ?? start;
    const inside = vacated.filter(([from, to]) => from < start && to > gapStart).flat();
    const kept = Math.max(rowGap, Math.min(...inside) - gapStart, start - Math.max(...inside));
    if (gapStart + kept < start) cuts.push([gapStart + kept, start]);
    reached = Math.max(gapStart, end);
  }
  return cuts;
}
