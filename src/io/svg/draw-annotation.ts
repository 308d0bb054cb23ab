import { type DiagramPalette, palettes, swatchOf } from "#src/core/appearance/palette.ts";
import type { Annotation, DesignImage } from "#src/core/design/document.ts";
import { annotationFont, annotationPadding, wrapAnnotationText } from "#src/core/design/geometry/annotation-text.ts";
import { arrowSize, tipOf } from "#src/core/design/geometry/arrow-heads.ts";
import type { Box, LineSegment } from "#src/core/design/geometry/box.ts";
import type { SceneAnnotation } from "#src/core/design/geometry/scene.ts";
import { truncateToWidth } from "#src/core/design/geometry/wrap-text.ts";
import { dashes, drawArrowhead } from "./draw-edge.ts";
import { escapeXml, num, svgText } from "./svg-text.ts";

/** Draws a note, text, image, frame, freehand stroke, or standalone arrow. `textScale` enlarges only its text. */
export function drawAnnotation(
  { annotation, box, line, image }: SceneAnnotation,
  palette: DiagramPalette,
  textScale = 1,
): string {
  const { points = [], penWidth = 2, type, colour: color } = annotation;
  const swatch = color === undefined ? undefined : swatchOf(color, palette);
  const frame = `x="${num(box.x)}" y="${num(box.y)}" width="${num(box.width)}" height="${num(box.height)}"`;
  switch (type) {
    case "note":
      return `<g>${drawLeaderLine(line, swatch?.ink ?? palette.edge)}<rect ${frame} rx="2" ${swatch === undefined ? `fill="${palette.track}" fill-opacity="0.55"` : `fill="${swatch.fill}"`}/><rect x="${num(box.x)}" y="${num(box.y)}" width="3" height="${num(box.height)}" fill="${swatch?.ink ?? palette.edge}"/>${drawText(annotation, box, textScale, palette.ink)}</g>`;
    case "text":
      return drawText(annotation, box, textScale, swatch?.ink ?? palette.ink);
    case "frame":
      return `<g><rect ${frame} rx="4" fill="none" stroke="${palette.edge}" stroke-dasharray="2 4"/>${drawText(annotation, box, textScale, palette.muted)}</g>`;
    case "freehand":
      return points.length < 4
        ? ""
        : `<path d="${freehandPath(annotation, box)}" fill="none" stroke="${swatch?.ink ?? palette.ink}" stroke-width="${num(penWidth)}" stroke-linecap="round" stroke-linejoin="round"/>`;
    case "arrow":
      return line === undefined ? "" : drawArrow(annotation, line, textScale, palette);
    case "image":
      return image === undefined
        ? `<g><rect ${frame} rx="4" fill="none" stroke="${palette.edge}" stroke-dasharray="2 4"/>${drawText(annotation, box, textScale, palette.muted)}</g>`
        : drawImage(annotation, image, frame);
  }
}

/**
 * Draws an image with its alt text. A PNG gets a light background in both themes, because transparent PNGs usually
 * assume one.
 */
function drawImage({ text = "" }: Annotation, { type, data }: DesignImage, frame: string): string {
  const title = text.trim() === "" ? "" : `<title>${escapeXml(text.trim())}</title>`;
  const background = type === "image/png" ? `<rect ${frame} fill="${palettes.light.canvas}"/>` : "";
  return `<g role="img">${title}${background}<image ${frame} preserveAspectRatio="none" href="data:${type};base64,${data}"/></g>`;
}

function drawLeaderLine(line: LineSegment | undefined, ink: string): string {
  if (line === undefined) return "";
  const [from, to] = line;
  return `<path d="M${num(from.x)} ${num(from.y)}L${num(to.x)} ${num(to.y)}" stroke="${ink}" stroke-width="2" stroke-opacity="0.55"/>`;
}

/** Draws a standalone arrow with a centered label. The dotted line and open heads distinguish it from a connection. */
function drawArrow(
  { heads = "end", text = "" }: Annotation,
  line: LineSegment,
  textScale: number,
  palette: DiagramPalette,
): string {
  const [from, to] = line;
  const tips = [heads === "none" ? null : tipOf(line), heads === "both" ? tipOf([to, from]) : null];
  const label = text.replace(/\s+/g, " ").trim();
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 - 6 };
  return [
    `<path d="M${num(from.x)} ${num(from.y)}L${num(to.x)} ${num(to.y)}" fill="none" stroke="${palette.muted}" stroke-width="${arrowSize.line}"${dashes.dotted}/>`,
    ...tips.map((tip) => (tip === null ? "" : drawArrowhead(tip, "open", arrowSize.head, palette.muted))),
    label === ""
      ? ""
      : svgText(middle.x, middle.y, label, {
          size: annotationFont.size * textScale,
          ink: palette.ink,
          align: "middle",
        }),
  ].join("");
}

/** Wraps an annotation's text. Enlarged text ends in an ellipsis if it outgrows the box. */
export function fitAnnotationText(annotation: Annotation, box: Box, scale: number) {
  const { top, left, right } = annotationPadding[annotation.type];
  const width = (box.width - left - right) / scale;
  const all = wrapAnnotationText(annotation, width + left + right).flatMap(({ lines, isRightToLeft }) =>
    lines.map((text) => ({ text, isRightToLeft })),
  );
  const lineHeight = Math.max(annotationFont.lineHeight, 1.15 * annotationFont.size * scale);
  const count = scale === 1 ? all.length : Math.max(1, Math.floor((box.height - top) / lineHeight));
  const isTruncated = count < all.length;
  const lines = all
    .slice(0, count)
    .map((line, index) =>
      isTruncated && index === count - 1
        ? { ...line, text: truncateToWidth(`${line.text}…`, annotationFont, width) }
        : line,
    );
  return { lines, lineHeight, isTruncated };
}

/** Draws an annotation's text, aligning each paragraph by its writing direction. */
function drawText(annotation: Annotation, box: Box, scale: number, ink: string): string {
  const size = annotationFont.size * scale;
  const { top, left, right } = annotationPadding[annotation.type];
  const { lines, lineHeight } = fitAnnotationText(annotation, box, scale);
  return lines
    .map(({ text, isRightToLeft }, index) => {
      const [x, y] = [
        isRightToLeft ? box.x + box.width - right : box.x + left,
        box.y + top / scale + size + index * lineHeight,
      ];
      return svgText(x, y, text, { size, ink, isRightToLeft, align: isRightToLeft ? "right" : "left" });
    })
    .join("");
}

/**
 * Builds a freehand stroke's SVG path. Its points are relative to the annotation's position, whereas `box` starts at
 * their smallest x and y.
 */
function freehandPath({ points = [] }: Annotation, box: Box): string {
  let [left, top] = [0, 0];
  for (const [index, value] of points.entries()) {
    if (index % 2 === 0) left = Math.min(left, value);
    else top = Math.min(top, value);
  }
  let path = "";
  for (let index = 0; index + 1 < points.length; index += 2) {
    path += `${index === 0 ? "M" : "L"}${num(box.x - left + (points[index] ?? 0))} ${num(box.y - top + (points[index + 1] ?? 0))}`;
  }
  return path;
}
