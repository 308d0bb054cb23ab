import { sumBy } from "#src/core/util/collections.ts";
import type { Position } from "../document.ts";

/** An axis-aligned rectangle in absolute canvas units. The y-axis points down. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export type BoxesById = ReadonlyMap<string, Box>;

export function overlaps(first: Box, second: Box): boolean {
  return (
    first.x < second.x + second.width &&
    second.x < first.x + first.width &&
    first.y < second.y + second.height &&
    second.y < first.y + first.height
  );
}

export type Size = Pick<Box, "width" | "height">;

/** A point on the border counts as inside. */
export function containsPoint(box: Box, { x, y }: Position): boolean {
  return x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height;
}

/** A negative margin shrinks the box. */
export function expandBox({ x, y, width, height }: Box, marginX: number, marginY = marginX): Box {
  return { x: x - marginX, y: y - marginY, width: width + 2 * marginX, height: height + 2 * marginY };
}

export function centerOf({ x, y, width, height }: Box): Position {
  return { x: x + width / 2, y: y + height / 2 };
}

export function midpointOf(from: Position, to: Position): Position {
  return { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
}

export function distanceBetween(from: Position, to: Position): number {
  return Math.hypot(to.x - from.x, to.y - from.y);
}

export function manhattanDistance(from: Position, to: Position): number {
  return Math.abs(to.x - from.x) + Math.abs(to.y - from.y);
}

/** Returns the length of a route whose segments are horizontal or vertical. */
export function routeLength(points: readonly Position[]): number {
  return sumBy(points, (point, index) => manhattanDistance(points[Math.max(0, index - 1)] ?? point, point));
}

export const zeroPoint: Position = { x: 0, y: 0 };

export function translate(point: Position, offset: Position): Position {
  return { x: point.x + offset.x, y: point.y + offset.y };
}

export function moveBox({ x, y, width, height }: Box, offset: Position): Box {
  return { x: x + offset.x, y: y + offset.y, width, height };
}

export function offsetBetween(from: Position, to: Position): Position {
  return { x: to.x - from.x, y: to.y - from.y };
}

export function rightOf({ x, width }: Box): number {
  return x + width;
}

export function bottomOf({ y, height }: Box): number {
  return y + height;
}

export function bottomRightOf({ x, y, width, height }: Box): Position {
  return { x: x + width, y: y + height };
}

export function roundPoint({ x, y }: Position): Position {
  return { x: Math.round(x), y: Math.round(y) };
}

export function areaOf({ width, height }: Size): number {
  return width * height;
}

export function containsBox(outer: Box, inner: Box): boolean {
  return containsPoint(outer, inner) && containsPoint(outer, bottomRightOf(inner));
}

/** Returns the top-left corner of a box that has the given center. */
export function topLeftOf(center: Position, { width, height }: Size): Position {
  return { x: center.x - width / 2, y: center.y - height / 2 };
}

export function boxAround(center: Position, size: Size): Box {
  return { ...topLeftOf(center, size), width: size.width, height: size.height };
}

/** Returns the box that has two points as opposite corners. */
export function boxBetween(from: Position, to: Position): Box {
  return {
    x: Math.min(from.x, to.x),
    y: Math.min(from.y, to.y),
    width: Math.abs(to.x - from.x),
    height: Math.abs(to.y - from.y),
  };
}

export function pointBox({ x, y }: Position): Box {
  return { x, y, width: 0, height: 0 };
}

export type LineSegment = readonly [from: Position, to: Position];

export function segmentsAlong(points: readonly Position[]): LineSegment[] {
  return points.slice(1).map((to, index) => [points[index] ?? to, to]);
}

/** Whether a box is less than `gap` away from a box of the given center and size. */
export function overlapsCentered(box: Box, center: Position, size: Size, gap = 0): boolean {
  const { x, y } = offsetBetween(center, centerOf(box));
  return Math.abs(x) < (box.width + size.width) / 2 + gap && Math.abs(y) < (box.height + size.height) / 2 + gap;
}
