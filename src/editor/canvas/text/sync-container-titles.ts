import { catalog } from "#library/catalog.ts";
import { isHiddenGroup } from "#src/analysis/appearance/is-group.ts";
import { outlinedContainerOf, shapeTextArea } from "#src/analysis/appearance/marks/box-marks.ts";
import type { Box, BoxesById } from "#src/core/design/geometry/box.ts";
import { titleBox, titleInset, titleSizes, titleTextOf } from "#src/core/design/geometry/container-title.ts";
import { hasChanged } from "#src/editor/session/has-changed.ts";
import { type CanvasStore, isCard } from "../canvas-store.ts";
import { textLevelOf } from "../detail-levels.ts";

const settleMs = 200;

/** Returns the boxes of container titles at the current zoom, shifted to avoid crossing edges. */
export function computeTitleBoxes(canvas: CanvasStore): BoxesById {
  const { routes, boxes, size, groups } = canvas.getState();
  const polylines = [...routes.values()].map(({ points }) => points);
  const fontSize = titleSizes[textLevelOf(size)];
  const titles = new Map<string, Box>();
  for (const node of groups.design.nodes.values()) {
    const box = boxes.get(node.id);
    if (box === undefined || isCard(node) || isHiddenGroup(node)) continue;
    const outlined = outlinedContainerOf(node);
    if (outlined !== undefined) {
      titles.set(node.id, shapeTextArea(outlined.shape, box));
      continue;
    }
    const name = node.name ?? catalog.get(node.kind)?.title ?? node.id;
    titles.set(node.id, titleBox(box, titleTextOf(name, node.description), fontSize, polylines));
  }
  return titles;
}

/**
 * Keeps container titles clear of crossing edges, updating after nodes stop moving. Returns an unsubscribe function.
 */
export function syncContainerTitles(canvas: CanvasStore): () => void {
  let settleTimer: ReturnType<typeof setTimeout> | undefined;
  const updateShifts = () => {
    const { boxes, groups } = canvas.getState();
    const shifts = new Map<string, number>();
    for (const [id, { x }] of computeTitleBoxes(canvas)) {
      const shift = x - titleInset.x - (boxes.get(id)?.x ?? x);
      if (shift > 0 && groups.design.nodes.get(id)?.outline === undefined) shifts.set(id, shift);
    }
    canvas.setState({ titleShifts: shifts });
  };
  updateShifts();
  const stop = canvas.subscribe((state, before) => {
    if (!hasChanged(state, before, ["routes", "boxes", "size"])) return;
    clearTimeout(settleTimer);
    settleTimer = setTimeout(updateShifts, settleMs);
  });
  return () => {
    clearTimeout(settleTimer);
    stop();
  };
}
