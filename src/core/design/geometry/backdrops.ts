import { descending, minOf } from "#src/core/util/collections.ts";
import type { Annotation } from "../document.ts";
import { containerPadding } from "../node-sizes.ts";
import { areaOf, type Box, bottomOf, centerOf, containsPoint, rightOf } from "./box.ts";
import { BoxIndex } from "./box-index.ts";

/**
 * A shape or a large card with other items on it. Like a container, it's behind the connections, and they can cross it. Unlike one, it
 * has no members, so it never affects the model.
 */
export interface Backdrop {
  readonly id: string;
  readonly box: Box;
  readonly depth: number;
  /** The side that has space for a shape's text. */
  readonly textSide: "top" | "bottom";
}

type PlacedShape = Omit<Backdrop, "textSide">;

/** Boxes that are closer in size only overlap. */
const maxAreaFraction = 0.8;

/** Returns the shapes that contain the center of a smaller item, largest first. */
export function findBackdrops(shapes: readonly PlacedShape[], items: readonly Box[]): readonly Backdrop[] {
  if (shapes.length === 0) return [];
  const index = new BoxIndex(items);
  const backdrops = shapes.flatMap((shape): Backdrop[] => {
    const { box } = shape;
    const inside = index
      .findIntersecting({ left: box.x, right: rightOf(box), top: box.y, bottom: bottomOf(box) })
      .filter((item) => areaOf(item) <= maxAreaFraction * areaOf(box) && containsPoint(box, centerOf(item)));
    if (inside.length === 0) return [];
    const above = minOf(inside, ({ y }) => y - box.y);
    const below = minOf(inside, (item) => bottomOf(box) - bottomOf(item));
    return [{ ...shape, textSide: above >= Math.min(below, containerPadding.top) ? "top" : "bottom" }];
  });
  return backdrops.sort(descending(({ box }) => areaOf(box)));
}

/** Sorts the items of one layer from back to front. A pinned annotation is always in front of its node. */
export function stackOrderOf({ zIndex, pinnedTo }: Pick<Annotation, "zIndex" | "pinnedTo">): number {
  return zIndex === undefined || pinnedTo !== undefined ? Number.MAX_SAFE_INTEGER : zIndex;
}
