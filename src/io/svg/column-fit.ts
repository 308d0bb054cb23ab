import { layoutCard } from "#src/analysis/appearance/card-content.ts";
import { cardScales, detailLevelAt, detailLevels, type NodeDetailLevel } from "#src/analysis/appearance/card-layout.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { DrawnCard } from "./draw-tile.ts";

/** The space for a diagram in an 800 px column of a document, inside the image's margins. */
const columnWidth = 770;

/**
 * Returns the zoom to size text for, if a diagram is shown in a column. Titles and labels stop growing at the size of
 * the names, which have less space on cards with metrics.
 */
export function columnZoomOf({ width }: Size, isSketch: boolean): number {
  return clamp(columnWidth / width, cardScales[isSketch ? "least" : "medium"].minZoom, 1);
}

/** Returns the level, up to that of `zoom`, at which a card has the largest name and loses none of its other text. */
export function columnLevelOf({ card, node, group }: DrawnCard, size: Size, zoom: number): NodeDetailLevel {
  if (group !== undefined) return "whole";
  const text = { ...card, description: node.description };
  const layOut = (level: NodeDetailLevel) => ({
    level,
    ...layoutCard(text, size, { level, isSketch: true, keepsIcon: true }),
  });
  const whole = layOut("whole");
  const compact = detailLevels.slice(1, detailLevels.indexOf(detailLevelAt(zoom)) + 1).map(layOut);
  return compact
    .filter(
      ({ caption, description }) => caption === whole.caption && description.fontSize >= whole.description.fontSize,
    )
    .filter(({ data }) => !card.data || (data.lines.length > 0 && data.fontSize >= whole.data.fontSize))
    .reduce((best, next) => (next.name.fontSize > best.name.fontSize ? next : best), whole).level;
}
