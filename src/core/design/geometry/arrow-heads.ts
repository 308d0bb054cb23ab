import type { Position } from "../document.ts";
import { distanceBetween } from "./box.ts";
import { directionOf, moveAlong } from "./polyline.ts";

/** SVG paths for arrowheads. Each is one unit long and points right, with its tip at the origin. */
export const headPaths = {
  filled: "M0 0L-1 .54L-1 -.54Z",
  wide: "M0 0L-1 .7L-1 -.7Z",
  open: "M-1 .5L0 0L-1 -.5",
} as const;

export type HeadShape = keyof typeof headPaths;

/** Stroke width and arrowhead length at full size, in canvas units. */
export const arrowSize = { line: 1.25, head: 8 } as const;

/**
 * Returns how much lines and arrowheads grow in canvas units when zoomed out. They grow more slowly than the view
 * shrinks, so they stay visible, and an arrowhead is never much more than a quarter as tall as a card.
 */
export function arrowScalesAt(unitsPerPixel: number): { readonly line: number; readonly head: number } {
  const units = Math.max(1, unitsPerPixel);
  return { line: Math.min(units, Math.sqrt(2 * units), 6), head: Math.min(Math.sqrt(units), 2.5) };
}

export function strokeWidthAt(width: number, unitsPerPixel: number): number {
  return width + arrowSize.line * (arrowScalesAt(unitsPerPixel).line - 1);
}

/** How much longer an arrowhead gets for each unit of extra stroke. A wide head stays short, to fit between cards. */
export const headGrowths: Readonly<Record<HeadShape, number>> = { filled: 2, wide: 0.65, open: 2 };

export function headLength(width: number, unitsPerPixel = 1, shape: HeadShape = "filled"): number {
  return arrowSize.head * arrowScalesAt(unitsPerPixel).head + headGrowths[shape] * (width - arrowSize.line);
}

/** The position of an arrowhead and its direction, in degrees clockwise from the positive x-axis. */
export interface ArrowTip extends Position {
  readonly degrees: number;
}

/** Returns the arrow tip at the end of a polyline, or null if the polyline has zero length. */
export function tipOf(points: readonly Position[]): ArrowTip | null {
  const to = points.at(-1);
  const from = points.findLast(({ x, y }) => x !== to?.x || y !== to.y);
  if (to === undefined || from === undefined) return null;
  return { ...to, degrees: (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI };
}

/** Shortens a polyline so that a thick stroke doesn't protrude from its arrowhead. */
export function shortenEnd(points: readonly Position[], amount: number): readonly Position[] {
  const to = points.at(-1);
  const from = points.at(-2);
  if (to === undefined || from === undefined) return points;
  return distanceBetween(from, to) <= amount ? points : points.with(-1, moveAlong(to, directionOf(to, from), amount));
}
