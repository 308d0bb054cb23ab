import type { Annotation, ArrowEnd, Design, Position } from "./document.ts";
import { annotationSize } from "./geometry/annotation-text.ts";
import { centerOf, offsetBetween, zeroPoint } from "./geometry/box.ts";
import { nodeSize } from "./node-sizes.ts";
import { absolutePosition } from "./queries.ts";

/** Lowercase display name of each annotation type. The editor also uses it as the ID prefix of a new annotation. */
export const annotationLabels = {
  note: "note",
  text: "text",
  frame: "frame",
  freehand: "drawing",
  arrow: "arrow",
  image: "image",
} as const satisfies Readonly<Record<Annotation["type"], string>>;

/** Returns the ID of the node or annotation that an arrow end is attached to, or undefined if it's unattached. */
export const attachedItemId = (end: ArrowEnd): string | undefined => ("at" in end ? end.at : undefined);

/** Detaches each arrow end whose target fails `isRetained`, and leaves that end at the target's center. */
export function detachArrowEnds(design: Design, arrow: Annotation, isRetained: (id: string) => boolean): Annotation {
  if (arrow.ends === undefined || arrow.ends.every((end) => isRetained(attachedItemId(end) ?? arrow.id))) return arrow;
  const origin = absolutePosition(design, arrow.id) ?? zeroPoint;
  return {
    ...arrow,
    ends: arrow.ends.map((end) => {
      const attachedId = attachedItemId(end);
      return attachedId === undefined || isRetained(attachedId) ? end : centerOfItem(design, attachedId, origin);
    }),
  };
}

function centerOfItem(design: Design, id: string, origin: Position): Position {
  const position = absolutePosition(design, id) ?? origin;
  const annotation = design.annotations.get(id);
  const size = annotation ? annotationSize(annotation) : (design.nodes.get(id)?.size ?? nodeSize);
  return offsetBetween(origin, centerOf({ ...position, ...size }));
}
