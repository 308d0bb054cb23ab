import { kindDirectory } from "#library/catalog.ts";
import { cardScales, detailLevelAt, type NodeDetailLevel } from "#src/analysis/appearance/card-layout.ts";
import type { Design } from "#src/core/design/document.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";

/** When zoomed far out ("far"), connections have no labels or controls, so that panning a large design stays fast. */
export type Detail = "full" | "far";

/** How much a card shows at the current zoom. A "far" card has no text, which would be too small to read. */
export type ScreenSize = NodeDetailLevel | "far";

/** A design with up to this many components is fast enough to show its names, icons, and labels at every zoom. */
const maxSmallDesignSize = 60;

const isSmallDesign = memoize(
  (nodes: Design["nodes"]): boolean =>
    sumBy([...nodes.values()], ({ kind, collapsed }) => Number(collapsed || !kindDirectory.isContainer(kind))) <=
    maxSmallDesignSize,
);

export function keepsDetail({ groups }: { readonly groups: { readonly design: Design } }): boolean {
  return isSmallDesign(groups.design.nodes);
}

export function detailAt(zoom: number, isSmall = false): Detail {
  return zoom < 0.44 && !isSmall ? "far" : "full";
}

export function sizeAt(zoom: number, isSmall = false): ScreenSize {
  return zoom < cardScales.tiny.minZoom && !isSmall ? "far" : detailLevelAt(zoom);
}

/** Returns the level for text that shows at any zoom, such as a name that the user is editing. */
export function textLevelOf(size: ScreenSize): NodeDetailLevel {
  return size === "far" ? "tiny" : size;
}
