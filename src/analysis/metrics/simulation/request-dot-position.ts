import type { Position } from "#src/core/design/document.ts";
import { type BoxesById, bottomOf, manhattanDistance, routeLength } from "#src/core/design/geometry/box.ts";
import { addTo } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { AnimationLeg } from "./trace-animation.ts";

export type Routes = ReadonlyMap<string, { readonly points: readonly Position[] }>;

/** An animated request's position on the diagram, in canvas units. */
export interface RequestDot extends Position {
  readonly isWaiting: boolean;
  readonly failed: boolean;
}

/** Queued requests form a row from the node's left edge to just before its tag. Requests beyond this count overlap. */
const maxDotsPerRow = 8;
const rowStep = 9;
const inset = 10;

/**
 * Positions a request at `progress` (0 to 1) through a leg: along the edge, along the node's bottom border while in
 * service, or in the node's queue. `queuedCounts` tracks the queued dots per node. Returns null if the node or edge
 * isn't on the diagram.
 */
export function positionDot(
  { at, failed }: AnimationLeg,
  progress: number,
  routes: Routes,
  boxes: BoxesById,
  queuedCounts: Map<string, number>,
): RequestDot | null {
  if (at.type === "edge") {
    const points = routes.get(at.id)?.points;
    const point = points === undefined ? null : pointAlong(points, at.isReturn ? 1 - progress : progress);
    return point === null ? null : { ...point, isWaiting: false, failed };
  }
  const box = boxes.get(at.id);
  if (box === undefined) return null;
  if (!at.isWaiting) {
    const x = box.x + inset + progress * Math.max(0, box.width - 2 * inset);
    return { x, y: bottomOf(box), isWaiting: false, failed };
  }
  const slot = Math.min(queuedCounts.get(at.id) ?? 0, maxDotsPerRow - 1);
  addTo(queuedCounts, at.id, 1);
  return { x: box.x + inset + slot * rowStep, y: box.y, isWaiting: true, failed };
}

/** Returns the point at a fraction of a polyline's length. */
export function pointAlong(points: readonly Position[], progress: number): Position | null {
  let remaining = clamp(progress, 0, 1) * routeLength(points);
  for (let index = 1; index < points.length; index += 1) {
    const from = points[index - 1];
    const to = points[index];

    if (from === undefined || to === undefined) return null;
    const size = manhattanDistance(from, to);
    if (remaining <= size && size > 0) {
      return { x: from.x + ((to.x - from.x) * remaining) / size, y: from.y + ((to.y - from.y) * remaining) / size };
    }
    remaining -= size;
  }
  return points.at(-1) ?? null;
}
