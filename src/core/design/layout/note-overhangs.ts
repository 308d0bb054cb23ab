import type { Design } from "../document.ts";
import { annotationSize } from "../geometry/annotation-text.ts";
import { shownSize } from "../geometry/shown-size.ts";
import type { IsContainer } from "../kind-directory.ts";
import type { Overhang } from "./grid-boxes.ts";

/** Returns how far each node's pinned notes extend beyond it, by node ID. */
export function noteOverhangs({ nodes, annotations }: Design, isContainer: IsContainer): ReadonlyMap<string, Overhang> {
  const overhangs = new Map<string, Overhang>();
  for (const annotation of annotations.values()) {
    const { pinnedTo = "", position } = annotation;
    const node = nodes.get(pinnedTo);
    if (node === undefined || position === undefined) continue;
    const [note, size, known] = [annotationSize(annotation), shownSize(node, isContainer), overhangs.get(pinnedTo)];
    const marginOn = (axis: "x" | "y", length: "width" | "height"): Overhang["x"] => ({
      before: Math.ceil(Math.max(known?.[axis].before ?? 0, -position[axis])),
      after: Math.ceil(Math.max(known?.[axis].after ?? 0, position[axis] + note[length] - size[length])),
    });
    overhangs.set(pinnedTo, { x: marginOn("x", "width"), y: marginOn("y", "height") });
  }
  return overhangs;
}
