import type { Position } from "#src/core/design/document.ts";
import { type Box, centerOf, type Size } from "#src/core/design/geometry/box.ts";
import { curvePoint } from "#src/core/design/geometry/shape-outline.ts";
import { rotate, turnBox } from "#src/core/design/geometry/turn-box.ts";
import { definedFields } from "#src/core/util/collections.ts";
import type { Stroke } from "../drawing/drawing.ts";
import type { DrawnStyle } from "../drawing/drawn-style.ts";
import { type CellStyle, directionOf, rotationOf } from "./style-table.ts";

export interface Contour {
  readonly points: readonly Position[];
  /** The color inside: none for an open line, the shape's fill, or the color of its border. */
  readonly paint: "none" | "fill" | "border";
}

/** A drawing's contours, from back to front. */
export type Pictogram = readonly Contour[];

/** The x and y of a corner, or of a Bézier curve's control points and its end. */
type Step = readonly number[];

const curveSamples = 8;
const ovalSamples = 32;

function pointsOf(steps: readonly Step[]): readonly Position[] {
  const points: Position[] = [];
  for (const step of steps) {
    const own = step.flatMap((x, index) => (index % 2 === 0 ? { x, y: step[index + 1] ?? 0 } : []));
    const controls = [...points.slice(-1), ...own];
    if (own.length === 1) points.push(...own);
    else for (let index = 1; index <= curveSamples; index++) points.push(...curvePoint(controls, index / curveSamples));
  }
  return points;
}

export const open = (...steps: readonly Step[]): Contour => ({ points: pointsOf(steps), paint: "none" });

export function closed(...steps: readonly Step[]): Contour {
  return { points: pointsOf([...steps, ...steps.slice(0, 1)]), paint: "fill" };
}

export const solid = ({ points }: Contour): Contour => ({ points, paint: "border" });

export function rect(x: number, y: number, width: number, height: number, radius = 0): Contour {
  const right = x + width;
  const bottom = y + height;
  if (radius === 0) return closed([x, y], [right, y], [right, bottom], [x, bottom]);
  return closed(
    [right - radius, y],
    [right, y, right, y + radius],
    [right, bottom - radius],
    [right, bottom, right - radius, bottom],
    [x + radius, bottom],
    [x, bottom, x, bottom - radius],
    [x, y + radius],
    [x, y, x + radius, y],
  );
}

/** Returns a regular polygon or a star in a box, from the top. `reachAt` shortens a corner's radius. */
export function radial(box: Box, corners: number, reachAt: (corner: number) => number = () => 1): Contour {
  const { x, y } = centerOf(box);
  const steps = Array.from({ length: corners }, (_, corner) => {
    const angle = (2 * Math.PI * corner) / corners;
    const reach = reachAt(corner) / 2;
    return [x + reach * box.width * Math.sin(angle), y - reach * box.height * Math.cos(angle)];
  });
  return closed(...steps);
}

export function oval(x: number, y: number, width: number, height: number): Contour {
  return radial({ x, y, width, height }, ovalSamples);
}

function mapPoints(pictogram: Pictogram, move: (point: Position) => Position): Pictogram {
  return pictogram.map(({ points, paint }) => ({ points: points.map(move), paint }));
}

/** Stretches a pictogram that's 100 by 100 units over a box. */
export function fitPictogram(pictogram: Pictogram, { x, y, width, height }: Box): Pictogram {
  return mapPoints(pictogram, (point) => ({ x: x + (point.x * width) / 100, y: y + (point.y * height) / 100 }));
}

/**
 * Applies a cell's direction, flips, and rotation to a pictogram.
 * @param draw returns the pictogram facing east, with its top left corner at the origin
 * @param stored the cell's box before its rotation
 */
export function placePictogram(draw: (size: Size) => Pictogram, stored: Box, style: CellStyle): Pictogram {
  const direction = directionOf(style);
  const level = turnBox(stored, direction);
  const center = centerOf(stored);
  const turn = (point: Position, degrees: number): Position => rotate(point, center, (degrees * Math.PI) / 180);
  return mapPoints(draw(level), (point) => {
    const facing = turn({ x: level.x + point.x, y: level.y + point.y }, direction);
    const x = style.get("flipH") === "1" ? 2 * center.x - facing.x : facing.x;
    const y = style.get("flipV") === "1" ? 2 * center.y - facing.y : facing.y;
    return turn({ x, y }, rotationOf(style));
  });
}

export function tracePictogram(key: string, pictogram: Pictogram, style: DrawnStyle): readonly Stroke[] {
  const { color, strokeColor, fillColor, dash, strokeWidth: width } = style;
  const fills = { none: undefined, fill: fillColor, border: strokeColor };
  return pictogram.map(({ points, paint }, index) => ({
    key: `${key}:stroke-${index}`,
    points,
    color,
    width,
    appearance: definedFields({ strokeColor, fillColor: fills[paint], dash }),
  }));
}
