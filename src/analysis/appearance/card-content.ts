import type { Box, Size } from "#src/core/design/geometry/box.ts";
import { descriptionFont, wrapDescription } from "#src/core/design/geometry/icon-box.ts";
import { type FittedText, shrinkToFit } from "#src/core/design/geometry/shrink-to-fit.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import {
  type CaptionSource,
  cardScales,
  columnsOf,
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

/** The height of a tile above the name, with its gap. */
const stackedTileHeight = tileSize + 6;

interface CardText extends CaptionSource {
  readonly name: string;
  readonly description?: string | undefined;
  readonly data?: string | undefined;
  readonly count?: string | undefined;
}

/** Boxes are relative to the card's top left corner. */
interface CardContent {
  /** True if the tile is above the text, and both are centered. */
  readonly isStacked: boolean;
  readonly tile: Box | null;
  /** Contains the name, the description, the data, and the caption, from the top. */
  readonly text: Box;
  readonly name: NameLayout;
  readonly description: FittedText;
  readonly data: FittedText;
  readonly caption: string;
  /** The box of the machine count, whose text is at its right end. Null if the name leaves no space. */
  readonly count: Box | null;
}

/** Returns the height at which a card shows its whole description. The default height has space for one line. */
export function cardHeightFor(description: string | undefined, width: number): number {
  const { textLeft, textRight } = headerColumns.whole;
  const lines = wrapDescription(description, width - textLeft - textRight);
  return nodeSize.height + Math.max(0, lines.length - 1) * descriptionFont.lineHeight;
}

/** Positions the tile and text of a card of any size, for the canvas and for exports. */
export function layoutCard(card: CardText, size: Size, options: NameOptions): CardContent {
  const { level, isSketch } = options;
  const { width, height } = size;
  const columns = columnsOf(options);
  const isStacked = height >= 0.8 * width && height >= cardHeightFor(card.description, width) + stackedTileHeight;
  const tileHeight = isStacked && columns.tile > 0 ? stackedTileHeight : 0;
  const extraHeight = height - nodeSize.height;
  const standard = nameSpaceOf(options);
  const space: NameSpace = {
    spareWidth: isStacked ? 0 : standard.spareWidth,
    width: isStacked ? width - 12 : standard.width + width - nodeSize.width,
    height: standard.height + extraHeight - tileHeight,
  };
  const captionHeight = cardScales[level].fontSize + 3;
  // Without numbers, a caption outranks the data's second line.
  const hasCaption = card.subtitle !== "" && hasMetricText(level);
  const reservedHeight = isSketch && hasCaption && dataOf(card, options) !== "" ? captionHeight : 0;
  const textSpace = { ...space, height: space.height - reservedHeight };
  const { name, description, data, usedHeight } = fitText(card, textSpace, options);

  const isStandard = extraHeight === 0 && description.lines.length + data.lines.length === 0;
  const captionSpace = {
    width: isStacked ? space.width : width - 49,
    ...(!isStandard && { hasLine: usedHeight + captionHeight <= space.height }),
  };
  const gained = name.hasTile ? 0 : space.spareWidth;
  const left = isStacked ? 6 : columns.textLeft - gained;
  const countWidth = countWidthOf(card, options);
  const countLeft = width - countInset - countWidth;
  const countLine = name.lines.findIndex((line) => left + textWidth(line, name.fontSize, 600) + countGap <= countLeft);
  const isCountBeside = countWidth > 0 && (isStacked || countLine >= 0);
  const subtitle = isCountBeside ? card.subtitle : joinNonEmpty([card.count, card.subtitle], ", ");
  const caption = layoutCaption({ subtitle, zones: card.zones, note: card.note }, name, options, captionSpace);
  const textHeight = usedHeight + (caption === "" ? 0 : captionHeight);
  const headerHeight = cardScales[level].headerHeight + extraHeight + headerPadding[level];
  const middle = (isSketch ? height : headerHeight) / 2;
  const top = middle - (tileHeight + textHeight) / 2;
  const text = { x: left, y: top + tileHeight, width: space.width + gained, height: textHeight };
  const countTop = isStacked ? stackedCountTop : text.y + countLine * name.lineHeight;
  const count = isCountBeside ? { x: countLeft, y: countTop, width: countWidth, height: name.lineHeight } : null;
  return { isStacked, tile: placeTile(), text, name, description, data, caption, count };

  function placeTile(): Box | null {
    const { tile, tileLeft } = columns;
    if (tile === 0) return null;
    if (isStacked) return { x: (width - tileSize) / 2, y: top, width: tileSize, height: tileSize };
    return name.hasTile ? { x: tileLeft, y: middle - tile / 2, width: tile, height: tile } : null;
  }
}

/** Moves the name down from the card's top edge, as far as the numbers allow. */
const headerPadding = { whole: 3, medium: 5, small: 1, least: -1, tiny: 2 } as const;
const countInset = 9;
const countGap = 1;
const stackedCountTop = 4;

function countWidthOf({ count = "" }: CardText, { level }: NameOptions): number {
  return count !== "" && hasMetricText(level) ? textWidth(count, cardScales[level].fontSize) : 0;
}

/** The name gives up one line for a description and the data, which shrink if the rest of the card is too small. */
function fitText(card: CardText, space: NameSpace, options: NameOptions) {
  const { size: fontSize, lineHeight } = descriptionFont;
  const lines = wrapDescription(card.description, space.width);
  const dataText = dataOf(card, options);
  const dataHeight = dataText === "" ? 0 : lineHeight;
  const wanted = lines.length * lineHeight + dataHeight;
  const minNameHeight = Math.min(space.height, nameSpaceOf(options).height) - lineHeight;
  const name = layoutName(card.name, options, { ...space, height: Math.max(minNameHeight, space.height - wanted) });
  const nameHeight = name.lines.length * name.lineHeight;
  const rest = space.height - nameHeight;
  const { width } = space;
  const description: FittedText =
    card.description === undefined || wanted <= rest
      ? { lines, fontSize, lineHeight }
      : shrinkToFit(card.description, descriptionFont, { width, height: rest - Math.min(dataHeight, rest / 2) });
  const data = fitData(dataText, cardScales[options.level].fontSize, { width, height: rest - heightOf(description) });
  return { name, description, data, usedHeight: nameHeight + heightOf(description) + heightOf(data) };
}

const heightOf = ({ lines, lineHeight }: FittedText): number => lines.length * lineHeight;

function dataOf({ data = "" }: CardText, { level }: NameOptions): string {
  return hasMetricText(level) || level === "small" ? data : "";
}

/** Below this font size, the data wraps. */
const minDataFontSize = 11;

function fitData(text: string, largestSize: number, space: Size): FittedText {
  if (text === "") return { lines: [], fontSize: largestSize, lineHeight: 0 };
  const fontSize = Math.min(largestSize, Math.floor((2 * space.width) / textWidth(text, 1)) / 2, space.height - 2);
  if (fontSize < minDataFontSize) return shrinkToFit(text, { size: minDataFontSize + 1 }, space);
  return { lines: [text], fontSize, lineHeight: Math.min(largestSize + 3, space.height) };
}
