import { type Box, bottomOf, expandBox, overlaps, rightOf, type Size } from "#src/core/design/geometry/box.ts";
import { clamp } from "#src/core/util/numbers.ts";

/** Gap between the toolbar and other items, in pixels. The gap to the selection also clears its handles. */
const gap = 4;
const ownGap = 26;

/** Boxes that the toolbar avoids, most important first. */
interface Obstacles {
  readonly overlays: readonly Box[];
  readonly items: readonly Box[];
  readonly lines: readonly Box[];
}

/**
 * Returns a position near the selection that covers nothing, or else only lines. If there is none, the toolbar goes to
 * the top of the canvas. All values are in pixels relative to the canvas.
 */
export function placeToolbar(selection: Box, bar: Size, frame: Size, { overlays, items, lines }: Obstacles): Box {
  const top = { x: frame.width / 2, y: 2 * gap - ownGap, width: 0, height: 0 };
  return (
    findFreePosition(selection, bar, [...overlays, ...items, ...lines], frame, 120) ??
    findFreePosition(selection, bar, [...overlays, ...items], frame, 300) ??
    findFreePosition(top, bar, overlays, frame, frame.height) ?? { x: gap, y: gap, ...bar }
  );
}

/** Returns the nearest free position within `maxDistance`, preferring above to below. */
function findFreePosition(
  nodeBox: Box,
  bar: Size,
  others: readonly Box[],
  frame: Size,
  maxDistance: number,
): Box | null {
  const paddedNodeBox = expandBox(nodeBox, ownGap);
  const reach = expandBox(paddedNodeBox, 2 * maxDistance + bar.width, maxDistance + bar.height);
  const blocked = [paddedNodeBox, ...others.map((box) => expandBox(box, gap)).filter((box) => overlaps(box, reach))];
  const centeredX = nodeBox.x + nodeBox.width / 2 - bar.width / 2;
  const clampToFrame = (value: number, length: number, size: number) => clamp(value, gap, size - length - gap);
  const ys = blocked.flatMap((box) => [Math.floor(box.y - bar.height), Math.ceil(bottomOf(box))]);
  let best: { readonly box: Box; readonly distance: number } | null = null;
  for (const y of new Set(ys.map((top) => clampToFrame(top, bar.height, frame.height)))) {
    // A zoomed-out view can contain a thousand nodes, so try only nearby rows and test only the boxes in each row.
    if (
      distanceTo(paddedNodeBox, { x: centeredX, y, ...bar }, centeredX) >
      Math.min(maxDistance, best?.distance ?? maxDistance)
    )
      continue;
    const inRow = blocked.filter((other) => other.y < y + bar.height && y < bottomOf(other));
    const xs = [centeredX, ...inRow.flatMap((box) => [Math.floor(box.x - bar.width), rightOf(box)])];
    for (const x of new Set(xs.map((left) => clampToFrame(left, bar.width, frame.width)))) {
      const box = { x, y, ...bar };
      const distance = distanceTo(paddedNodeBox, box, centeredX);
      if ((best === null || distance < best.distance) && !inRow.some((other) => overlaps(other, box)))
        best = { box, distance };
    }
  }
  return best === null || best.distance > maxDistance ? null : best.box;
}

function distanceTo(paddedNodeBox: Box, box: Box, centeredX: number): number {
  const verticalGap = Math.max(0, paddedNodeBox.y - box.y - box.height, box.y - paddedNodeBox.y - paddedNodeBox.height);
  const belowPenalty = box.y > paddedNodeBox.y ? 1 : 0;
  return verticalGap + Math.abs(box.x - centeredX) / 2 + belowPenalty;
}
