import { clamp } from "#src/core/util/numbers.ts";
import type { Position } from "../document.ts";
import type { Shape, Side } from "../style/style.ts";
import { type Box, centerOf, distanceBetween, type LineSegment, midpointOf, offsetBetween } from "./box.ts";
import { outward, type SidedEdge, visibleBoxOf } from "./edge-ports.ts";
import { directionOf, moveAlong } from "./polyline.ts";
import { insideTestOf } from "./shape-outline.ts";

/** A straight or curved line. */
interface DirectLine {
  readonly points: readonly Position[];
  readonly label: Position;
  readonly chord: LineSegment;
}

/** Distance between straight lines that join the same boxes. */
const maxSpacing = 20;
/** A curve's first and last segments are at least this long, so that an arrowhead lines up with them. */
const headRoom = 14;
const sampleCount = 32;
/** A line aims this far inside a large box, which is the center of a default card. */
const aimDepth = { x: 97, y: 38 } as const;

function rightOf(line: LineSegment): Position {
  const { x, y } = directionOf(...line);
  return { x: -y, y: x };
}

/** Returns the point where a ray from inside a shape leaves it. */
export function outlinePoint(box: Box, from: Position, direction: Position, shape: Shape = "rectangle"): Position {
  const isInside = insideTestOf(shape, box);
  let distance = 0;
  for (let step = box.width + box.height; step > 1e-4; step /= 2) {
    if (isInside(moveAlong(from, direction, distance + step))) distance += step;
  }
  return moveAlong(from, direction, Math.round(distance * 100) / 100);
}

/** Returns the `bend` that brings a curve's middle closest to a point. */
export function bendThrough(chord: LineSegment, point: Position): number {
  const right = rightOf(chord);
  const { x, y } = offsetBetween(chord[0], point);
  return Math.round(x * right.x + y * right.y);
}

/** Returns the point in a box that a line aims at. In a tall or wide box, it's opposite the other end. */
function anchorOf(box: Box, other: Position, shape: Shape = "rectangle"): Position {
  const center = centerOf(box);
  if (shape !== "rectangle") return center;
  const slide = (axis: "x" | "y", length: number): number => {
    const reach = Math.max(0, length / 2 - aimDepth[axis]);
    return clamp(other[axis], center[axis] - reach, center[axis] + reach);
  };
  return { x: slide("x", box.width), y: slide("y", box.height) };
}

/** Sets apart the lines that join the same boxes. */
export interface Lanes {
  /** It's 0 for a single line, and positive to the right. */
  readonly lane: number;
  readonly laneCount: number;
}

/** Routes a straight or curved line between two outlines, ignoring obstacles. */
export function directLine(sided: SidedEdge, { lane, laneCount }: Lanes): DirectLine {
  const { edge } = sided;
  const source = visibleBoxOf(sided, "source");
  const target = visibleBoxOf(sided, "target");
  const { sourceSide, targetSide, shapes } = edge;
  // The outermost lines must still meet both outlines, even those of diamonds. A piece of a border is flat.
  const lengths = [source.width, source.height, target.width, target.height].filter((length) => length > 0);
  const spacing = Math.min(maxSpacing, (0.7 * Math.min(...lengths)) / Math.max(1, laneCount - 1));
  const far = anchorOf(target, centerOf(source), shapes?.target);
  const near = anchorOf(source, far, shapes?.source);
  const right = rightOf([near, far]);
  const from = moveAlong(near, right, lane * spacing);
  const to = moveAlong(far, right, lane * spacing);
  const startToward = (aim: Position): Position =>
    outlinePoint(source, from, sourceSide ? outward[sourceSide] : directionOf(from, aim), shapes?.source);
  const endToward = (aim: Position): Position =>
    outlinePoint(target, to, targetSide ? outward[targetSide] : directionOf(to, aim), shapes?.target);

  const isPinned = (sourceSide ?? targetSide) !== undefined;
  const start = startToward(targetSide ? endToward(from) : to);
  const end = endToward(sourceSide ? start : from);
  // Boxes that overlap leave no space for a line between their outlines.
  const hasSpace = isPinned || distanceBetween(from, start) + distanceBetween(end, to) < distanceBetween(from, to);
  const chord: LineSegment = hasSpace ? [start, end] : [from, to];
  if (edge.line === "straight") return { points: chord, label: midpointOf(...chord), chord };

  if (isPinned && edge.bend === undefined) {
    // Pinned sides already shape the curve.
    const { label } = curve(chord, sourceSide, targetSide);
    return { ...curve(chord, sourceSide, targetSide, moveAlong(label, right, lane * spacing)), chord };
  }
  const bend = edge.bend ?? defaultBend(chord, lane);
  const middle = moveAlong(midpointOf(...chord), rightOf(chord), bend);
  // The ends move less than the middle, or a short curve would flatten.
  const aim = midpointOf(midpointOf(...chord), middle);
  return { ...curve(hasSpace ? [startToward(aim), endToward(aim)] : chord, sourceSide, targetSide, middle), chord };
}

/** Curves bow away from the horizontal, so that a fan of them is symmetric. */
function defaultBend(chord: LineSegment, lane: number): number {
  const { x, y } = offsetBetween(...chord);
  const side = x * y > 0 ? 1 : -1;
  return Math.min(distanceBetween(...chord) / 7, 60) * (2 * lane || side);
}

/** Samples a cubic Bézier curve that leaves each pinned side at a right angle, unless `middle` pulls it away. */
function curve([start, end]: LineSegment, from?: Side, to?: Side, middle?: Position): Omit<DirectLine, "chord"> {
  const length = distanceBetween(start, end);
  const controlOf = (point: Position, other: Position, side?: Side): Position =>
    side
      ? moveAlong(point, outward[side], clamp(length / 2, 40, 140))
      : moveAlong(point, directionOf(point, other), length / 3);
  const first = controlOf(start, end, from);
  const second = controlOf(end, start, to);
  const pointAt = (t: number): Position => {
    const rest = 1 - t;
    const blend = (axis: "x" | "y"): number =>
      rest ** 3 * start[axis] + 3 * rest * t * (rest * first[axis] + t * second[axis]) + t ** 3 * end[axis];
    return { x: blend("x"), y: blend("y") };
  };
  const label = middle ?? pointAt(0.5);
  const pull = offsetBetween(pointAt(0.5), label);
  const samples = Array.from({ length: sampleCount }, (_, index) => index / sampleCount)
    .map((t) => moveAlong(pointAt(t), pull, 4 * t * (1 - t)))
    .filter((point) => Math.min(distanceBetween(start, point), distanceBetween(point, end)) >= headRoom);
  return { points: [start, ...samples, end], label };
}
