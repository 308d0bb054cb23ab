import type { BoxesById } from "#src/core/design/geometry/box.ts";
import { type Box, bottomOf, overlaps, rightOf } from "./geometry/box.ts";

/** Gap between a displaced box and the box that displaced it. */
const gap = 28;

/**
 * Pushes boxes that a grown container now overlaps right or down, whichever is shorter, and cascades to any boxes they
 * overlap. Returns only the moved boxes.
 * @param grown each container with its box before it grew
 */
export function resolveOverlaps(
  boxes: BoxesById,
  grown: readonly { readonly id: string; readonly before?: Box }[],
): BoxesById {
  const current = new Map(boxes);
  const moved = new Map<string, Box>();
  const queue = [...grown];
  // Boxes move only right or down, so the cascade ends. The iteration limit guards against designs that already have
  // overlaps.
  for (let rounds = boxes.size * 4; rounds > 0; rounds -= 1) {
    const next = queue.shift();
    const pusher = next === undefined ? undefined : current.get(next.id);
    if (next === undefined || pusher === undefined) break;
    for (const [id, box] of current) {
      if (id === next.id || !overlaps(box, pusher) || (next.before && overlaps(box, next.before))) continue;
      const right = rightOf(pusher) + gap;
      const below = bottomOf(pusher) + gap;
      const shifted = right - box.x < below - box.y ? { ...box, x: right } : { ...box, y: below };
      current.set(id, shifted);
      moved.set(id, shifted);
      queue.push({ id });
    }
  }
  return moved;
}
