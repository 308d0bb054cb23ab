import type { DesignNode } from "../document.ts";
import type { Size } from "../geometry/box.ts";
import { collapsedSize } from "../geometry/collapsed-view.ts";
import { titleIconWidth, titleInset, titleSizes } from "../geometry/container-title.ts";
import { textWidth } from "../geometry/text-width.ts";
import { emptyContainerSize, nodeSize } from "../node-sizes.ts";

export type IsContainer = (kind: string) => boolean;

/** Returns the size that a node takes up among its siblings. A collapsed container takes up one card. */
export function shownSize(node: DesignNode, isContainer: IsContainer): Size {
  if (node.collapsed === true) return collapsedSize;
  return node.size ?? (isContainer(node.kind) ? emptyContainerSize : nodeSize);
}

/** Returns the narrowest width at which a container shows its whole title and risk badge, down to a zoom of 65%. */
export function minContainerWidth({ name = "" }: DesignNode): number {
  const size = titleSizes.medium;
  const [icon, badge] = [titleIconWidth(size), size + 11];
  return Math.max(emptyContainerSize.width, Math.ceil(2 * titleInset.x + icon + textWidth(name, size) + badge));
}
