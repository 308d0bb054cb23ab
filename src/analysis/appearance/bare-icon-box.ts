import type { DesignNode } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { layoutCard } from "./card-content.ts";

/** Returns the icon's box within a card without metrics. Undefined if the card has a face, which lines must end at. */
export function bareIconBox({ cardStyle, highlight, collapsed, description, size }: DesignNode): Box | undefined {
  if (cardStyle !== "icon" || highlight !== undefined || collapsed === true) return undefined;
  const card = { name: "", subtitle: "", description, cardStyle };
  return layoutCard(card, size ?? nodeSize, { level: "whole", isSketch: true }).tile ?? undefined;
}
