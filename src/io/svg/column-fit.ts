import { layoutCard } from "#src/analysis/appearance/card-content.ts";
import { cardScales, detailLevelAt, detailLevels, type NodeDetailLevel } from "#src/analysis/appearance/card-layout.ts";
import { iconNameSizes, largestNameSize } from "#src/analysis/appearance/icon-layout.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import { iconNameSize } from "#src/core/design/geometry/icon-box.ts";
import type { Scene } from "#src/core/design/geometry/scene.ts";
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

/** A name is 10 px in a column at this fraction of the diagram's width, with margins and labels that stick out. */
const legibleNameFraction = 10 / 750;

export const legibleSizeOf = ({ width }: Size): number => Math.ceil(legibleNameFraction * width);

/** Returns the one font size of all icons' names: as large as the column or the level needs, if there's space. */
export function iconNameSizeOf(scene: Scene, level: NodeDetailLevel, fitsColumn: boolean): number {
  const wanted = fitsColumn ? legibleSizeOf(scene.bounds) : iconNameSizes[level];
  return wanted <= iconNameSize ? iconNameSize : Math.min(wanted, largestNameSize(scene));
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
