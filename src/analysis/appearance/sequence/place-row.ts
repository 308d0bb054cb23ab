import { bottomOf, rightOf } from "#src/core/design/geometry/box.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { type FontSpec, truncateToWidth, wrapParagraph } from "#src/core/design/geometry/wrap-text.ts";
import { maxOf, sumBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { RowContent } from "./list-rows.ts";
import type { ChipContent } from "./row-text.ts";
import {
  type SequenceChip,
  type SequenceRow,
  sequenceFonts,
  sequenceLineHeight,
  type TextBlock,
} from "./sequence-layout.ts";

export function textBlock(text: string, font: FontSpec, x: number, y: number, maxWidth = 280): TextBlock {
  const lines = wrapParagraph(text, font, () => maxWidth);
  const width = maxOf(lines, (line) => textWidth(line, font.size, font.weight));
  return { lines, box: { x, y, width, height: lines.length * sequenceLineHeight } };
}

interface RowSpace {
  readonly top: number;
  readonly fromX: number;
  readonly toX: number;
  /** The horizontal range for chips. They extend past `right` if they fit nowhere else. */
  readonly left: number;
  readonly right: number;
  /** The positions of the lifelines that are active, which chips avoid. */
  readonly activeXs: readonly number[];
}

const chipHeight = 18;
const chipGap = 5;
const maxChipWidth = 420;
const inset = 10;

/** Puts the label above the arrow, and the chips beside the arrow if they fit, or else below it. */
export function placeRow(
  row: RowContent,
  { top, fromX, toX, left, right, activeXs }: RowSpace,
  isInteractive: boolean,
): Pick<SequenceRow, "labelBlock" | "arrow" | "chips"> {
  const [low, high] = [Math.min(fromX, toX), Math.max(fromX, toX)];
  const label = textBlock(row.label, sequenceFonts.label, low + inset, top + 6, clamp(right - low - inset, 120, 360));
  const labelBox = { ...label.box, x: Math.max(label.box.x, fromX - inset - label.box.width) };
  const y = bottomOf(labelBox) + 6;
  const isSelfCall = fromX === toX;
  const free = {
    left: low - inset,
    right: Math.max(high + (isSelfCall ? 24 : 0), rightOf(labelBox) - 4) + inset,
    below: y + (isSelfCall ? 14 : 7),
  };
  const fits = (x: number, width: number): boolean =>
    x >= left && x + width <= right && !activeXs.some((active) => active > x - 6 && active < x + width + 6);
  const placeChips = (contents: readonly ChipContent[], prefersLeft: boolean): readonly SequenceChip[] => {
    if (contents.length === 0) return [];
    const sized = contents.map((chip) => {
      const text = truncateToWidth(chip.text, sequenceFonts.chip, maxChipWidth);
      const iconWidth = isInteractive && chip.toggle !== undefined ? 12 : 0;
      return { chip: { ...chip, text }, width: textWidth(text, sequenceFonts.chip.size) + 13 + iconWidth };
    });
    const total = sumBy(sized, ({ width }) => width + chipGap) - chipGap;
    if (contents.length > 1 && total > right - left) return contents.flatMap((chip) => placeChips([chip], prefersLeft));
    const sides = [free.left - total, free.right];
    const beside = (prefersLeft ? sides : sides.reverse()).find((side) => fits(side, total));
    const chipY = beside === undefined ? free.below : y - chipHeight / 2;
    let x = beside ?? Math.max(left, Math.min(low + inset, right - total));
    if (beside === undefined) free.below += chipHeight + 3;
    else if (beside < low) free.left -= total + chipGap;
    else free.right += total + chipGap;
    return sized.map(({ chip, width }) => {
      const box = { x, y: chipY, width, height: chipHeight };
      x += width + chipGap;
      return { ...chip, box };
    });
  };
  if (row.conditions.length + row.details.length > 1) free.below += 4;
  const chips = [...placeChips(row.conditions, fromX <= toX), ...placeChips(row.details, fromX > toX)];
  return { labelBlock: { ...label, box: labelBox }, arrow: { fromX, toX, y }, chips };
}
