import type { Design, Position } from "#src/core/design/document.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import { type BoxesById, centerOf, expandBox, overlaps } from "#src/core/design/geometry/box.ts";
import type { Box } from "#src/core/design/geometry/edge-routing.ts";
import { gridGap } from "#src/core/design/place-in-container.ts";
import { connectedNodeIds } from "#src/core/design/queries.ts";

export type Direction = "left" | "right" | "up" | "down";

const steps: Readonly<Record<Direction, Position>> = {
  left: { x: -1, y: 0 },
  right: { x: 1, y: 0 },
  up: { x: 0, y: -1 },
  down: { x: 0, y: 1 },
};

const arrowKeys: ReadonlyMap<string, Direction> = new Map([
  ["ArrowLeft", "left"],
  ["ArrowRight", "right"],
  ["ArrowUp", "up"],
  ["ArrowDown", "down"],
]);

export function directionOf(key: string): Direction | null {
  return arrowKeys.get(key) ?? null;
}

export function stepOf(direction: Direction): Position {
  return steps[direction];
}

/**
 * Returns the nearest node in a direction, preferring connected nodes, or null if there isn't one. Sideways distance
 * counts double.
 */
export function findNeighborInDirection(
  design: Design,
  boxes: BoxesById,
  from: string,
  direction: Direction,
): string | null {
  const fromBox = boxes.get(from);
  if (fromBox === undefined) return null;
  const start = centerOf(fromBox);
  const connected = connectedNodeIds(design, from);
  const step = steps[direction];
  let best: { readonly id: string; readonly cost: number } | null = null;
  for (const [id, box] of boxes) {
    const center = centerOf(box);
    if (id === from) continue;
    const forward = (center.x - start.x) * step.x + (center.y - start.y) * step.y;
    const sideways = Math.abs((center.x - start.x) * step.y) + Math.abs((center.y - start.y) * step.x);
    // Skip nodes that are more than twice as far sideways as forward. The other arrow keys reach them.
    if (forward <= 0 || sideways > 2 * forward) continue;
    const cost = forward + 2 * sideways + (connected.has(id) ? 0 : 100_000);
    if (best === null || cost < best.cost) best = { id, cost };
  }
  return best?.id ?? null;
}

/** Returns a free position next to a box in a direction, shifting sideways until it overlaps no other box. */
export function findFreePositionNextTo(boxes: readonly Box[], from: Box, direction: Direction, size: Size): Position {
  const step = steps[direction];
  const start = {
    x: from.x + from.width / 2 + step.x * (from.width / 2 + gridGap.columns + size.width / 2) - size.width / 2,
    y: from.y + from.height / 2 + step.y * (from.height / 2 + gridGap.rows + size.height / 2) - size.height / 2,
  };
  const isFree = (position: Position) => !boxes.some((box) => overlaps({ ...size, ...position }, expandBox(box, 8)));
  // Look for free space on alternating sides of the target position, instead of farther ahead.
  for (let attempt = 0; attempt < 40; attempt += 1) {
    const offset = Math.ceil(attempt / 2) * (attempt % 2 === 1 ? 1 : -1);
    const position = {
      x: start.x + Math.abs(step.y) * offset * (size.width + gridGap.columns),
      y: start.y + Math.abs(step.x) * offset * (size.height + gridGap.rows),
    };
    if (isFree(position)) return position;
  }
  return start;
}
