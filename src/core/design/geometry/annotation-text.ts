import { memoize } from "#src/core/util/memoize.ts";
import { lastInteger } from "#src/core/util/numbers.ts";
import type { Annotation } from "../document.ts";
import { isShapeAnnotation } from "../style/shape-annotations.ts";
import { type Box, type Size, zeroPoint } from "./box.ts";
import { exactFont } from "./exact-text.ts";
import { fitTextWidth, maxTextEms } from "./fit-text-width.ts";
import { layoutText, type TextFont, type TextLayout, textFonts, wordCount } from "./layout-text.ts";

export const annotationPadding = {
  note: { top: 10, left: 15, right: 12 },
  text: { top: 0, left: 0, right: 0 },
  frame: { top: 6, left: 8, right: 8 },
  freehand: { top: 0, left: 0, right: 0 },
  arrow: { top: 0, left: 0, right: 0 },
  image: { top: 10, left: 12, right: 12 },
} as const;

export const defaultAnnotationSize = {
  note: { width: 220, height: 110 },
  text: { width: 220, height: 22 },
  frame: { width: 320, height: 200 },
  freehand: { width: 0, height: 0 },
  arrow: { width: 0, height: 0 },
  image: { width: 320, height: 200 },
} as const;

export function annotationFontOf({ textSize = "small", shows, fontSize, bold = false }: Annotation): TextFont {
  if (fontSize !== undefined) return { size: fontSize, lineHeight: exactFont.lineHeight * fontSize, isBold: bold };
  return { ...textFonts[textSize], stepScale: shows === "steps" ? 1 : undefined };
}

/** Returns true for text that the user hasn't resized. Text without a size style wraps at the default width. */
export function fitsContent(annotation: Annotation): boolean {
  const { type, textSize, shows, shape, fontSize, size = defaultAnnotationSize.text } = annotation;
  if ((shape ?? fontSize) !== undefined) return false;
  const { width, height } = defaultAnnotationSize.text;
  return type === "text" && (textSize ?? shows) !== undefined && size.width === width && size.height === height;
}

function layOutAt(annotation: Annotation, width: number, font = annotationFontOf(annotation)): TextLayout {
  const { type, text = "" } = annotation;
  const { left, right } = annotationPadding[type];
  return layoutText(text, font, width - left - right);
}

/** The editor stores the default size for a new annotation, so that size doesn't count as set. */
function hasDefaultSize({ type, size }: Annotation): boolean {
  const { width, height } = defaultAnnotationSize[type];
  return size === undefined || (size.width === width && size.height === height);
}

/** Returns the width that a note or text annotation needs for its tables, headings, and longest word. */
export function annotationTextWidth(annotation: Annotation, minWidth: number): number {
  const { type, shape, fontSize } = annotation;
  if ((type !== "note" && type !== "text") || (shape ?? fontSize) !== undefined) return minWidth;
  const { left, right } = annotationPadding[type];
  return left + right + fitTextWidth(annotation.text ?? "", annotationFontOf(annotation), minWidth - left - right);
}

/** Returns the height that a note or text annotation needs for its text. */
export function annotationTextHeight(annotation: Annotation, width: number): number {
  return paddedHeight(annotation, layOutAt(annotation, width));
}

function paddedHeight({ type }: Annotation, { height }: TextLayout): number {
  return type === "note" || type === "text" ? Math.ceil(height) + 2 * annotationPadding[type].top : 0;
}

interface Measured {
  readonly layout: TextLayout;
  readonly size: Size;
}

const measure = memoize((annotation: Annotation): Measured => {
  if (fitsContent(annotation)) {
    const font = annotationFontOf(annotation);
    const text = annotation.text || " ";
    const layout = layoutText(text, font, fitTextWidth(text, font, maxTextEms * font.size), true);
    return {
      layout,
      size: { width: Math.ceil(Math.max(font.size, layout.width)), height: Math.ceil(layout.height) },
    };
  }
  const stored = annotation.size ?? defaultAnnotationSize[annotation.type];
  const { height } = stored;
  const width = hasDefaultSize(annotation) ? annotationTextWidth(annotation, stored.width) : stored.width;
  const layout = layOutAt(annotation, width);
  // A shape shrinks its text instead of growing.
  const minHeight = isShapeAnnotation(annotation) ? 0 : paddedHeight(annotation, layout);
  return { layout, size: { width, height: Math.max(height, minHeight) } };
});

/** Returns the size of the content, or else the set or default size increased to fit the text. */
export function annotationSize(annotation: Annotation): Size {
  // Text with an exact font size overflows.
  if (annotation.fontSize !== undefined) return annotation.size ?? defaultAnnotationSize[annotation.type];
  return measure(annotation).size;
}

/** Returns the largest text scale at which the text fits its box and breaks no word, up to a font size. */
export function wholeTextScale(annotation: Annotation, box: Size, maxFontSize: number): number {
  if (annotation.fontSize !== undefined) return 1;
  const { size } = textFonts.small;
  const isWhole = (fontSize: number): boolean => {
    const layout = layOutScaled(annotation, box, fontSize / size);
    return paddedHeight(annotation, layout) <= box.height && wordCount(layout) <= wordCount(measure(annotation).layout);
  };
  return (isWhole(maxFontSize) ? maxFontSize : lastInteger(size, Math.floor(maxFontSize), isWhole)) / size;
}

/** Lays out an annotation's whole text in a box. `maxScale` enlarges small text that has no table or code block. */
export function fitAnnotationText(annotation: Annotation, box: Size, maxScale: number): TextLayout {
  const scale = maxScale > 1 ? wholeTextScale(annotation, box, maxScale * textFonts.small.size) : 1;
  return layOutScaled(annotation, box, scale);
}

function layOutScaled(annotation: Annotation, box: Size, scale: number): TextLayout {
  const { layout, size } = measure(annotation);
  const font = annotationFontOf(annotation);
  const fontSize = textFonts.small.size * scale;
  if (fontSize <= font.size || fitsContent(annotation) || layout.panels.length > 0)
    return box.width === size.width ? layout : layOutAt(annotation, box.width);
  const lineHeight = Math.max(textFonts.small.lineHeight, 1.15 * fontSize);
  const stepScale = font.stepScale && scale;
  const enlarged = layOutAt(annotation, box.width, { ...font, size: fontSize, lineHeight, stepScale });
  const { top } = annotationPadding[annotation.type];
  return { ...enlarged, lines: enlarged.lines.map((line) => ({ ...line, y: line.y - top + top / scale })) };
}

/** Returns an annotation's box relative to its container, or to the node that it's pinned to. */
export function relativeBoxOf(annotation: Annotation): Box {
  return { ...zeroPoint, ...annotation.position, ...annotationSize(annotation) };
}
