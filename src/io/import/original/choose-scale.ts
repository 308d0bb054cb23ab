import { kindDirectory } from "#library/catalog.ts";
import { layoutCard } from "#src/analysis/appearance/card-content.ts";
import { fitsShapeText } from "#src/analysis/appearance/marks/box-marks.ts";
import { minSizeOf } from "#src/analysis/editing/drawing/resize-item.ts";
import type { DesignNode, Position } from "#src/core/design/document.ts";
import {
  areaOf,
  type Box,
  boxAround,
  centerOf,
  expandBox,
  overlaps,
  type Size,
} from "#src/core/design/geometry/box.ts";
import { descriptionFont, descriptionHeightAt } from "#src/core/design/geometry/icon-box.ts";
import { textSizes } from "#src/core/design/geometry/layout-text.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { iconCardSize, nodeSize } from "#src/core/design/node-sizes.ts";
import type { StyleValue } from "#src/core/design/style/style.ts";
import { maxOf, minBy, sumBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { DrawnAppearance } from "./drawn-items.ts";

export interface DrawnNode {
  readonly node: DesignNode;
  readonly appearance: DrawnAppearance;
}

export const scalePoint = ({ x, y }: Position, scale: number): Position => ({ x: x * scale, y: y * scale });

export function scaleBox(box: Box, scale: number): Box {
  return { ...scalePoint(box, scale), width: Math.max(1, box.width * scale), height: Math.max(1, box.height * scale) };
}

/** Large text is bold and wide, so it starts close to its own size. */
export function nearestTextSize(fontSize: number): StyleValue<"textSize"> {
  if (fontSize < 14.5) return "small";
  return fontSize < 27 ? "medium" : "large";
}

/** Multiples of the scale at which the original's usual font has the medium size. */
const spreads: readonly number[] = [1, 1.15, 1.3, 1.45, 1.6];
/** The space that an arrowhead needs beside a card, in canvas units. */
const minGap = 14;
/** Comparing boxes takes quadratic time, and this many show how dense a drawing is. */
const maxCompared = 150;

/**
 * Returns the factor for all of a drawing's coordinates. A card needs more space than a box with the same text, so the
 * original spreads until its cards don't run into anything.
 */
export function chooseScale(
  nodes: readonly DrawnNode[],
  texts: readonly Pick<DrawnAppearance, "box" | "fontSize">[],
): number {
  const cards = nodes.filter(({ node }) => !kindDirectory.isContainer(node.kind)).slice(0, maxCompared);
  const labeled = cards.filter(({ node }) => node.name).map(({ appearance }) => appearance);
  const fontSizes = (labeled.length > 0 ? labeled : texts).map(({ fontSize }) => fontSize).sort((a, b) => a - b);
  const base = clamp(textSizes.medium / (fontSizes[fontSizes.length >> 1] ?? textSizes.medium), 0.25, 4);
  const countCollisions = (scale: number): number => {
    const items = [
      ...cards.map((card) => ({ drawn: card.appearance.box, box: fitNode(card, scale).box })),
      ...texts.slice(0, maxCompared).map(({ box }) => ({ drawn: box, box: scaleBox(box, scale) })),
    ];
    return sumBy(items.slice(0, cards.length), ({ drawn, box }) => {
      const near = items.filter((other) => overlaps(expandBox(box, minGap), other.box));
      const covered = near.filter((other) => overlaps(box, other.box) && !overlaps(drawn, other.drawn));
      const crowded = near.filter((other) => !overlaps(expandBox(drawn, minGap / base), other.drawn));
      return covered.length + crowded.length;
    });
  };
  const scales = spreads.map((spread) => spread * base);
  return minBy(scales, countCollisions) ?? base;
}

/** Returns a node's box at a scale. It's larger than it was drawn only if its text needs the space. */
export function fitNode(
  { node, appearance }: DrawnNode,
  scale: number,
): { readonly node: DesignNode; readonly box: Box } {
  const drawn = scaleBox(appearance.box, scale);
  if (kindDirectory.isContainer(node.kind)) return { node, box: drawn };
  if (node.cardStyle === "icon") return { node, box: fitIconCard(node, drawn) };
  const center = centerOf(drawn);
  if (node.shape === undefined) return { node, box: boxAround(center, fitCard(node, drawn)) };
  const wanted = { ...node, textSize: nearestTextSize(appearance.fontSize * scale) };
  const sizes = [wanted, { ...node, textSize: wanted.textSize === "large" ? "medium" : "small" } as const];
  const shape = sizes.find((each) => fitsShapeText(each, drawn)) ?? { ...node, textSize: "small" };
  const size = growUntil(drawn, (each) => fitsShapeText(shape, boxAround(center, each)));
  return { node: shape, box: boxAround(center, size) };
}

const maxGrowthSteps = 20;

function growUntil(start: Size, fits: (size: Size) => boolean): Size {
  let size = { width: start.width, height: start.height };
  for (let step = 0; step < maxGrowthSteps && !fits(size); step += 1)
    size = { width: size.width * 1.05 + 4, height: size.height * 1.1 + 4 };
  return size;
}

/** The space that a card's tile and padding take beside its name, in canvas units. */
const tileWidth = 62;
const nameFont = { size: 15, lineHeight: 19, weight: 600 } as const;

function fitCard(node: DesignNode, drawn: Size): Size {
  const { name = "", description } = node;
  const min = minSizeOf(node);
  const textNeeds = description ? nodeSize.width : tileWidth + textWidth(name, nameFont.size, nameFont.weight);
  const start = {
    width: Math.max(drawn.width, min.width, Math.min(nodeSize.width, textNeeds)),
    height: Math.max(drawn.height, min.height, nodeSize.height),
  };
  // A card shrinks text that doesn't fit.
  return growUntil(start, (size) => {
    const content = layoutCard({ name, description, subtitle: "" }, size, { level: "whole", isSketch: false });
    return Math.min(content.name.fontSize, content.description.fontSize) >= descriptionFont.size;
  });
}

const minIconSide = 40;

/** The icon stays where it was drawn, and the box extends below it for the text. */
function fitIconCard({ name = "", description }: DesignNode, drawn: Box): Box {
  const side = Math.max(minIconSide, Math.sqrt(areaOf(drawn)));
  const nameWidth = textWidth(name, nameFont.size, nameFont.weight) + 16;
  const longestWord = maxOf(name.split(" "), (word) => textWidth(word, nameFont.size, nameFont.weight) + 16, 0);
  const textNeeds = description ? nodeSize.width : Math.min(iconCardSize.width, nameWidth);
  const width = Math.max(side + 8, longestWord, textNeeds);
  // An icon card gives its name up to 50 units before it shrinks the icon.
  const nameHeight = Math.max(Math.min(50, 0.72 * side), nameFont.lineHeight * Math.ceil(nameWidth / width));
  const height = side + 8 + nameHeight + descriptionHeightAt(description, width);
  const { x, y } = centerOf(drawn);
  return { x: x - width / 2, y: y - side / 2 - 4, width, height };
}
