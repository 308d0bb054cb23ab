import { ascending } from "#src/core/util/collections.ts";
import type { Box, Size } from "../geometry/box.ts";
import { centerOf } from "../geometry/box.ts";
import type { Axis } from "../geometry/box-sides.ts";
import { lengthKeys } from "../geometry/box-sides.ts";
import { boundingBoxOf } from "../geometry/scene.ts";
import { type AxisItem, keepGaps, spanOf } from "./keep-gaps.ts";

/** An item directly inside a group or at the top level. */
export interface LevelItem {
  readonly id: string;
  /** A solid item keeps its distance from others. A frame keeps enclosing its items, and a mark follows the nearest. */
  readonly role: "solid" | "frame" | "mark";
  readonly box: Box;
  readonly nextSize: Size;
  /** The notes that are pinned to the item, relative to it. */
  readonly notes: readonly Box[];
}

export interface Arrangement {
  readonly boxes: readonly Box[];
  /** The size of the enclosing group, or null at the top level. */
  readonly size: Size | null;
}

/** These are below the usual gaps between cards, because only wider gaps are restored exactly. */
const clearances = { x: 48, y: 32 } as const;
const borderClearances = { x: [24, 24], y: [34, 24] } as const;

export const isResized = ({ box, nextSize }: LevelItem): boolean =>
  box.width !== nextSize.width || box.height !== nextSize.height;

/** Moves a pinned note that's right of or below its node along with that edge. */
export function noteAfterResize(note: Box, from: Size, to: Size): Box {
  const x = note.x + (note.x >= from.width ? to.width - from.width : 0);
  return { ...note, x, y: note.y + (note.y >= from.height ? to.height - from.height : 0) };
}

/** Moves the items of one level apart or together to fit their next sizes. The boxes are in the order of `items`. */
export function rearrangeLevel(items: readonly LevelItem[], size: Size | null, isShrinking: boolean): Arrangement {
  const enclosedBy = (frame: LevelItem): readonly LevelItem[] =>
    items.filter(({ role, box }) => role === "solid" && distanceTo(frame.box, box) === 0);
  const solids = items.filter((item) => item.role === "solid" || (item.role === "frame" && !enclosedBy(item).length));
  const boxes = new Map(solids.map((item) => [item, item.box]));
  const boxOf = (item: LevelItem): Box => boxes.get(item) ?? item.box;
  let nextSize = size;
  // Growing must undo the axes in reverse order, so that it finds the same items in each other's way.
  for (const axis of isShrinking ? (["x", "y"] as const) : (["y", "x"] as const)) {
    const length = lengthKeys[axis];
    const moving = solids.map((item) => ({ item, ...axisItemOf(axis, item, boxOf(item)) }));
    const [start, end] = size === null ? [] : [borderAt(axis, 0, 0), borderAt(axis, size[length], 1)];
    const centers = keepGaps(start && end ? [start, ...moving, end] : moving);
    // At the top level, the resized item stays in place.
    const fixed = start ?? moving.find(({ item }) => isResized(item));
    const shift = fixed === undefined ? 0 : fixed.from.center - (centers.get(fixed) ?? 0);
    for (const entry of moving) {
      const { item } = entry;
      const position = (centers.get(entry) ?? 0) + shift - Math.floor(item.nextSize[length] / 2);
      boxes.set(item, { ...boxOf(item), [axis]: position, [length]: item.nextSize[length] });
    }
    if (nextSize && end) nextSize = { ...nextSize, [length]: (centers.get(end) ?? 0) + shift };
  }
  const follow = (item: LevelItem): Box => {
    const { box, role } = item;
    const nearest = (): readonly LevelItem[] =>
      solids.toSorted(ascending((item) => distanceTo(item.box, box))).slice(0, 1);
    const leaders = role === "frame" ? enclosedBy(item) : nearest();
    const [from, to] = [boundingBoxOf(leaders.map((leader) => leader.box)), boundingBoxOf(leaders.map(boxOf))];
    const moved = { ...box, x: box.x + to.x - from.x, y: box.y + to.y - from.y };
    if (role === "mark") return moved;
    // A frame can be smaller than the group that it's on.
    const width = Math.max(minFrameLength, box.width + to.width - from.width);
    return { ...moved, width, height: Math.max(minFrameLength, box.height + to.height - from.height) };
  };
  return { boxes: items.map((item) => boxes.get(item) ?? follow(item)), size: nextSize };
}

const minFrameLength = 40;

function axisItemOf(axis: Axis, item: LevelItem, box: Box): AxisItem {
  const span = (along: Axis, at: Box) => {
    const notes = item.notes.map((note) => noteAfterResize(note, item.box, at));
    const bounds = boundingBoxOf([at, ...notes.map((note) => ({ ...note, x: note.x + at.x, y: note.y + at.y }))]);
    return spanOf(along, at, bounds);
  };
  return {
    from: span(axis, box),
    to: span(axis, { ...box, ...item.nextSize }),
    across: span(axis === "x" ? "y" : "x", box),
    clearance: clearances[axis],
  };
}

function borderAt(axis: Axis, center: number, side: 0 | 1): AxisItem {
  const span = { center, before: 0, after: 0 };
  return { from: span, to: span, across: null, clearance: borderClearances[axis][side] };
}

/** Returns the distance from an area to the center of a box, which is 0 if it's inside. */
function distanceTo(area: Box, box: Box): number {
  const { x, y } = centerOf(box);
  return Math.hypot(
    Math.max(area.x - x, 0, x - area.x - area.width),
    Math.max(area.y - y, 0, y - area.y - area.height),
  );
}
