import { cardScales } from "#src/analysis/appearance/card-layout.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import { areaOf, type Box, containsBox, overlaps, zeroPoint } from "#src/core/design/geometry/box.ts";
import { maxOf, unique } from "#src/core/util/collections.ts";

/** Margin around a fitted diagram, in pixels. It can shrink to `minMargin` if space is tight. */
const defaultMargin = { x: 12, y: 16 };
const minMargin = 4;
const tagMargin = 12;
/** Zoom to fit can shrink its margins to zoom in by this extra fraction, if that makes nodes show more detail. */
const maxZoomGrowth = 0.05;

interface FitArea {
  readonly box: Box;
  readonly zoom: number;
}

/**
 * Finds the uncovered area in which a diagram of the given size appears largest, and the zoom level for it. Positions
 * and sizes are in pixels relative to the canvas.
 */
export function findBestFitArea(frame: Size, covered: readonly Box[], diagram: Size, maxZoom: number): FitArea {
  const edges = (length: number, boundsOf: (box: Box) => readonly [number, number]) =>
    unique([0, length, ...covered.flatMap(boundsOf)])
      .filter((edge) => edge >= 0 && edge <= length)
      .sort(ascending);
  const xs = edges(frame.width, ({ x, width }) => [x, x + width]);
  const ys = edges(frame.height, ({ y, height }) => [y, y + height]);
  const free: Box[] = [];
  for (const [left, x] of xs.entries())
    for (const right of xs.slice(left + 1))
      for (const [top, y] of ys.entries())
        for (const bottom of ys.slice(top + 1)) {
          const box = { x, y, width: right - x, height: bottom - y };
          if (!covered.some((second) => overlaps(box, second))) free.push(box);
        }
  // Skip small areas. A wide diagram might be slightly larger in the strip below the toolbars, but users don't look
  // there.
  const minArea = maxOf(free, areaOf) / 2;
  let best: FitArea = { box: { x: 0, y: 0, ...frame }, zoom: 0 };
  for (const box of free.filter((first) => areaOf(first) >= minArea)) {
    const zoom = Math.min(maxZoom, zoomToFit(box, diagram, defaultMargin.x, defaultMargin.y));
    const isLarger = zoom > best.zoom || (zoom === best.zoom && areaOf(box) > areaOf(best.box));
    if (isLarger) best = { box, zoom };
  }
  return { box: best.box, zoom: roundUpToDetailLevel(best, diagram) };
}

/** How far a card's tags and stacked instances extend beyond its box, in canvas units. A tag below also uses the margin. */
const cardOverhang = { top: 18, right: 8, bottom: 8 };

export function withCardOverhang({ x, y, width, height }: Box): Box {
  return {
    x,
    y: y - cardOverhang.top,
    width: width + cardOverhang.right,
    height: height + cardOverhang.top + cardOverhang.bottom,
  };
}

/** Returns true if a box is inside the canvas and no overlay covers any of it. */
export function isUncovered(box: Box, frame: Size, covered: readonly Box[]): boolean {
  return (
    containsBox({ ...zeroPoint, width: frame.width, height: frame.height }, box) &&
    !covered.some((overlay) => overlaps(box, overlay))
  );
}

function roundUpToDetailLevel({ box, zoom }: FitArea, diagram: Size): number {
  const next = [cardScales.tiny, cardScales.small, cardScales.medium, cardScales.whole]
    .map(({ minZoom }) => minZoom)
    .find((threshold) => threshold > zoom && threshold <= zoom * (1 + maxZoomGrowth));
  // Below full detail, the bottleneck tag hangs under its card and needs more vertical margin.
  const verticalMargin = next === cardScales.whole.minZoom ? minMargin : tagMargin;
  return next !== undefined && next <= zoomToFit(box, diagram, minMargin, verticalMargin) ? next : zoom;
}

function zoomToFit(box: Box, { width, height }: Size, marginX: number, marginY: number): number {
  return Math.min((box.width - 2 * marginX) / Math.max(1, width), (box.height - 2 * marginY) / Math.max(1, height));
}

const ascending = (first: number, second: number) => first - second;
