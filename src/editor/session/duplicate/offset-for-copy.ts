import { withContainerPadding } from "#src/core/design/commands/update-containment.ts";
import type { Design, Position } from "#src/core/design/document.ts";
import { itemBoxesOf } from "#src/core/design/frame-contents.ts";
import { type Box, bottomOf, containsBox, expandBox, offsetBetween, overlaps } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import type { IsContainer } from "#src/core/design/kind-directory.ts";
import { ancestorsOf } from "#src/core/design/queries.ts";
import { ascending, lookUpAll } from "#src/core/util/collections.ts";

/** The space between a component and its copy, in canvas units. */
const gap = 32;

/**
 * Returns the offset from a component to the first free space below it, where a set's members line up. Null if its
 * containers would have to grow over other items.
 */
export function offsetForCopy(design: Design, id: string, isContainer: IsContainer): Position | null {
  const boxes = itemBoxesOf(design, isContainer);
  const original = boxes.get(id);
  if (original === undefined) return null;
  const others = [...boxes.values()].filter((box) => !containsBox(box, original));
  const topToBottom = others.toSorted(ascending(({ y }) => y));
  let copy: Box = { ...original, y: bottomOf(original) + gap };
  for (const box of topToBottom) if (overlaps(expandBox(copy, 0, gap), box)) copy = { ...copy, y: bottomOf(box) + gap };
  const coversMore = (container: Box): boolean => {
    if (containsBox(container, copy)) return false;
    const grown = boundingBoxOf([container, withContainerPadding(copy)]);
    return others.some((box) => overlaps(grown, box) && !overlaps(container, box));
  };
  return lookUpAll(boxes, ancestorsOf(design, id)).some(coversMore) ? null : offsetBetween(original, copy);
}
