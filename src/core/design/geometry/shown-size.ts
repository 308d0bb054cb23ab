import { maxOf } from "#src/core/util/collections.ts";
import type { DesignNode, Position } from "../document.ts";
import type { IsContainer } from "../kind-directory.ts";
import { containerPadding, emptyContainerSize, nodeSize } from "../node-sizes.ts";
import type { Box, Size } from "./box.ts";
import { zeroPoint } from "./box.ts";
import { collapsedSize } from "./collapsed-view.ts";
import { titleIconWidth, titleInset, titleSizes } from "./container-title.ts";
import { textWidth } from "./text-width.ts";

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

export function originIn(container: DesignNode | null): Position {
  return container === null ? zeroPoint : { x: containerPadding.side, y: containerPadding.top };
}

/** Returns the size at which a container fits its title and the boxes inside it. It's never below `minSize`. */
export function sizeAround(container: DesignNode, boxes: readonly Box[], minSize: Size): Size {
  const { side, bottom } = containerPadding;
  return {
    width: Math.max(minSize.width, minContainerWidth(container), ...boxes.map(({ x, width }) => x + width + side)),
    height: maxOf(boxes, ({ y, height }) => y + height + bottom, minSize.height),
  };
}
