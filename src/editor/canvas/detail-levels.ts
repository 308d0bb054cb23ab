import { cardScales, detailLevelAt, type NodeDetailLevel } from "#src/core/appearance/card-layout.ts";

/** When zoomed far out ("far"), connections have no labels or controls, so that panning a large design stays fast. */
export type Detail = "full" | "far";

/** How much a card shows at the current zoom. A "far" card has no text, which would be too small to read. */
export type ScreenSize = NodeDetailLevel | "far";

export function detailAt(zoom: number): Detail {
  return zoom < 0.44 ? "far" : "full";
}

export function sizeAt(zoom: number): ScreenSize {
  return zoom < cardScales.tiny.minZoom ? "far" : detailLevelAt(zoom);
}

/** Returns the level for text that shows at any zoom, such as a name that the user is editing. */
export function textLevelOf(size: ScreenSize): NodeDetailLevel {
  return size === "far" ? "tiny" : size;
}
