import type { MarkedScene } from "#src/analysis/comparison/marks/change-marks.ts";
import { inViewOf, type MarkedChanges } from "#src/analysis/comparison/marks/marked-changes.ts";
import { layoutRemovedItems } from "#src/analysis/comparison/marks/removed-items.ts";
import { withAllExpanded } from "#src/core/design/collapse/set-collapsed.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Scene } from "#src/core/design/geometry/scene.ts";

interface ChangeOptions {
  readonly isContainer: (kind: string) => boolean;
  readonly isExpanded: boolean;
  /** An image of a selection leaves out the removed items. */
  readonly isSelection: boolean;
}

/** Positions an image's removed items, before its labels are placed around them. */
export function layoutChanges(
  diagram: Design,
  scene: Scene,
  marked: MarkedChanges,
  { isContainer, isExpanded, isSelection }: ChangeOptions,
): Pick<MarkedScene, "changes" | "removed" | "boxes"> {
  const { earlier, markers } = inViewOf(diagram, marked);
  const changes = {
    earlier: isExpanded ? withAllExpanded(earlier, isContainer) : earlier,
    markers: new Map([...markers].filter(([, { changeType }]) => !isSelection || changeType !== "gone")),
  };
  const notes = scene.annotations.flatMap(({ annotation, box }) => (annotation.type === "frame" ? [] : box));
  const boxes = new Map([
    ...scene.nodeBoxes,
    ...scene.containers.map(({ id, box }) => [id, box] as const),
    ...scene.annotations.map(({ annotation, box }) => [annotation.id, box] as const),
  ]);
  return { changes, boxes, removed: layoutRemovedItems(changes, scene.nodeBoxes, notes) };
}
