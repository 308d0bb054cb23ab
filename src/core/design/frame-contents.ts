import type { BoxesById } from "#src/core/design/geometry/box.ts";
import { unique } from "#src/core/util/collections.ts";
import type { Design, Position } from "./document.ts";
import { areaOf, type Box, centerOf, containsPoint, overlaps, rightOf } from "./geometry/box.ts";
import { type Scene, sceneOf } from "./geometry/scene.ts";
import type { IsContainer } from "./kind-directory.ts";

/** Returns the absolute bounds of every node and annotation. */
export function itemBoxesOf(design: Design, isContainer: IsContainer): BoxesById {
  return sceneBoxesOf(sceneOf(design, isContainer));
}

export function sceneBoxesOf({ nodeBoxes, containers, annotations }: Scene): BoxesById {
  return new Map([
    ...nodeBoxes,
    ...containers.map(({ id, box }) => [id, box] as const),
    ...annotations.map(({ annotation, box }) => [annotation.id, box] as const),
  ]);
}

/**
 * Returns the smaller items whose center is in a frame annotation. Frames have no children, so this is computed from
 * positions each time. Omits pinned notes, which go with their node.
 */
export function itemsInFrame(design: Design, boxes: BoxesById, frame: string): readonly string[] {
  const area = boxes.get(frame);
  if (area === undefined || design.annotations.get(frame)?.type !== "frame") return [];
  return [...boxes].flatMap(([id, box]) => {
    const isInside = containsPoint(area, centerOf(box));
    const isSmaller = areaOf(box) < areaOf(area);
    return isInside && isSmaller && design.annotations.get(id)?.pinnedTo === undefined ? [id] : [];
  });
}

/** Adds the contents of each frame to a list of item IDs. */
export function withFrameContents(design: Design, ids: Iterable<string>, isContainer: IsContainer): readonly string[] {
  const items = [...ids];
  const frames = items.filter((id) => design.annotations.get(id)?.type === "frame");
  if (frames.length === 0) return items;
  const boxes = itemBoxesOf(design, isContainer);
  return unique([...items, ...frames.flatMap((frame) => itemsInFrame(design, boxes, frame))]);
}

/**
 * Returns the offset for a copy of `frames`. If the default offset would put a frame over existing items, which would
 * then belong to it, the copy moves to the first free space on the right instead.
 */
export function offsetForFrames(frames: readonly Box[], existing: readonly Box[], defaultOffset: Position): Position {
  const findOverlap = ({ x, y }: Position): number => {
    for (const frame of frames) {
      const moved = { ...frame, x: frame.x + x, y: frame.y + y };
      const covered = existing.find(
        // A larger item, such as the enclosing group, can't become the frame's content.
        (box) => overlaps(moved, box) && areaOf(box) <= areaOf(frame),
      );
      if (covered !== undefined) return rightOf(covered) - moved.x;
    }
    return 0;
  };
  if (findOverlap(defaultOffset) === 0) return defaultOffset;
  let x = 0;
  for (let overlap = findOverlap({ x, y: 0 }); overlap > 0; overlap = findOverlap({ x, y: 0 }))
    x += overlap + defaultOffset.x;
  return { x, y: 0 };
}
