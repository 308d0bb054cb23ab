import { memoize } from "#src/core/util/memoize.ts";
import type { Design, DesignNode } from "../document.ts";
import type { IsContainer } from "../kind-directory.ts";
import { iconCardSize } from "../node-sizes.ts";
import type { StyleValue } from "./style.ts";

/** Returns the nodes that can be a card or an icon. An imported outline keeps its author's look. */
export function styledComponents({ nodes }: Design, isContainer: IsContainer): readonly DesignNode[] {
  return [...nodes.values()].filter((node) => canBeIcon(node, isContainer));
}

function canBeIcon({ kind, shape, outline }: DesignNode, isContainer: IsContainer): boolean {
  return (shape ?? outline) === undefined && !isContainer(kind);
}

/** Returns the style that most components have. The design's setting breaks a tie, as in an empty design. */
export const cardStyleOf = memoize((design: Design, isContainer: IsContainer): StyleValue<"cardStyle"> => {
  const components = styledComponents(design, isContainer);
  const iconCount = components.filter(({ cardStyle }) => cardStyle === "icon").length;
  const cardCount = components.length - iconCount;
  if (iconCount === cardCount) return design.cardStyle ?? "card";
  return iconCount > cardCount ? "icon" : "card";
});

/** Gives a node that's about to join a design that design's style, unless the node states its own look. */
export function inDesignStyle(design: Design, node: DesignNode, isContainer: IsContainer): DesignNode {
  const isUnstyled = canBeIcon(node, isContainer) && (node.cardStyle ?? node.size) === undefined;
  if (!isUnstyled || cardStyleOf(design, isContainer) === "card") return node;
  return { ...node, cardStyle: "icon", size: iconCardSize };
}
