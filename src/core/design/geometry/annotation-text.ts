import { sumBy } from "#src/core/util/collections.ts";
import type { Annotation } from "../document.ts";
import type { Size } from "./box.ts";
import { type Paragraph, wrapText } from "./wrap-text.ts";

/** Font metrics for annotation text on the canvas and in exports, in canvas units. */
export const annotationFont = { size: 12, lineHeight: 17 } as const;

export const annotationPadding = {
  note: { top: 10, left: 15, right: 12 },
  text: { top: 0, left: 0, right: 0 },
  frame: { top: 6, left: 8, right: 8 },
  freehand: { top: 0, left: 0, right: 0 },
  arrow: { top: 0, left: 0, right: 0 },
  image: { top: 10, left: 12, right: 12 },
} as const;

export function wrapAnnotationText({ type, text = "" }: Annotation, width: number): readonly Paragraph[] {
  const { left, right } = annotationPadding[type];
  return text === "" ? [] : wrapText(text, annotationFont, Math.max(1, width - left - right));
}

/** Returns the height that a note or text annotation needs for its text, or 0 for other types. */
export function annotationTextHeight(annotation: Annotation, width: number): number {
  if (annotation.type !== "note" && annotation.type !== "text") return 0;
  const lines = sumBy(wrapAnnotationText(annotation, width), (paragraph) => paragraph.lines.length);
  return lines * annotationFont.lineHeight + 2 * annotationPadding[annotation.type].top;
}

export const defaultAnnotationSize = {
  note: { width: 220, height: 110 },
  text: { width: 220, height: 22 },
  frame: { width: 320, height: 200 },
  freehand: { width: 0, height: 0 },
  arrow: { width: 0, height: 0 },
  image: { width: 320, height: 200 },
} as const;

/** Returns an annotation's set or default size, with the height increased to fit its text. */
export function annotationSize(annotation: Annotation): Size {
  const { width, height } = annotation.size ?? defaultAnnotationSize[annotation.type];
  return { width, height: Math.max(height, annotationTextHeight(annotation, width)) };
}
