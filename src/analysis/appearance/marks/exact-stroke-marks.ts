import { roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import { directionOf, lengthOf, moveAlong, type Polyline, startOf } from "#src/core/design/geometry/polyline.ts";
import type { Arrowhead, ExactStroke } from "#src/core/design/style/exact-stroke.ts";
import { type DiagramPalette, resolveColor } from "../palette.ts";
import { type Mark, mark } from "./mark.ts";

interface HeadOutline {
  /** Pairs of a fraction of the length behind the tip, and a fraction of half the width to the side. */
  readonly points: readonly (readonly [back: number, side: number])[];
  /** The fraction of the length at which the line ends. An open outline has none. */
  readonly depth?: number;
}

const angles = Array.from({ length: 24 }, (_, index) => (index * Math.PI) / 12);

// biome-ignore format: One row for each symbol.
const outlines: Readonly<Record<Arrowhead["shape"], HeadOutline>> = {
  triangle: { points: [[0, 0], [1, 1], [1, -1]], depth: 1 },
  notched: { points: [[0, 0], [1, 1], [0.75, 0], [1, -1]], depth: 0.75 },
  diamond: { points: [[0, 0], [0.5, 1], [1, 0], [0.5, -1]], depth: 1 },
  circle: { points: angles.map((angle) => [Math.cos(angle) / 2, Math.sin(angle)]), depth: 0.5 },
  open: { points: [[1, 1], [0, 0], [1, -1]] },
  bar: { points: [[1, 1], [1, -1]] },
  fork: { points: [[0, 1], [1, 0], [0, -1]] },
};

/** The border of a pointed head extends about its own width beyond the point. */
function insetOf({ shape }: Arrowhead, { width }: ExactStroke): number {
  return shape === "bar" || shape === "fork" || shape === "circle" ? 0 : width;
}

function headPath(points: Polyline, head: Arrowhead, stroke: ExactStroke): string {
  const tip = points.at(-1);
  if (tip === undefined) return "";
  // On a curve, the head points from where the line meets it. At a corner, it follows the last segment.
  const chord = stroke.cornerRadius === undefined && !stroke.band ? head.length : 0;
  const backward = directionOf(tip, startOf(points.toReversed(), Math.max(1, chord)).at(-1) ?? tip);
  const sideways = { x: backward.y, y: -backward.x };
  const outline = outlines[head.shape];
  const corners = outline.points.map(([back, side]) => {
    const onAxis = moveAlong(tip, backward, insetOf(head, stroke) + back * head.length);
    return moveAlong(onAxis, sideways, (side * head.width) / 2);
  });
  return roundedPath(corners, 0) + (outline.depth === undefined ? "" : "Z");
}

/** @param toPath can leave a gap for a label */
export function exactStrokeMarks(
  points: Polyline,
  stroke: ExactStroke,
  ink: string,
  palette: DiagramPalette,
  toPath = roundedPath,
): Mark[] {
  const { width, cornerRadius, dashes, start, end, band } = stroke;
  const reachOf = (head: Arrowhead | undefined): number =>
    head ? insetOf(head, stroke) + head.length * (outlines[head.shape].depth ?? 0) : 0;
  const trim = (line: Polyline, length: number): Polyline => startOf(line, Math.max(0, lengthOf(line) - length));
  const shaftPath = (fromStart: number, fromEnd: number): string =>
    toPath(trim(trim(points.toReversed(), fromStart).toReversed(), fromEnd), cornerRadius);
  const rounding = stroke.round ? "round" : undefined;
  const pen = { fill: "none", stroke: ink, strokeWidth: width, strokeLinecap: rounding, strokeLinejoin: rounding };
  const fill = resolveColor(band?.fillColor ?? "canvas", palette);
  const headMarks = (line: Polyline, head: Arrowhead | undefined): Mark[] => {
    if (head === undefined) return [];
    const isFilled = !head.hollow && outlines[head.shape].depth !== undefined;
    return [mark("path", { ...pen, d: headPath(line, head, stroke), fill: band ? fill : isFilled ? ink : "none" })];
  };
  const d = shaftPath(reachOf(start), reachOf(end));
  const marks = [
    mark("path", { ...pen, d, strokeWidth: width + (band?.width ?? 0), strokeDasharray: dashes?.join(" ") }),
    ...headMarks(points, end),
    ...headMarks(points.toReversed(), start),
  ];
  if (band === undefined) return marks;
  // A band's inside opens into each head, and stops short of a block arrow's tail.
  const insideOf = (head: Arrowhead | undefined): number => (head ? reachOf(head) - width : start || end ? width : 0);
  const inside = shaftPath(insideOf(start), insideOf(end));
  return [...marks, mark("path", { ...pen, d: inside, stroke: fill, strokeWidth: Math.max(0, band.width - width) })];
}
