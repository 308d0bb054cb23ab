import { annotationPadding, wholeTextScale } from "#src/core/design/geometry/annotation-text.ts";
import { textFonts } from "#src/core/design/geometry/layout-text.ts";
import type { SceneAnnotation } from "#src/core/design/geometry/scene.ts";
import { isShapeAnnotation } from "#src/core/design/style/shape-annotations.ts";
import { plainText } from "#src/core/design/text/markdown.ts";
import { lastInteger } from "#src/core/util/numbers.ts";

const { size, lineHeight } = textFonts.small;

/** Whether an annotation's whole text has no space to grow to `textScale`. */
export function isSmallNote({ annotation, box, image }: SceneAnnotation, textScale: number): boolean {
  if (textScale === 1 || annotation.type === "arrow" || image !== undefined || isShapeAnnotation(annotation))
    return false;
  if (annotation.fontSize !== undefined) return false;
  const fontSize = size * textScale;
  return wholeTextScale(annotation, box, fontSize) < fontSize / size;
}

/** Shortens a small note to the text that fits at `textScale`. The box grows to at least one line. */
export function shortenNote(item: SceneAnnotation, textScale: number): SceneAnnotation {
  const { type, text = "" } = item.annotation;
  const minHeight = Math.ceil(lineHeight * textScale) + 2 * annotationPadding[type].top;
  const box = { ...item.box, height: Math.max(item.box.height, minHeight) };
  const words = plainText(text).trim().split(/\s+/);
  const keep = (count: number): SceneAnnotation => {
    const ending = count < words.length ? "…" : "";
    return { ...item, box, annotation: { ...item.annotation, text: words.slice(0, count).join(" ") + ending } };
  };
  return keep(lastInteger(1, words.length, (count) => !isSmallNote(keep(count), textScale)));
}
