import type { NodeDetailLevel } from "#src/core/appearance/card-layout.ts";

/** When zoomed far out ("far"), nodes render without text, so that panning a large design stays fast. */
export type Detail = "full" | "far";

/** How large nodes appear at the current zoom, which determines how much detail they show. */
export type ScreenSize = NodeDetailLevel | "far";

/** Minimum zoom level for each level of node detail, chosen so that names and metrics are at least 11 px. */
const sizeSteps: readonly (readonly [size: NodeDetailLevel, zoom: number])[] = [
  ["whole", 0.85],
  ["medium", 0.65],
  ["small", 0.5],
  ["least", 0.44],
];

/** The zoom levels at which nodes switch to a more detailed layout, in ascending order. */
export const minZoomLevels = sizeSteps.map(([, zoom]) => zoom).reverse();

/** Returns the lowest zoom level at which nodes show this level of detail. */
export function minZoomOf(size: NodeDetailLevel): number {
  return new Map(sizeSteps).get(size) ?? 1;
}

/** Tolerance for floating-point error in a computed zoom level. */
const epsilon = 1e-6;

export function sizeAt(zoom: number): ScreenSize {
  return sizeSteps.find(([, from]) => zoom >= from - epsilon)?.[0] ?? "far";
}
