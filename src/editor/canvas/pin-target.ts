import type { Design, Position } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { type BoxesById, containsBox, containsPoint } from "#src/core/design/geometry/box.ts";

/**
 * Returns the node that a dropped note or image is pinned to, or null. An image that surrounds the whole node is a
 * background and isn't pinned.
 */
export function findPinTarget(
  design: Design,
  obstacles: BoxesById,
  dropped: { readonly id: string; readonly box: Box | undefined },
  point: Position,
): string | null {
  const type = design.annotations.get(dropped.id)?.type;
  if (type !== "note" && type !== "image") return null;
  for (const [id, box] of obstacles) {
    // Skip obstacles that aren't nodes, such as the note being dropped.
    if (!design.nodes.has(id)) continue;
    if (containsPoint(box, point))
      return type === "image" && dropped.box !== undefined && containsBox(dropped.box, box) ? null : id;
  }
  return null;
}
