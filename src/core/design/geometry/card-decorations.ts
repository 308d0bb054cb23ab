import type { Position } from "../document.ts";
import { shortenEnd, tipOf } from "./arrow-heads.ts";
import { type Box, bottomOf, moveBox, overlaps, rightOf, type Size } from "./box.ts";

/** The size of a status tag, which is centered above its card. */
export interface TagShape extends Size {
  /** If set, the tag is this far below the card instead. */
  readonly below?: number | undefined;
}

/** The parts of a card that stick out of its layout box. */
export interface CardDecorations {
  /** The number of sheets stacked behind the card. */
  readonly sheets: number;
  /** The journey step, at the top left corner. */
  readonly hasStep: boolean;
  /** A status, such as "Overloaded". */
  readonly tag?: TagShape | undefined;
  /** The font size of a compact card, which scales its step badge. Omitted for a full card. */
  readonly compactFontSize?: number;
  /** The name and metrics of an icon, relative to its node. */
  readonly label?: Box | undefined;
}

export const noDecorations: CardDecorations = { sheets: 0, hasStep: false };

/** From this font size up, a card has no sheets, and its step badge is beside it. */
const minimalFontSize = 22;
const sheetOffset = 4;
const arrowGap = 2;
/** Half the width of an arrowhead. */
const arrowRadius = 4;

/** The right end of a step badge on a card's top edge, in ems from the card's left side. */
const stepEnd = 2.4;

/** Positions a tag, for the canvas, for images, and for the labels that avoid it. */
export function tagBox(
  card: Box,
  tag: TagShape,
  { hasStep, compactFontSize = 13 }: Omit<CardDecorations, "sheets">,
): Box {
  const { width, height, below } = tag;
  const centered = card.x + (card.width - width) / 2;
  if (below !== undefined) return { x: centered, y: bottomOf(card) + below, width, height };
  const badgeEnd = card.x + (compactFontSize < minimalFontSize ? stepEnd * compactFontSize : 6);
  return { x: hasStep ? Math.max(centered, badgeEnd) : centered, y: card.y - height, width, height };
}

/** Returns the boxes around a card that labels and arrowheads avoid. The sizes must match the card's CSS. */
export function decorationBoxes(card: Box, decorations: CardDecorations): readonly Box[] {
  const { sheets, hasStep, tag, compactFontSize } = decorations;
  const { x, y, width, height } = card;
  const em = compactFontSize ?? 13;
  const boxes: Box[] = tag === undefined ? [] : [tagBox(card, tag, decorations)];
  if (decorations.label !== undefined) boxes.push(moveBox(decorations.label, card));
  if (em >= minimalFontSize) {
    if (hasStep) boxes.push({ x: x + 5 - 1.6 * em, y: y - 8, width: 1.6 * em, height: 1.16 * em });
    return boxes;
  }
  const stack = sheets * sheetOffset;
  const rise = compactFontSize === undefined ? 17 : 1.36 * em - 3;
  if (sheets > 0) boxes.push({ x: x + stack, y: y - stack, width, height });
  if (hasStep) boxes.push({ x: x + 6, y: y - rise, width: 1.9 * em, height: rise });
  return boxes;
}

/** Ends a route just short of its target card, so that no sheet or tag hides the arrowhead. */
export function endBeforeCard(
  points: readonly Position[],
  card: Box | undefined,
  decorations: CardDecorations,
): readonly Position[] {
  const tip = tipOf(points);
  if (tip === null || card === undefined) return points;
  // An icon starts a little below the top of its box, where a tag ends.
  const reach = decorations.label === undefined ? 1 : 5;
  const contact = { x: tip.x - arrowRadius, y: tip.y - reach, width: 2 * arrowRadius, height: reach + 1 };
  const radians = (tip.degrees * Math.PI) / 180;
  const [dx, dy] = [Math.cos(radians), Math.sin(radians)];
  const depths = decorationBoxes(card, { ...decorations, label: undefined })
    .filter((box) => overlaps(box, contact))
    .map((box) => {
      // The distances back to the sides through which the line can enter the box.
      const left = tip.x - box.x - (dx < 0 ? box.width : 0);
      const top = tip.y - box.y - (dy < 0 ? box.height : 0);
      return tip.degrees === 0 ? 0 : Math.min(Math.abs(left / dx), Math.abs(top / dy));
    });
  return shortenEnd(points, arrowGap + Math.max(0, ...depths));
}

/** A view's count of outside connections moves to the corner of a zoomed-out card, whose tag is below it. */
export function outsideCountBox(card: Box, scale: number): Box {
  return { x: rightOf(card) - (scale > 1 ? 12 : 40), y: bottomOf(card) - 4.5, width: 30 * scale, height: 18 * scale };
}
