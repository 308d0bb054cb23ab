import { type LabelShape, labelShapes } from "./label-shapes.ts";

/**
 * The size of a connection's label plus the chip above it that shows inferred values. `lines` is empty if there's only
 * a chip.
 */
export interface ChipShape extends LabelShape {
  readonly chip?: LabelShape;
  readonly isMarkOnly?: boolean;
}

/** The height of a one-line chip, and the gap between two stacked chips, in pixels. */
export const chipHeight = 22;
export const chipGap = 2;
/** The extra width of a guess chip's question mark, as in guess-chip.module.css. */
export const markWidth = 15;

/**
 * Returns the possible layouts of a label and its chip, widest first. The two form one box so that they can't overlap.
 * In the last layout, the chip is only its question mark.
 */
export function chipShapes(chipText: string, label: string, scale: number): readonly ChipShape[] {
  const labels = label === "" ? [] : labelShapes(label, scale);
  if (chipText === "") return labels;
  const chips = labelShapes(chipText, scale)
    .filter(({ lines }) => lines.length <= 2)
    .map((shape) => ({ ...shape, width: shape.width + markWidth * scale }));
  const stack = (chip: LabelShape, below: LabelShape | undefined): ChipShape => ({
    chip,
    lines: below?.lines ?? [],
    width: Math.max(chip.width, below?.width ?? 0),
    height: chip.height + (below === undefined ? 0 : chipGap * scale + below.height),
    scale,
    isAbbreviated: chip.isAbbreviated === true || below?.isAbbreviated === true,
    isMarkOnly: chip.lines.length === 0,
    isTruncated: chip.isTruncated === true || below?.isTruncated === true,
  });
  const mark = { lines: [], width: chipHeight * scale, height: chipHeight * scale, scale };
  const whole = Array.from({ length: Math.max(chips.length, labels.length) }, (_, index) =>
    stack(chips[index] ?? chips.at(-1) ?? mark, labels[index] ?? labels.at(-1)),
  );
  return [...whole, stack(mark, labels.findLast(({ isTruncated }) => !isTruncated) ?? labels[0])];
}
