import { moveNodes } from "../commands/move-nodes.ts";
import type { Design } from "../document.ts";
import type { Box } from "../geometry/box.ts";
import { placeMissing } from "../quick-layout.ts";

export interface LayoutOptions {
  readonly isContainer: (kind: string) => boolean;
  /** The boxes of the nodes in an imported drawing, by ID. The layout follows their arrangement if it's legible. */
  readonly sourceBoxes?: ReadonlyMap<string, Box>;
}

/** Positions every node and note that has no position, and sizes the containers. */
export function withLayout(design: Design, _options: LayoutOptions): Design {
  const moved = moveNodes(design, placeMissing(design));
  return moved.ok ? moved.value : design;
}
