import { ascending, lookUpAll } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { moveNodes } from "./commands/move-nodes.ts";
import type { Annotation, Design, Position } from "./document.ts";
import { itemBoxesOf, itemsInFrame } from "./frame-contents.ts";
import { type Box, offsetBetween, overlaps } from "./geometry/box.ts";
import { boundingBoxOf } from "./geometry/scene.ts";
import type { IsContainer } from "./kind-directory.ts";
import type { Placement } from "./layout/grid-layout.ts";
import { absolutePosition, positionIn } from "./queries.ts";

/** A stroke or text this close to a component marks it, in canvas units. */
const markDistance = 16;
/** The space between a frame and its contents, in canvas units. The top has more, for the frame's title. */
const framePadding = { side: 24, top: 48 };

/** Pins each stroke or text that touches exactly one component to it, so that a layout moves them together. */
export function withMarksPinned(design: Design, isContainer: IsContainer): Design {
  const marks = [...design.annotations.values()].filter(
    ({ type, pinnedTo, locked }) => (type === "freehand" || type === "text") && pinnedTo === undefined && !locked,
  );
  if (marks.length === 0) return design;
  const boxes = itemBoxesOf(design, isContainer);
  const components = [...design.nodes.values()].flatMap(({ id, kind }) => {
    const box = boxes.get(id);
    return box === undefined || isContainer(kind) ? [] : [{ id, box, area: padded(box, markDistance, markDistance) }];
  });
  const annotations = new Map(design.annotations);
  for (const { parent: _, ...mark } of marks) {
    const [box, at] = [boxes.get(mark.id), absolutePosition(design, mark.id)];
    const [only, ...others] = components.filter(({ area }) => box !== undefined && overlaps(box, area));
    if (only === undefined || others.length > 0 || at === null) continue;
    annotations.set(mark.id, { ...mark, pinnedTo: only.id, position: offsetBetween(only.box, at) });
  }
  return { ...design, annotations };
}

/**
 * Extends a layout of nodes to the annotations that belong to them by position: marks follow their component, and
 * frames are refitted around their contents.
 * @param pinned the result of `withMarksPinned`
 */
export function withAnnotationMoves(
  design: Design,
  pinned: Design,
  placement: Placement,
  isContainer: IsContainer,
): Placement {
  const moved = moveNodes(pinned, placement);
  if (!moved.ok || design.annotations.size === 0) return placement;
  const [positions, sizes] = [new Map(placement.positions), new Map(placement.sizes)];
  const setPosition = ({ id, parent }: Annotation, position: Position): void => {
    positions.set(id, positionIn(moved.value, parent, position));
  };
  for (const mark of design.annotations.values()) {
    const at = pinned.annotations.get(mark.id) === mark ? null : absolutePosition(moved.value, mark.id);
    if (at !== null) setPosition(mark, at);
  }
  const before = itemBoxesOf(design, isContainer);
  const after = new Map(itemBoxesOf(moved.value, isContainer));
  const areaOf = ({ id }: Annotation): number => (before.get(id)?.width ?? 0) * (before.get(id)?.height ?? 0);
  // Refit inner frames first, because they're contents of the outer ones.
  const frames = [...design.annotations.values()]
    .filter(({ type, locked, pinnedTo }) => type === "frame" && !locked && pinnedTo === undefined)
    .sort(ascending(areaOf));
  for (const frame of frames) {
    const contents = itemsInFrame(design, before, frame.id);
    if (contents.every((id) => sameJson(before.get(id), after.get(id)))) continue;
    const bounds = boundingBoxOf(lookUpAll(after, contents));
    const box = padded(bounds, framePadding.side, framePadding.top);
    after.set(frame.id, box);
    setPosition(frame, box);
    sizes.set(frame.id, { width: box.width, height: box.height });
  }
  return { positions, sizes };
}

function padded({ x, y, width, height }: Box, side: number, top: number): Box {
  return { x: x - side, y: y - top, width: width + 2 * side, height: height + side + top };
}
