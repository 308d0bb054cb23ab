import type { Box } from "#src/core/design/geometry/box.ts";
import { edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { findBestFitArea, withCardOverhang } from "../fit-area.ts";
import type { FlowView } from "../react-flow-viewport.ts";
import { allItemIds, boundsOfItems } from "../reveal-items.ts";
import type { Expansion } from "./expand-nodes.ts";

/** Below this zoom level, the numbers of an expanded database are hard to read. */
const minReadableZoom = 0.85;
/** Slightly smaller numbers are better than a component that is cut off or under the palette. */
const minWholeDiagramZoom = 0.75;

/**
 * Fits a database into view when it expands or changes size, and restores the view when it collapses. Returns a
 * function that stops this.
 */
export function followExpansion(tools: CanvasTools): () => void {
  let viewportBefore: ReturnType<FlowView["viewport"]> | null = null;
  return tools.canvas.subscribe(({ expansion }, { expansion: previous }) => {
    if (expansion === previous) return;
    if (expansion === null) {
      if (viewportBefore !== null) tools.view.setViewport(viewportBefore);
      return;
    }
    if (previous === null) viewportBefore = tools.view.viewport();
    const { width, height } = expansion.box;
    if (previous?.id !== expansion.id || previous.box.width !== width || previous.box.height !== height)
      fitExpansion(tools, expansion);
  });
}

/** Shows the whole diagram if that's readable, or else the database with its neighbors, or else only the database. */
export function fitExpansion(tools: CanvasTools, { id, box }: Expansion): void {
  const design = tools.session.getDesign();
  const { frame, covered } = tools.view.measureOverlays();
  const neighbors = [...edgesTo(design, id), ...edgesFrom(design, id)].flatMap((edge) => [edge.source, edge.target]);
  const boundsIfFits = (ids: readonly string[], minZoom: number): Box | null => {
    const bounds = withCardOverhang(boundsOfItems(tools, ids) ?? box);
    return findBestFitArea(frame, covered, bounds, 1).zoom >= minZoom ? bounds : null;
  };
  const bounds =
    boundsIfFits(allItemIds(tools), minWholeDiagramZoom) ?? boundsIfFits([id, ...neighbors], minReadableZoom);
  tools.view.fit(bounds ?? withCardOverhang(box), { maxZoom: 1 });
}
