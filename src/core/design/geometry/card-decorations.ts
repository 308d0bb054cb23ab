import type { Position } from "../document.ts";
import { shortenEnd, tipOf } from "./arrow-heads.ts";
import type { Box } from "./box.ts";

/** The parts of a card that stick out of its layout box. */
export interface CardDecorations {
  /** The number of sheets stacked behind the card. */
  readonly sheets: number;
  /** A journey step, on the left of the top edge. */
  readonly hasStep: boolean;
  /** A status, such as "Bottleneck", on the right of the top edge. */
  readonly hasTag: boolean;
}

export const noDecorations: CardDecorations = { sheets: 0, hasStep: false, hasTag: false };

/** Sizes in canvas units, which must match the card's CSS. `tagRise` is the height of a tag above the card. */
const sheetOffset = 4;
const tagRise = 17;
const stepEnd = 88;
const tagStart = 92;
const arrowGap = 2;

/** Returns the boxes around a card that labels must avoid. */
export function decorationBoxes(card: Box, { sheets, hasStep, hasTag }: CardDecorations): readonly Box[] {
  const { x, y, width, height } = card;
  const stack = sheets * sheetOffset;
  return [
    ...(sheets > 0 ? [{ x: x + stack, y: y - stack, width, height }] : []),
    ...(hasStep ? [{ x, y: y - tagRise, width: stepEnd, height: tagRise }] : []),
    ...(hasTag ? [{ x: x + tagStart, y: y - tagRise, width: width - tagStart, height: tagRise }] : []),
  ];
}

/** Ends a route just short of its target card, so that no sheet or tag hides the arrowhead. */
export function endBeforeCard(
  points: readonly Position[],
  card: Pick<Box, "x"> | undefined,
  { sheets, hasStep, hasTag }: CardDecorations,
): readonly Position[] {
  const tip = tipOf(points);
  if (tip === null || card === undefined) return points;
  const [isIntoTop, isIntoRight] = [tip.degrees === 90, Math.abs(tip.degrees) === 180];
  const isUnderTag = isIntoTop && (tip.x - card.x < tagStart ? hasStep : hasTag);
  const stack = isIntoTop || isIntoRight ? sheets * sheetOffset : 0;
  return shortenEnd(points, arrowGap + (isUnderTag ? tagRise : stack));
}
