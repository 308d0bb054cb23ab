import type { Design, DesignNode } from "#src/core/design/document.ts";
import { type Box, bottomOf, expandBox, moveBox, rightOf } from "#src/core/design/geometry/box.ts";
import { createBoxCounter } from "#src/core/design/geometry/box-counter.ts";
import {
  type IconLabel,
  iconBoxOf,
  iconNameSize,
  layoutIconLabel,
  placeIcon,
} from "#src/core/design/geometry/icon-box.ts";
import { type Scene, sceneOf } from "#src/core/design/geometry/scene.ts";
import type { FittedText } from "#src/core/design/geometry/shrink-to-fit.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { wrapText } from "#src/core/design/geometry/wrap-text.ts";
import type { IsContainer } from "#src/core/design/kind-directory.ts";
import { recordName } from "#src/core/design/names.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { drawnNodeOf } from "#src/core/design/style/shape-annotations.ts";
import { maxOf, sumBy } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { lastInteger } from "#src/core/util/numbers.ts";
import type { CardAppearance } from "./card-appearance.ts";
import { cardScales, hasMetricText, type NodeDetailLevel } from "./card-layout.ts";
import { barBottoms, rowBottoms } from "./card-numbers.ts";
import { toneOf } from "./card-status.ts";

/** The size that keeps a name at 10 px or more, down to each level's lowest zoom. For "tiny", that's 30%. */
export const iconNameSizes: Readonly<Record<NodeDetailLevel, number>> = {
  whole: iconNameSize,
  medium: 18,
  small: 22,
  least: 26,
  tiny: 34,
};

const maxNameSize = 44;
/** The space that an enlarged name keeps from its neighbors. */
const nameMargin = 6;

/** Returns the largest font size at which no icon's name runs into anything that it clears at 100% zoom. */
export function largestNameSize({ design, nodeBoxes, obstacles }: Scene): number {
  const items = [...new Map([...nodeBoxes, ...obstacles])].map(([id, box]) => {
    const node = drawnNodeOf(design, id);
    const icon = iconBoxOf(node);
    return { box, node: icon && node, body: icon ? moveBox(icon, box) : obstacles.get(id) };
  });
  const bodies = items.flatMap(({ body }) => body ?? []);
  function countOverlaps(nameSize: number): number {
    const labels = items.flatMap(({ box, node }) =>
      node ? moveBox(layoutIconLabel(node, { name: recordName(node), nameSize }).box, box) : [],
    );
    const counter = createBoxCounter([...bodies, ...labels]);
    return sumBy(labels, (label) => {
      const area = expandBox(label, nameMargin);
      return counter.within({ left: area.x, right: rightOf(area), top: area.y, bottom: bottomOf(area) });
    });
  }
  const unavoidable = countOverlaps(iconNameSize);
  return lastInteger(iconNameSize, maxNameSize, (size) => countOverlaps(size) <= unavoidable);
}

export const largestNameSizeOf = memoize((design: Design, isContainer: IsContainer): number =>
  largestNameSize(sceneOf(design, isContainer)),
);

/** Boxes are relative to the node's top left corner. */
export interface IconLayout extends IconLabel {
  readonly icon: Box;
  /** The part of `box` that shows something. Lines end at it. */
  readonly visible: Box;
  /** The entities of a store, below the description. */
  readonly data: FittedText;
  /** The machine count, beside the icon. */
  readonly count: string;
}

export interface IconOptions {
  readonly level: NodeDetailLevel;
  readonly isSketch: boolean;
  /** The same for all icons of a diagram. */
  readonly nameSize: number;
}

/** The width of a rate and a utilization, with the padding of a card. */
const metricsWidth = { ems: 6.5, padding: 10 } as const;
const labelPadding = { x: 6, y: 3 } as const;
const dataWidthInEms = 12;

/** Positions the icon and the label of a node in the icon style, for the canvas and for exports. */
export function layoutIcon(
  node: DesignNode,
  card: CardAppearance,
  { level, isSketch, nameSize }: IconOptions,
): IconLayout {
  const { fontSize, headerHeight } = cardScales[level];
  const hasText = hasMetricText(level);
  const paragraphs = hasText && card.data ? wrapText(card.data, { size: fontSize }, dataWidthInEms * fontSize) : [];
  const data = { lines: paragraphs.flatMap(({ lines }) => lines), fontSize, lineHeight: fontSize + 3 };
  const minWidth = isSketch ? 0 : metricsWidth.ems * fontSize + metricsWidth.padding;
  const footer = {
    width: maxOf(data.lines, (line) => textWidth(line, fontSize), minWidth),
    height: data.lines.length * data.lineHeight + (isSketch ? 0 : nodeSize.height - headerHeight),
  };
  const canHaveFill = !isSketch || card.color !== undefined;
  // An imported text's colors can be unreadable on a fill.
  const label = layoutIconLabel(hasFill(card) ? { ...node, textColor: "ink" } : node, {
    name: card.name,
    nameSize,
    footer,
    ...(canHaveFill && { padding: labelPadding }),
  });
  const blank = isSketch || hasFill(card) ? 0 : blankHeightOf(card, level);
  const visible = { ...label.box, height: Math.max(0, label.box.height - blank) };
  return { ...label, icon: placeIcon(node), visible, data, count: hasText ? (card.count ?? "") : "" };
}

/** Returns the empty space below the bar, or else below the numbers or the text. */
function blankHeightOf({ bar }: CardAppearance, level: NodeDetailLevel): number {
  if (bar !== null) return barBottoms[level];
  return level === "tiny" ? nodeSize.height - cardScales.tiny.headerHeight + labelPadding.y : rowBottoms[level] + 2;
}

/** Returns true if an icon has a ring and its label has a fill, which show a color or a status. */
export function hasFill(card: CardAppearance): boolean {
  return !["plain", "idle"].includes(toneOf(card)) || (card.color ?? card.mark) !== undefined;
}

/** Returns how far an icon or its label ends below the node's box. A tag below the node moves by this much. */
export function labelOverhang({ icon, box }: IconLayout, nodeHeight: number): number {
  return Math.max(bottomOf(icon), bottomOf(box)) - nodeHeight;
}
