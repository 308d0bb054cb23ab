import { joinNonEmpty, maxOf, sumBy } from "#src/core/util/collections.ts";
import { lastInteger } from "#src/core/util/numbers.ts";
import type { DesignNode, Position } from "../document.ts";
import { shownName } from "../names.ts";
import { nodeSize } from "../node-sizes.ts";
import {
  type Box,
  bottomOf,
  centerOf,
  containsPoint,
  expandBox,
  midpointOf,
  moveBox,
  rightOf,
  type Size,
  zeroPoint,
} from "./box.ts";
import { outlinePoint } from "./direct-line.ts";
import { alignFractions, applyDrawnText, type ExactText } from "./exact-text.ts";
import { directionOf, type Polyline } from "./polyline.ts";
import type { FittedText } from "./shrink-to-fit.ts";
import { textWidth } from "./text-width.ts";
import { turnBox } from "./turn-box.ts";
import { breakPolicies, wrapParagraph, wrapText } from "./wrap-text.ts";

export const descriptionFont = { size: 13, lineHeight: 16 } as const;

/** The size of every icon's name at 100% zoom, in canvas units. */
export const iconNameSize = 16;

/** The space between an icon and its name. */
const nameGap = 4;
/** Below its icon, a box has space for up to this much text. */
const maxNameHeight = 50;
/** A name wraps at this width, but never inside a word. It stretches to avoid a third line. */
const nameWidth = { ems: 8, max: 208, stretch: 1.15 } as const;
/** An exact font size comes with the author's line breaks, so only a whole paragraph wraps. */
const exactWidthInEms = 30;

export function wrapDescription(text: string | undefined, width: number): readonly string[] {
  return text === undefined ? [] : wrapText(text, descriptionFont, width).flatMap((paragraph) => paragraph.lines);
}

/** Returns the height that a description adds to the box of an icon. */
export function descriptionHeightAt(description: string | undefined, width: number): number {
  return wrapDescription(description, width - nameGap).length * descriptionFont.lineHeight;
}

/** Returns undefined unless the node has the icon style. */
export function iconBoxOf(node: DesignNode | undefined): Box | undefined {
  return node?.cardStyle === "icon" && node.collapsed !== true ? placeIcon(node) : undefined;
}

/** These vendors pad an icon to a square, but an imported box is only around the artwork. */
function isCropped({ icon = "", fontSize }: DesignNode, { width, height }: Size): boolean {
  const isOblong = Math.max(width, height) > 2 * Math.min(width, height);
  return fontSize !== undefined && /^(?:aws|azure):/.test(icon) && !isOblong;
}

/** Positions an icon, relative to its node. It depends on neither the name nor the analysis, so lines stay in place. */
export function placeIcon(node: DesignNode): Box {
  const { size = nodeSize, nameSide, image, description } = node;
  const { width, height } = size;
  if (nameSide !== undefined && (image !== undefined || isCropped(node, size))) return { x: 0, y: 0, width, height };
  const available = height - 2 * nameGap;
  const rest = available - descriptionHeightAt(description, width);
  const fitted = Math.min(width - 2 * nameGap, Math.max(available / 4, 0.58 * rest, rest - maxNameHeight));
  // An even side keeps the centered icon on whole pixels.
  const side = nameSide === undefined ? 2 * Math.round(fitted / 2) : Math.min(width, height);
  const y = nameSide === undefined ? nameGap : (height - side) / 2;
  return { x: (width - side) / 2, y, width: side, height: side };
}

export interface IconLabel {
  /** Relative to the node. It touches the icon, and can extend beyond the node's box. */
  readonly box: Box;
  /** The part of `box` that has the name and the description. */
  readonly text: Box;
  readonly align: "left" | "center" | "right";
  readonly isBold: boolean;
  readonly name: FittedText;
  readonly description: FittedText;
  /** An imported layout that replaces the name and the description. Its area is relative to `text`. */
  readonly exact?: ExactText | undefined;
}

interface IconLabelOptions {
  readonly name: string;
  /** The font size, unless the node sets its own. */
  readonly nameSize?: number;
  /** The space to leave below the text, such as for metrics. */
  readonly footer?: Size;
  /** The space around the text, for a label that can have a fill. */
  readonly padding?: Position;
}

const noSize: Size = { width: 0, height: 0 };

/** Lays out the text beside an icon. Its font never shrinks. */
export function layoutIconLabel(node: DesignNode, options: IconLabelOptions): IconLabel {
  const { nameSize = iconNameSize, footer = noSize, padding = { x: 0, y: 0 } } = options;
  const { nameSide = "bottom", fontSize } = node;
  const isHidden = nameSide === "none";
  const isBold = fontSize === undefined || node.bold === true;
  const shown = isHidden ? "" : (shownName(node) ?? options.name);
  const name = wrapName(shown, fontSize, nameSize);
  const description = layoutDescription(node, isHidden ? undefined : node.description);
  const blocks = [name, description];
  const widthOf = (block: FittedText): number =>
    maxOf(block.lines, (line) => textWidth(line, block.fontSize, block === name && isBold ? 600 : 400), 0);
  const drawn = isHidden ? undefined : applyDrawnText(node, joinNonEmpty([shown, node.description], "\n"));
  const letters = drawn && turnBox({ ...zeroPoint, width: drawn.width, height: drawn.height }, node.textAngle ?? 0);
  const textHeight = letters?.height ?? sumBy(blocks, ({ lines, lineHeight }) => lines.length * lineHeight);
  const contentWidth = Math.ceil(Math.max(footer.width, letters?.width ?? maxOf(blocks, widthOf, 0)));
  const isBeside = nameSide === "left" || nameSide === "right";
  const width = contentWidth + 2 * padding.x + (isBeside ? nameGap : 0);
  const contentHeight = textHeight + footer.height;
  const height = contentHeight === 0 ? 0 : contentHeight + padding.y + (isBeside ? 0 : nameGap);
  const icon = node.nameSide === undefined ? placeIcon(node) : { x: 0, y: 0, ...(node.size ?? nodeSize) };
  // An imported caption keeps its author's alignment and position.
  const { align: ownAlign, textOffset = zeroPoint } = fontSize === undefined ? {} : node;
  const align = (!isBeside && ownAlign) || aligns[nameSide];
  const box = moveBox({ ...placeLabel(icon, { width, height }, nameSide, align), width, height }, textOffset);
  const x = box.x + padding.x + (nameSide === "right" ? nameGap : 0);
  const y = box.y + (isBeside || nameSide === "top" ? 0 : nameGap);
  const text = { x, y, width: contentWidth, height: textHeight };
  const alignment = alignFractions[align];
  const area = letters && { ...letters, x: alignment * (contentWidth - letters.width), y: 0 };
  const exact = area && { lines: [], area, alignment, angle: node.textAngle, drawn };
  return { box, text, align, isBold, name, description, exact };
}

const aligns = { top: "center", bottom: "center", none: "center", left: "right", right: "left" } as const;

function placeLabel(
  icon: Box,
  { width, height }: Size,
  side: keyof typeof aligns,
  align: IconLabel["align"],
): Position {
  const center = centerOf(icon);
  if (side === "left") return { x: icon.x - width, y: center.y - height / 2 };
  if (side === "right") return { x: rightOf(icon), y: center.y - height / 2 };
  return {
    x: icon.x + alignFractions[align] * (icon.width - width),
    y: side === "top" ? icon.y - height : bottomOf(icon),
  };
}

function wrapName(name: string, exactSize: number | undefined, usualSize: number): FittedText {
  const fontSize = exactSize ?? usualSize;
  const width = exactSize ? exactWidthInEms * fontSize : Math.min(nameWidth.ems * fontSize, nameWidth.max);
  const font = { size: fontSize, weight: 600 } as const;
  const wrap = (paragraph: string): readonly string[] => {
    const wrapAt = (maxWidth: number): readonly string[] =>
      wrapParagraph(paragraph, font, () => maxWidth, breakPolicies.atBlanks);
    const limit = wrapAt(width).length > 2 ? nameWidth.stretch * width : width;
    const words = wrapAt(limit);
    const isTooWide = words.some((line) => textWidth(line, fontSize, 600) > 1.5 * width);
    if (isTooWide) return wrapParagraph(paragraph, font, () => 1.5 * width);
    if (words.length === 1) return words;
    // The narrowest width with as many lines balances them, as in "Amazon" above "Route 53".
    return wrapAt(lastInteger(0, Math.ceil(limit), (narrower) => wrapAt(narrower).length > words.length) + 1);
  };
  const lines = name === "" ? [] : name.split("\n").flatMap(wrap);
  return { lines, fontSize, lineHeight: Math.round(fontSize * (fontSize < 24 ? 1.2 : 1.1)) };
}

function layoutDescription(node: DesignNode, text: string | undefined): FittedText {
  const { size = nodeSize, descriptionSize: fontSize = node.fontSize } = node;
  if (fontSize !== undefined) return wrapName(text ?? "", fontSize, fontSize);
  const lines = wrapDescription(text, Math.max(size.width, nameWidth.ems * iconNameSize) - nameGap);
  return { lines, fontSize: descriptionFont.size, lineHeight: descriptionFont.lineHeight };
}

/** Ends a line at the far side of an icon's label, if it would pass through the label to reach the icon. */
export function endAtLabel(points: Polyline, label: Box): Polyline {
  const area = expandBox(label, 1);
  const outsideIndex = points.findLastIndex((point) => !containsPoint(area, point));
  const outside = points[outsideIndex];
  const inside = points[outsideIndex + 1];
  if (label.height === 0 || outside === undefined || inside === undefined) return points;
  const exit = outlinePoint(area, inside, directionOf(inside, outside));
  // A line that only grazes the label passes between the icon and the text.
  const middle = midpointOf(exit, points.at(-1) ?? exit);
  return containsPoint(expandBox(label, -nameGap / 2), middle) ? [...points.slice(0, outsideIndex + 1), exit] : points;
}
