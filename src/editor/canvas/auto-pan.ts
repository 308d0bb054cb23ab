import type { Position } from "#src/core/design/document.ts";
import { type Box, bottomOf, rightOf } from "#src/core/design/geometry/box.ts";

/** React Flow auto-pans if a drag is within this many pixels of the canvas border. */
const autoPanZone = 40;
/** A drag within this many pixels of the border always starts auto-panning. */
const forcePanZone = 8;

/**
 * Returns true if auto-panning can start. A drag that begins near the border doesn't pan, so the user can adjust a node
 * there.
 */
export function canStartAutoPan({ x, y }: Position, frame: Box): boolean {
  const nearest = Math.min(x - frame.x, y - frame.y, rightOf(frame) - x, bottomOf(frame) - y);
  return nearest >= autoPanZone || nearest <= forcePanZone;
}
