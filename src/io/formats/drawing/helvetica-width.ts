import { safetyFactor, textWidth } from "#src/core/design/geometry/text-width.ts";

const parseWidths = (...rows: readonly string[]): readonly number[] => rows.join(" ").split(" ").map(Number);

/** From the space to the tilde, in thousandths of an em. Measured in Liberation Sans, which has Helvetica's widths. */
const regularWidths = parseWidths(
  "278 278 355 556 556 889 667 191 333 333 389 584 278 333 278 278 556 556 556 556 556 556 556 556 556 556 278 278",
  "584 584 584 556 1015 667 667 722 722 667 611 778 722 278 500 667 556 833 722 778 667 778 722 667 611 722 667 944",
  "667 667 611 278 278 278 469 556 333 556 556 500 556 556 278 556 556 222 222 500 222 833 556 556 556 556 333 500",
  "278 556 500 722 500 500 500 334 260 334 584",
);
const boldWidths = parseWidths(
  "278 333 474 556 556 889 722 238 333 333 389 584 278 333 278 278 556 556 556 556 556 556 556 556 556 556 333 333",
  "584 584 584 611 975 722 722 722 722 667 611 778 722 278 556 722 611 833 722 778 667 778 722 667 611 722 667 944",
  "667 667 611 333 278 333 584 556 333 556 611 556 611 556 333 611 611 278 278 556 278 889 611 611 611 611 389 556",
  "333 611 556 778 556 556 500 389 280 389 584",
);

/** The width of a character in a monospace font, in ems. */
export const monospaceWidth = 0.6;

/** Returns the width of a line in Helvetica, in ems. A character outside ASCII is about as wide as in Plimsoll's font. */
export function helveticaWidth(text: string, isBold = false): number {
  const widths = isBold ? boldWidths : regularWidths;
  let total = 0;
  let others = "";
  for (const char of text.normalize("NFD")) {
    const width = widths[char.charCodeAt(0) - 32];
    if (width === undefined) others += char;
    else total += width / 1000;
  }
  return total + textWidth(others.normalize("NFC"), 1, isBold ? 600 : 400) / safetyFactor;
}
