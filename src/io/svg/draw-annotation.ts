import { annotationTextMarks, bodyMarks, leaderMark } from "#src/analysis/appearance/marks/annotation-marks.ts";
import { type DiagramPalette, palettes } from "#src/analysis/appearance/palette.ts";
import type { Annotation } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import type { SceneAnnotation } from "#src/core/design/geometry/scene.ts";
import type { DesignImage } from "#src/core/design/image-header.ts";
import { minOf } from "#src/core/util/collections.ts";
import type { EnlargedNote } from "./enlarge-notes.ts";
import { marksToSvg } from "./marks-to-svg.ts";
import { boxAttributes, escapeXml, num } from "./svg-text.ts";

/** Draws a note, text, image, frame, or freehand stroke. `textScale` enlarges only its text. */
export function drawAnnotation(
  { annotation, box, line, image }: SceneAnnotation,
  palette: DiagramPalette,
  textScale = 1,
): string {
  const { points = [], type } = annotation;
  if (type === "arrow") return "";
  if (image !== undefined) return drawImage(annotation, image, box, palette);
  // A stroke's points are relative to its position, whereas its box starts at their smallest x and y.
  const overhang = (axis: number): number => minOf(points, (value, index) => (index % 2 === axis ? value : 0), 0);
  const leader = line?.map(({ x, y }) => `${num(x)} ${num(y)}`).join("L");
  return marksToSvg([
    ...(leader === undefined ? [] : [leaderMark(annotation, `M${leader}`, palette)]),
    ...bodyMarks(annotation, { ...box, x: box.x - overhang(0), y: box.y - overhang(1) }, palette),
    ...annotationTextMarks(annotation, box, palette, textScale),
  ]);
}

/** Draws a note or text in a larger box. Its leader line stays as it is. */
export function drawEnlargedNote(
  item: SceneAnnotation,
  { x, y, scale }: EnlargedNote,
  palette: DiagramPalette,
): string {
  const { annotation, box, line } = item;
  const leader = line ? marksToSvg([leaderMark(annotation, roundedPath(line), palette)]) : "";
  const note = drawAnnotation({ annotation, box: { ...box, x: 0, y: 0 } }, palette);
  return `${leader}<g transform="translate(${num(x)} ${num(y)}) scale(${num(scale)})">${note}</g>`;
}

/**
 * Draws an image with its alt text. A PNG gets a light background, because transparent PNGs usually assume one. In the
 * light theme, an imported drawing shows through its images.
 */
function drawImage(annotation: Annotation, { type, data }: DesignImage, box: Box, palette: DiagramPalette): string {
  const { text = "", zIndex } = annotation;
  const isSeeThrough = zIndex !== undefined && palette.panel === palettes.light.panel;
  const frame = boxAttributes(box);
  const title = text.trim() === "" ? "" : `<title>${escapeXml(text.trim())}</title>`;
  const background = type === "image/png" && !isSeeThrough ? `<rect ${frame} fill="${palettes.light.canvas}"/>` : "";
  return `<g role="img">${title}${background}<image ${frame} preserveAspectRatio="none" href="data:${type};base64,${data}"/></g>`;
}
