import type { Position } from "#src/core/design/document.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import { type Box, centerOf, overlaps } from "#src/core/design/geometry/box.ts";

/** The point of the diagram at the center of the pane, in canvas units, and the scale. */
export interface Viewport extends Position {
  readonly zoom: number;
}

const zoomLimits = { min: 0.02, max: 2 } as const;

/** Below this zoom, a full card's text is smaller than 8 px, so the diagram uses compact cards. */
export const minDetailZoom = 0.6;

/** The zoom for a selected item in a diagram that's too large to read as a whole. */
const readableZoom = 0.8;

export function fitViewport(bounds: Box, pane: Size): Viewport {
  const zoom = Math.min(1, pane.width / bounds.width, pane.height / bounds.height);
  return { ...centerOf(bounds), zoom: Math.max(zoomLimits.min, zoom) };
}

/** Returns the part of the diagram that the pane shows. */
export function visibleArea({ x, y, zoom }: Viewport, pane: Size): Box {
  const [width, height] = [pane.width / zoom, pane.height / zoom];
  return { x: x - width / 2, y: y - height / 2, width, height };
}

/** Zooms around a point, which is given in pixels from the center of the pane. */
export function zoomViewport(viewport: Viewport, factor: number, around: Position = { x: 0, y: 0 }): Viewport {
  const zoom = Math.min(zoomLimits.max, Math.max(zoomLimits.min, viewport.zoom * factor));
  const shift = 1 / viewport.zoom - 1 / zoom;
  return { x: viewport.x + around.x * shift, y: viewport.y + around.y * shift, zoom };
}

/** Moves the view by a distance in pixels. Its center stays inside `bounds`, so that the diagram can't get lost. */
export function panViewport({ x, y, zoom }: Viewport, by: Position, bounds: Box): Viewport {
  const clamp = (value: number, start: number, length: number): number =>
    Math.min(start + length, Math.max(start, value));
  return {
    x: clamp(x + by.x / zoom, bounds.x, bounds.width),
    y: clamp(y + by.y / zoom, bounds.y, bounds.height),
    zoom,
  };
}

/** Returns the same viewport if the item is already visible and legible, or else one that's centered on it. */
export function revealInViewport(viewport: Viewport, item: Box, pane: Size): Viewport {
  const area = visibleArea(viewport, pane);
  const isVisible =
    item.x >= area.x &&
    item.y >= area.y &&
    item.x + item.width <= area.x + area.width &&
    item.y + item.height <= area.y + area.height;
  if (viewport.zoom < minDetailZoom) return { ...centerOf(item), zoom: readableZoom };
  return isVisible ? viewport : { ...centerOf(item), zoom: viewport.zoom };
}

const corners = ["bottom-left", "bottom-right", "top-left", "top-right"] as const;

export type Corner = (typeof corners)[number];

/** Picks the corner of `area` in which a panel avoids the selected item and covers the fewest cards. */
export function findFreeCorner(area: Box, panel: Size, cards: readonly Box[], selected: Box | null): Corner {
  const costOf = (corner: Corner): number => {
    const covered = {
      ...panel,
      x: corner.endsWith("left") ? area.x : area.x + area.width - panel.width,
      y: corner.startsWith("top") ? area.y : area.y + area.height - panel.height,
    };
    const coversSelection = selected !== null && overlaps(selected, covered);
    return cards.filter((card) => overlaps(card, covered)).length + (coversSelection ? cards.length : 0);
  };
  return corners.reduce((best, corner) => (costOf(corner) < costOf(best) ? corner : best));
}
