import { arrowScalesAt, headLength, headPaths, strokeWidthAt } from "#src/core/design/geometry/arrow-heads.ts";
import { type Box, centerOf, containsPoint } from "#src/core/design/geometry/box.ts";
import { type EdgeRoute, roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import { fromSharedEnd } from "#src/core/design/geometry/edge-trunks.ts";
import { fractionNear, lengthOf, type Polyline, pointAt, startOf } from "#src/core/design/geometry/polyline.ts";
import { doubleLineWidth, type LineAppearance, shaftOf, tipsOf } from "../line-appearance.ts";
import { type DiagramPalette, resolveColor } from "../palette.ts";
import { exactStrokeMarks } from "./exact-stroke-marks.ts";
import { type Mark, mark } from "./mark.ts";

interface DrawnRoute extends Partial<Pick<EdgeRoute, "sharedEnd" | "branch">> {
  readonly points: Polyline;
  /** The box of a label that interrupts the line. */
  readonly gap?: Box | undefined;
}

/** Keep this in sync with `edge.module.css`. */
const fadedOpacity = 0.45;

/** The path starts at the trunk, so that overlapping dashes are in step. */
export function linePath({ points, sharedEnd }: DrawnRoute, line: LineAppearance, toPath = roundedPath): string {
  return toPath(fromSharedEnd(shaftOf(points, line), sharedEnd));
}

/** Returns the path from the start of a line to a box whose center is near it. */
function pathUpTo(points: Polyline, box: Box, radius?: number): string {
  const total = lengthOf(points);
  let length = total * fractionNear(points, centerOf(box));
  while (length > 0 && containsPoint(box, pointAt(points, length / total))) length -= 2;
  return length > 0 ? roundedPath(startOf(points, length), radius) : "";
}

const round = (value: number): number => Math.round(value * 100) / 100;

/** Draws a line and its arrowheads. No mode or state relies on color alone. */
export function lineMarks(route: DrawnRoute, line: LineAppearance, palette: DiagramPalette, unitsPerPixel = 1): Mark[] {
  const { points, branch = points, gap } = route;
  const toPath = (shaft: Polyline, radius?: number): string =>
    gap ? pathUpTo(shaft, gap, radius) + pathUpTo(shaft.toReversed(), gap, radius) : roundedPath(shaft, radius);
  const scales = arrowScalesAt(unitsPerPixel);
  const width = strokeWidthAt(line.width, unitsPerPixel);
  const ink = resolveColor(line.ink, palette);
  const opacity = line.isFaded ? fadedOpacity : undefined;
  if (line.exact) return [mark("g", { opacity }, ...exactStrokeMarks(points, line.exact, ink, palette, toPath))];
  const path = linePath(route, line, toPath);
  const marks: Mark[] = [];
  const stroke = (color: string, strokeWidth: number, rest?: Mark["attributes"]) =>
    marks.push(mark("path", { d: path, fill: "none", stroke: color, strokeWidth, ...rest }));

  if (line.glowOpacity > 0) stroke(palette.brand, width + 6.8, { d: roundedPath(branch), opacity: line.glowOpacity });
  if (line.isDouble) {
    stroke(ink, width + doubleLineWidth * scales.head, { opacity });
    stroke(palette.canvas, 2.3 * scales.head);
  } else {
    const strokeDasharray = line.dashes?.map((length) => round(length * scales.line)).join(" ");
    stroke(ink, width, { strokeLinecap: line.cap, strokeDasharray, opacity });
  }
  const size = round(headLength(line.width, unitsPerPixel, line.headShape));
  for (const { x, y, degrees } of tipsOf(points, line)) {
    const transform = `translate(${round(x)} ${round(y)}) rotate(${round(degrees)}) scale(${size})`;
    const head = { d: headPaths[line.headShape], transform, opacity };
    if (line.headShape !== "open") marks.push(mark("path", { ...head, fill: ink }));
    else stroke(ink, 0.18, { ...head, strokeLinecap: "round", strokeLinejoin: "round" });
  }
  return marks;
}
