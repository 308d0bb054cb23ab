import type { CardAppearance } from "#src/analysis/appearance/card-appearance.ts";
import { layoutCard } from "#src/analysis/appearance/card-content.ts";
import type { NodeDetailLevel } from "#src/analysis/appearance/card-layout.ts";
import { layoutIcon } from "#src/analysis/appearance/icon-layout.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import { iconBoxOf, iconNameSize } from "#src/core/design/geometry/icon-box.ts";
import type { DrawnCard } from "./draw-tile.ts";

interface PrintOptions {
  readonly level: NodeDetailLevel;
  readonly isSketch: boolean;
  /** The smallest legible font size, in canvas units. */
  readonly minFontSize: number;
}

/** Omits a store's entities if they'd be too small to read on paper. The full report lists them in a table. */
export function printedCard({ card, node }: DrawnCard, size: Size, options: PrintOptions): CardAppearance {
  if (!card.data) return card;
  const { level, isSketch, minFontSize } = options;
  const text = { ...card, description: node.description };
  const { data } = iconBoxOf(node)
    ? layoutIcon(node, card, { level, isSketch, nameSize: iconNameSize })
    : layoutCard(text, size, { level, isSketch, keepsIcon: false });
  return data.fontSize < minFontSize ? { ...card, data: "" } : card;
}
