import { type LabelShape, labelShapes } from "#src/core/design/geometry/label-shapes.ts";

/**
 * The size of a connection's label plus the chip above it that shows inferred values. `lines` is empty if there's only
 * a chip.
 */
export interface ChipShape extends LabelShape {
  readonly chip?: LabelShape;
}

/** Size that a chip adds to its text, in pixels: the question mark, border, and padding in guess-chip.module.css. */
const chipPadding = { width: 27, height: 2, minHeight: 24 };

/**
 * Returns the possible layouts of a label and its chip, widest first. The two form one box so that they can't overlap.
 */
export function chipShapes(chipText: string, label: string, scale: number): readonly ChipShape[] {
  const labels = label === "" ? [] : labelShapes(label, scale);
  if (chipText === "") return labels;
  const chips = labelShapes(chipText, scale)
    .filter(({ lines }) => lines.length <= 2)
    .map((shape) => ({
      ...shape,
      width: shape.width + chipPadding.width * scale,
      height: Math.max(chipPadding.minHeight * scale, shape.height + chipPadding.height * scale),
    }));
  return Array.from({ length: Math.max(chips.length, labels.length) }).flatMap((_, index) => {
    const [chip, below] = [chips[index] ?? chips.at(-1), labels[index] ?? labels.at(-1)];
    if (chip === undefined) return [];
    const [width, height] = [Math.max(chip.width, below?.width ?? 0), chip.height + (below?.height ?? 0)];
    return { chip, lines: below?.lines ?? [], width, height, scale };
  });
}

/** Returns a shape with only the question mark, for a chip that doesn't fit at low zoom. */
export function collapsedChipShape(scale: number): ChipShape {
  const size = chipPadding.minHeight * scale;
  const mark = { lines: [], width: size, height: size, scale };
  return { ...mark, chip: mark };
}
