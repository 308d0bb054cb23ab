import type { Position } from "#src/core/design/document.ts";
import { annotationFontOf, fitsContent, wholeTextScale } from "#src/core/design/geometry/annotation-text.ts";
import { type Box, containsBox, overlaps, rightOf } from "#src/core/design/geometry/box.ts";
import { textFonts } from "#src/core/design/geometry/layout-text.ts";
import type { Scene } from "#src/core/design/geometry/scene.ts";
import { segmentBoxes } from "#src/core/design/layout/count-overlaps.ts";
import { isShapeAnnotation } from "#src/core/design/style/shape-annotations.ts";

export interface EnlargedNote extends Box {
  readonly scale: number;
}

/** The fractions of the wanted scale to try. */
const factors = [1, 0.85, 0.7] as const;

/**
 * Grows each note and text from its top left corner into the free space around it, if its text can't reach `textScale`
 * inside its own box. Returns the new boxes by ID.
 */
export function enlargeNotes(
  scene: Scene,
  lines: readonly (readonly Position[])[],
  textScale: number,
): ReadonlyMap<string, EnlargedNote> {
  const enlarged = new Map<string, EnlargedNote>();
  if (textScale === 1) return enlarged;
  const wantedSize = textFonts.small.size * textScale;
  const items = [...scene.containers, ...scene.annotations].map(({ box }) => box);
  const taken = [...scene.nodeBoxes.values(), ...items, ...lines.flatMap(segmentBoxes)];
  for (const { annotation, box } of scene.annotations) {
    if ((annotation.type !== "note" && annotation.type !== "text") || isShapeAnnotation(annotation)) continue;
    if (annotation.fontSize !== undefined) continue;
    const { size } = annotationFontOf(annotation);
    const scaleInBox = fitsContent(annotation) ? 1 : wholeTextScale(annotation, box, wantedSize);
    const sizeInBox = Math.max(size, textFonts.small.size * scaleInBox);
    const isFree = (grown: Box): boolean =>
      rightOf(grown) <= rightOf(scene.bounds) &&
      taken.every((other) => other === box || containsBox(other, grown) || !overlaps(other, grown));
    const found = factors
      .map((factor) => (factor * wantedSize) / size)
      .filter((scale) => scale * size > 1.1 * sizeInBox)
      .map((scale): EnlargedNote => ({ ...box, width: box.width * scale, height: box.height * scale, scale }))
      .find(isFree);
    if (found === undefined) continue;
    enlarged.set(annotation.id, found);
    taken.push(found);
  }
  return enlarged;
}
