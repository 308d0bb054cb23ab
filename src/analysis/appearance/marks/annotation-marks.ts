import type { Annotation } from "#src/core/design/document.ts";
import { annotationPadding, fitAnnotationText } from "#src/core/design/geometry/annotation-text.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { alignFractions, exactTextOf } from "#src/core/design/geometry/exact-text.ts";
import { isShapeAnnotation } from "#src/core/design/style/shape-annotations.ts";
import { type DiagramPalette, resolveColor, swatchOf } from "../palette.ts";
import { border } from "./box-marks.ts";
import { type Mark, mark } from "./mark.ts";
import { exactTextMarks, layoutMarks } from "./text-marks.ts";

const frameDashes = { solid: undefined, dashed: "7 5", dotted: "2 4" } as const;

function swatchFor({ colour }: Annotation, palette: DiagramPalette): Partial<ReturnType<typeof swatchOf>> {
  return colour === undefined ? {} : swatchOf(colour, palette);
}

/** Draws a note's paper, a freehand stroke whose origin is the box's corner, or the border of a frame or missing image. */
export function bodyMarks(annotation: Annotation, box: Box, palette: DiagramPalette): Mark[] {
  const { type, dash = "dotted", points = [], penWidth = 2 } = annotation;
  const { fill, ink } = swatchFor(annotation, palette);
  const { fillColor, strokeColor, strokeWidth, cornerRadius = 0 } = annotation;
  const exactFill = resolveColor(fillColor ?? "none", palette);
  const exactStroke = strokeColor && resolveColor(strokeColor, palette);
  const exactBox = { ...box, rx: cornerRadius, fill: exactFill };
  if (type === "text") return exactFill === "none" ? [] : [mark("rect", exactBox)];
  if ((type === "note" || type === "frame") && (fillColor ?? strokeColor) !== undefined)
    return [
      mark("rect", { ...exactBox, ...border(exactStroke ?? "none", strokeWidth ?? 1, annotation.dash ?? "solid") }),
    ];
  if (type === "note") {
    return [
      mark("rect", { ...box, rx: 2, fill: fill ?? palette.track, fillOpacity: fill ? undefined : 0.55 }),
      mark("rect", { ...box, width: 3, fill: ink ?? palette.edge }),
    ];
  }
  if (type !== "freehand")
    return [
      mark("rect", { ...box, rx: 4, fill: "none", stroke: ink ?? palette.edge, strokeDasharray: frameDashes[dash] }),
    ];
  const steps = points.map((value, index) => (index % 2 === 0 ? `L${box.x + value}` : ` ${box.y + value}`));
  const pen = {
    ...border(exactStroke ?? ink ?? palette.ink, penWidth, annotation.dash ?? "solid"),
    strokeLinecap: "round",
    strokeLinejoin: "round",
  };
  return points.length < 4 ? [] : [mark("path", { d: steps.join("").replace("L", "M"), fill: exactFill, ...pen })];
}

/** Draws the line from a pinned annotation to its node. */
export function leaderMark(annotation: Annotation, path: string, palette: DiagramPalette): Mark {
  const stroke = swatchFor(annotation, palette).ink ?? palette.edge;
  return mark("path", { d: path, stroke, strokeWidth: 2, strokeOpacity: 0.55 });
}

export function textInkOf(annotation: Annotation, palette: DiagramPalette): string {
  if (annotation.textColor !== undefined) return resolveColor(annotation.textColor, palette);
  if (annotation.type === "note") return palette.ink;
  return swatchFor(annotation, palette).ink ?? (annotation.type === "text" ? palette.ink : palette.muted);
}

/** `scale` enlarges small text within its box, for a diagram that's shown zoomed out. */
export function annotationTextMarks(annotation: Annotation, box: Box, palette: DiagramPalette, scale = 1): Mark[] {
  // A shape is drawn as a node, with its text.
  if (isShapeAnnotation(annotation)) return [];
  const exact = exactTextOf(annotation, box);
  if (exact !== undefined) return exactTextMarks(exact, textInkOf(annotation, palette), palette);
  const { top, left, right } = annotationPadding[annotation.type];
  const layout = fitAnnotationText(annotation, box, scale);
  const drop = alignFractions[annotation.verticalAlign ?? "top"] * (box.height - 2 * top - layout.height);
  const area = { ...box, x: box.x + left, y: box.y + top + drop, width: box.width - left - right };
  const options = {
    align: annotation.align,
    ink: textInkOf(annotation, palette),
    tint: swatchFor(annotation, palette).fill,
  };
  return layoutMarks(layout, area, options, palette);
}
