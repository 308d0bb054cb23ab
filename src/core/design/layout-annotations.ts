import type { BoxesById } from "#src/core/design/geometry/box.ts";
import { ascending, lookUpAll, minBy } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { Annotation, Design, Position } from "./document.ts";
import { itemBoxesOf, itemsInFrame } from "./frame-contents.ts";
import { annotationSize } from "./geometry/annotation-text.ts";
import {
  areaOf,
  type Box,
  bottomOf,
  boxAround,
  centerOf,
  distanceBetween,
  expandBox,
  offsetBetween,
  overlaps,
  translate,
  zeroPoint,
} from "./geometry/box.ts";
import { boundingBoxOf, sceneOf } from "./geometry/scene.ts";
import type { IsContainer } from "./kind-directory.ts";
import { countOverlaps } from "./layout/count-overlaps.ts";
import { spotGap } from "./layout/find-clear-spot.ts";
import { isMovableNote, linkedIdsOf, placeNotes } from "./layout/place-notes.ts";
import { rowGap } from "./node-sizes.ts";
import { withPlacements } from "./placements.ts";
import { positionIn } from "./queries.ts";

/** An annotation this close to a component is about it, in canvas units. */
const markDistance = 28;
/** The space between a frame and its contents, in canvas units. The top has twice as much, for the frame's title. */
const framePadding = 24;

/**
 * Extends a layout of nodes to the annotations that aren't pinned. Each follows the component that it's about, or stays
 * on its side of the diagram. Frames are refitted around their contents.
 */
export function withAnnotationsMoved(before: Design, after: Design, isContainer: IsContainer): Design {
  const [oldBoxes, newBoxes] = [itemBoxesOf(before, isContainer), itemBoxesOf(after, isContainer)];
  const boundsIn = (boxes: BoxesById): Box => boundingBoxOf(lookUpAll(boxes, [...before.nodes.keys()]));
  const [oldBounds, newBounds] = [boundsIn(oldBoxes), boundsIn(newBoxes)];
  const { nodeBoxes: cards, annotations } = sceneOf(before, isContainer);
  const movedBoxes = [...newBoxes].flatMap(([id, box]) => (sameJson(box, oldBoxes.get(id)) ? [] : box));
  const newBoxOf = (id: string): Box => required(newBoxes.get(id), "a box");

  function wantedBoxOf({ id, type }: Annotation, box: Box): Box {
    const linked = linkedIdsOf(before, id);
    const isTitle = type === "text" && linked.length === 0 && box.y + markDistance < oldBounds.y;
    const [subject, card] = [...cards].find(([other]) => linked.includes(other)) ??
      minBy(cards, ([, other]) => distanceBetween(centerOf(box), centerOf(other))) ?? [id, box];
    const isNear = overlaps(expandBox(card, markDistance), box);
    if (isTitle || !(isNear || linked.includes(subject) || overlaps(box, oldBounds)))
      return besideDiagram(box, oldBounds, newBounds);
    const next = newBoxOf(subject);
    const keepsOffset = isNear || type === "freehand" || sameJson(card, next);
    if (keepsOffset) return { ...box, ...translate(box, offsetBetween(card, next)) };
    // Leave space for an arrow, on the same side as before.
    const y = box.y < card.y ? next.y - box.height - rowGap : bottomOf(next) + rowGap;
    return { ...boxAround(centerOf(next), box), y };
  }

  const [marks, notes] = [new Map<string, Position>(), new Map<string, Box>()];
  for (const { annotation, box } of annotations) {
    const { id, type, locked, pinnedTo } = annotation;
    if (locked || pinnedTo !== undefined) continue;
    const wanted = wantedBoxOf(annotation, box);
    const shift = offsetBetween(newBoxOf(id), wanted);
    // One line of text fits between any two rows, so it keeps its exact offset.
    const isCaption = type === "text" && box.height <= markDistance;
    const touchesCard = countOverlaps(expandBox(box, spotGap / 2), [...cards.values()]) === 1;
    const isMark = type === "freehand" || (isCaption && touchesCard);
    if (isMark) marks.set(id, translate(annotation.position ?? zeroPoint, shift));
    const isAffected = shift.x !== 0 || shift.y !== 0 || countOverlaps(wanted, movedBoxes) > 0;
    if (!isMark && isMovableNote(annotation) && isAffected) notes.set(id, wanted);
  }
  const placed = placeNotes(withPlacements(after, { positions: marks }), notes, isContainer, oldBoxes);
  return withFramesRefitted(placed, oldBoxes, new Map(itemBoxesOf(placed, isContainer)));
}

/** Keeps a box on the same side of a diagram whose bounds change. */
function besideDiagram(box: Box, from: Box, to: Box): Box {
  if (sameJson(from, to)) return box;
  const follow = (axis: "x" | "y", length: "width" | "height"): number => {
    const [oldEnd, newEnd] = [from[axis] + from[length], to[axis] + to[length]];
    return box[axis] >= oldEnd ? box[axis] + newEnd - oldEnd : Math.min(box[axis], newEnd);
  };
  const moved = { ...box, x: follow("x", "width"), y: follow("y", "height") };
  // A title can reach into a corner that's no longer empty.
  return overlaps(moved, to) ? { ...moved, y: to.y - box.height - spotGap } : moved;
}

function withFramesRefitted(design: Design, before: BoxesById, after: Map<string, Box>): Design {
  const [positions, sizes] = [new Map<string, Position>(), new Map<string, Box>()];
  // Refit inner frames first, because they're contents of the outer ones.
  const frames = [...design.annotations.values()]
    .filter(({ type, locked, pinnedTo }) => type === "frame" && !locked && pinnedTo === undefined)
    .sort(ascending((frame) => areaOf(annotationSize(frame))));
  for (const { id, parent } of frames) {
    const contents = itemsInFrame(design, before, id);
    if (contents.every((item) => sameJson(before.get(item), after.get(item)))) continue;
    // Inside a group, a frame must fit between the group's border and its members.
    const padding = contents.every((item) => design.nodes.get(item)?.parent) ? framePadding / 2 : framePadding;
    const inner = expandBox(boundingBoxOf(lookUpAll(after, contents)), padding);
    const box = { ...inner, y: inner.y - padding, height: inner.height + padding };
    after.set(id, box);
    positions.set(id, positionIn(design, parent, box));
    sizes.set(id, box);
  }
  return withPlacements(design, { positions, sizes });
}
