import { type Box, distanceBetween, overlaps } from "#src/core/design/geometry/box.ts";
import { minBy } from "#src/core/util/collections.ts";

const gap = 30;
/** How far to search for free space, in steps of one box plus one gap. */
const maxRings = 12;

/** Moves a box to the nearest position that overlaps no other box. A box that overlaps nothing stays put. */
export function findFreePosition(box: Box, others: Iterable<Box>): Box {
  const occupied = [...others];
  const isFree = (candidate: Box) => !occupied.some((other) => overlaps(candidate, other));
  const step = { x: box.width + gap, y: box.height + gap };
  for (let ring = 0; ring <= maxRings; ring += 1) {
    const candidates = ringOffsets(ring).map(([column, row]) => ({
      ...box,
      x: box.x + column * step.x,
      y: box.y + row * step.y,
    }));
    const nearest = minBy(candidates.filter(isFree), (candidate) => distanceBetween(box, candidate));
    if (nearest !== undefined) return nearest;
  }
  return box;
}

/** Returns the offsets of the grid cells that form a square `ring` cells away from the center. */
function ringOffsets(ring: number): readonly (readonly [across: number, down: number])[] {
  const steps = Array.from({ length: 2 * ring + 1 }, (_, index) => index - ring);
  return steps.flatMap((row) =>
    steps
      .filter((column) => Math.max(Math.abs(column), Math.abs(row)) === ring)
      .map((column) => [column, row] as const),
  );
}
