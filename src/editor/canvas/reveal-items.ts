import type { Box } from "#src/core/design/geometry/box.ts";
import { centerOf, containsPoint, pointBox, zeroPoint } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import type { CanvasTools } from "./canvas-context.ts";
import { withCardOverhang } from "./fit-area.ts";
import type { FitOptions, FlowView } from "./react-flow-viewport.ts";

/** Returns the bounding box of the items, or null if none of them is on the canvas. A hidden item counts as its card. */
export function boundsOfItems({ canvas }: CanvasTools, ids: Iterable<string>): Box | null {
  const { boxes, removedBoxes, groups, routes } = canvas.getState();
  const cornersOf = (id: string) => routes.get(id)?.points.map(pointBox) ?? [];
  const found = [...ids].flatMap(
    (id) => boxes.get(groups.shownAs.get(id) ?? id) ?? removedBoxes.get(id) ?? cornersOf(id),
  );
  return found.length === 0 ? null : boundingBoxOf(found);
}

/** Returns the IDs of all items on the canvas, including connections and the removed items that a comparison shows. */
export function allItemIds({ canvas }: CanvasTools): readonly string[] {
  const { boxes, removedBoxes, routes } = canvas.getState();
  return [...boxes.keys(), ...removedBoxes.keys(), ...routes.keys()];
}

/** Reveals a new item together with the rest of the diagram, as long as names stay readable. */
export function revealWithDiagram(tools: CanvasTools, box: Box, isInstant?: boolean): void {
  tools.view.revealWithContext(box, boundingBoxOf([box, boundsOfItems(tools, allItemIds(tools)) ?? box]), isInstant);
}

export function fitToItems(tools: CanvasTools, ids: Iterable<string>, options?: FitOptions): void {
  const box = boundsOfItems(tools, ids);
  if (box !== null) tools.view.fit(withCardOverhang(box), options);
}

/** Pans to the items, and zooms out if they don't fit. */
export function revealItems(tools: CanvasTools, ids: Iterable<string>): void {
  const box = boundsOfItems(tools, ids);
  if (box !== null) tools.view.revealOrFit(box);
}

/** Reveals the items only if their center is out of view, so that an item dropped at the edge moves nothing. */
export function revealIfOffScreen(tools: CanvasTools, ids: Iterable<string>): void {
  const { view } = tools;
  const box = boundsOfItems(tools, ids);
  if (box === null) return;
  const center = centerOf(toScreenBox(box, view.destination()));
  // Spreading a DOMRect copies nothing.
  const { width, height } = view.measureOverlays().frame;
  if (!containsPoint({ ...zeroPoint, width, height }, center)) view.revealOrFit(box);
}

/** Converts a box from canvas units to pixels. */
export function toScreenBox(box: Box, { x, y, zoom }: ReturnType<FlowView["viewport"]>): Box {
  return { x: box.x * zoom + x, y: box.y * zoom + y, width: box.width * zoom, height: box.height * zoom };
}
