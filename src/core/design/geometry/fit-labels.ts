import { mapValues } from "#src/core/util/collections.ts";
import type { Box } from "./box.ts";
import type { LabelShape } from "./label-shapes.ts";
import { type LabelPlacement, labelBoxes, placeLabels } from "./place-labels.ts";

/** The fractions of its size at which a label looks for free space. */
const factors = [1, 0.8, 0.64] as const;

/** Places every label of a zoomed-out diagram. One that has no free space shrinks, down to its base font size. */
export function fitLabels(
  routes: Parameters<typeof placeLabels>[0],
  labels: ReadonlyMap<string, readonly LabelShape[]>,
  obstacles: readonly Box[],
  containers: readonly Box[],
): ReadonlyMap<string, LabelPlacement<LabelShape>> {
  const placements = new Map<string, LabelPlacement<LabelShape>>();
  for (const factor of [...factors, 0]) {
    const remaining = new Map([...labels].filter(([id]) => !placements.has(id)));
    if (remaining.size === 0) break;
    const shrunk = mapValues(remaining, (shapes) => shapes.map((shape) => shrink(shape, factor)));
    const occupied = [...obstacles, ...[...placements.values()].flatMap(labelBoxes)];
    const placed = placeLabels(routes, shrunk, occupied, factor === 0 ? "cover" : "leave-out", containers);
    for (const entry of placed) placements.set(...entry);
  }
  return placements;
}

function shrink(shape: LabelShape, factor: number): LabelShape {
  if (shape.exact) return shape;
  const scale = Math.max(1, shape.scale * factor);
  const ratio = scale / shape.scale;
  return ratio === 1 ? shape : { ...shape, scale, width: shape.width * ratio, height: shape.height * ratio };
}
