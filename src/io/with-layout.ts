import { moveNodes } from "#src/core/design/commands/move-nodes.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { placeMissing } from "#src/core/design/quick-layout.ts";

/** Positions every node and note that has no position, and sizes the containers. */
export function withLayout(design: Design, _sourceBoxes?: ReadonlyMap<string, Box>): Design {
  const moved = moveNodes(design, placeMissing(design));
  return moved.ok ? moved.value : design;
}
