import type { Position } from "#src/core/design/document.ts";
import { bottomOf, rightOf } from "#src/core/design/geometry/box.ts";
import type { Box } from "#src/core/design/geometry/edge-routing.ts";

export interface Guide {
  readonly axis: "x" | "y";
  readonly at: number;
  readonly from: number;
  readonly to: number;
}

export interface Alignment {
  /** Offset that moves the box to the snapped position. */
  readonly shift: Position;
  readonly guides: readonly Guide[];
}

/** Grid spacing, in canvas units. */
export const gridStep = 8;

/**
 * Snaps a box to the sides or center of a neighbor within `snapDistance`, or else to the grid. Each axis snaps
 * independently.
 */
export function align(box: Box, others: readonly Box[], snapDistance: number): Alignment {
  const x = alignAxis(box, others, snapDistance, "x");
  const y = alignAxis(box, others, snapDistance, "y");
  return { shift: { x: x.shift, y: y.shift }, guides: [...x.guides, ...y.guides] };
}

function alignAxis(
  box: Box,
  others: readonly Box[],
  snapDistance: number,
  axis: "x" | "y",
): { readonly shift: number; readonly guides: readonly Guide[] } {
  const ownPoints = snapPointsOf(box, axis);
  let best: { shift: number; at: number } | null = null;
  for (const other of others) {
    for (const snapPoint of snapPointsOf(other, axis)) {
      for (const ownPoint of ownPoints) {
        const shift = snapPoint - ownPoint;
        if (Math.abs(shift) <= snapDistance && (best === null || Math.abs(shift) < Math.abs(best.shift))) {
          best = { shift, at: snapPoint };
        }
      }
    }
  }
  if (best === null) return { shift: Math.round(box[axis] / gridStep) * gridStep - box[axis], guides: [] };
  const { at, shift } = best;
  const moved = { ...box, [axis]: box[axis] + shift };
  const aligned = others.filter((other) =>
    snapPointsOf(other, axis).some((snapPoint) => Math.abs(snapPoint - at) < 0.5),
  );
  const spans = [moved, ...aligned].map((member) =>
    axis === "x" ? [member.y, bottomOf(member)] : [member.x, rightOf(member)],
  );
  const guide = { axis, at, from: Math.min(...spans.flat()), to: Math.max(...spans.flat()) };
  return { shift, guides: [guide] };
}

function snapPointsOf(box: Box, axis: "x" | "y"): readonly [number, number, number] {
  const start = box[axis];
  const length = axis === "x" ? box.width : box.height;
  return [start, start + length / 2, start + length];
}
