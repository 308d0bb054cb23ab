import type { Box, Size } from "#src/core/design/geometry/box.ts";
import { truncateToWidth, wrapText } from "#src/core/design/geometry/wrap-text.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import {
  type CaptionSource,
  cardScales,
  hasMetricText,
  headerColumns,
  layoutCaption,
  layoutName,
  type NameLayout,
  type NameOptions,
  type NameSpace,
  nameSpaceOf,
} from "./card-layout.ts";
import { tileSize } from "./tile-shapes.ts";

export const descriptionFont = { size: 13, lineHeight: 16 } as const;
const maxDescriptionLines = 20;
/** The height of a tile above the name, with its gap. */
const stackedTileHeight = tileSize + 6;

interface CardText extends CaptionSource {
  readonly name: string;
  readonly description?: string | undefined;
}

/** Boxes are relative to the card's top left corner. */
interface CardContent {
  /** True if the tile is above the text, and both are centered. */
  readonly isStacked: boolean;
  readonly tile: Box | null;
  /** Contains the name, the description, and the caption, from the top. */
  readonly text: Box;
  readonly name: NameLayout;
  readonly description: readonly string[];
  readonly caption: string;
  /** Shares its space with the card's numbers. */
  readonly lastLine: string;
}

/** Returns the height at which a card shows its whole description. The default height has space for one line. */
export function cardHeightFor(description: string | undefined, width: number): number {
  const { textLeft, textRight } = headerColumns.whole;
  const lines = wrapDescription(description, width - textLeft - textRight, maxDescriptionLines);
  return nodeSize.height + Math.max(0, lines.length - 1) * descriptionFont.lineHeight;
}

/** Positions the tile and text of a card of any size, for the canvas and for exports. */
export function layoutCard(card: CardText, size: Size, options: NameOptions): CardContent {
  const { level, isSketch } = options;
  const { width, height } = size;
  const columns = headerColumns[level];
  const isStacked = height >= 0.8 * width && height >= cardHeightFor(card.description, width) + stackedTileHeight;
  const tileHeight = isStacked && columns.tile > 0 ? stackedTileHeight : 0;
  const extraHeight = height - nodeSize.height;
  const standard = nameSpaceOf(options);
  const space: NameSpace = {
    spareWidth: isStacked ? 0 : standard.spareWidth,
    width: isStacked ? width - 12 : standard.width + width - nodeSize.width,
    height: standard.height + extraHeight - tileHeight,
  };
  const { name, description, usedHeight } = fitText(card, space, options);

  const captionHeight = cardScales[level].fontSize + 3;
  const isStandard = extraHeight === 0 && description.length === 0;
  const [caption, lastLine] = layoutCaption(card, name, options, {
    width: isStacked ? space.width : width - 49,
    ...(!isStandard && { hasLine: usedHeight + captionHeight <= (card.isSource ? height - tileHeight : space.height) }),
  });
  const textHeight = usedHeight + (caption === "" ? 0 : captionHeight);
  const headerHeight = cardScales[level].headerHeight + extraHeight + (hasMetricText(level) ? 7 : 2);
  const middle = (isSketch || card.isSource ? height : headerHeight) / 2;
  const top = middle - (tileHeight + textHeight) / 2;
  const gained = name.hasTile ? 0 : space.spareWidth;
  const left = isStacked ? 6 : columns.textLeft - gained;
  const text = { x: left, y: top + tileHeight, width: space.width + gained, height: textHeight };
  return { isStacked, tile: placeTile(), text, name, description, caption, lastLine };

  function placeTile(): Box | null {
    const { tile, tileLeft } = columns;
    if (tile === 0) return null;
    if (isStacked) return { x: (width - tileSize) / 2, y: top, width: tileSize, height: tileSize };
    return { x: tileLeft, y: name.hasTile ? middle - tile / 2 : Math.min(top, 14) - tile, width: tile, height: tile };
  }
}

/** On a full card, the name gives up one line for the description. On a compact card, the name comes first. */
function fitText(card: CardText, space: NameSpace, options: NameOptions) {
  const { lineHeight } = descriptionFont;
  const minNameHeight = nameSpaceOf(options).height - (options.level === "whole" ? lineHeight : 0);
  const wanted = wrapDescription(card.description, space.width, maxDescriptionLines).length * lineHeight;
  const name = layoutName(card.name, options, { ...space, height: Math.max(minNameHeight, space.height - wanted) });
  const nameHeight = name.lines.length * name.lineHeight;
  const lineCount = headerColumns[options.level].tile > 0 ? Math.floor((space.height - nameHeight) / lineHeight) : 0;
  const description = wrapDescription(card.description, space.width, lineCount);
  return { name, description, usedHeight: nameHeight + description.length * lineHeight };
}

function wrapDescription(text: string | undefined, width: number, maxLines: number): readonly string[] {
  if (text === undefined || maxLines < 1) return [];
  const lines = wrapText(text, descriptionFont, width).flatMap((paragraph) => paragraph.lines);
  if (lines.length <= maxLines) return lines;
  return [...lines.slice(0, maxLines - 1), truncateToWidth(`${lines[maxLines - 1]}…`, descriptionFont, width)];
}
