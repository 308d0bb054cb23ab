import { ascending, maxOf } from "#src/core/util/collections.ts";
import { graphemesOf } from "#src/core/util/intl-text.ts";
import type { LineStyle } from "../style/style.ts";
import type { Size } from "./box.ts";
import type { ExactText } from "./exact-text.ts";
import { labelPhrases } from "./label-phrases.ts";
import type { LabelSize } from "./place-labels.ts";
import { textWidth } from "./text-width.ts";
import { breakLines, breakPolicies, wrapParagraph } from "./wrap-text.ts";

/** One way to wrap an edge label, with the resulting size. */
export interface LabelShape extends LabelSize {
  readonly lines: readonly string[];
  /** Scale factor relative to the base font size. */
  readonly scale: number;
  /** Set for a label with an exact font size, which has no chip. It's centered on the origin. */
  readonly exact?: ExactText;
}

/** The padding includes the chip's border. */
export const labelFont = { size: 12, lineHeight: 15, paddingX: 8, paddingY: 3.5 } as const;
/** Maximum characters per line, unless a word is longer. */
const maxLineChars = 24;
/** Maximum characters per line between closely spaced nodes. */
const narrowLineChars = 13;
/** A narrow label with more lines would be too tall to follow. */
const maxNarrowLines = 4;
/** A longer word, such as a URL, breaks. In canvas units. */
const maxWordWidth = 200;

/** Returns the scale that keeps a label's text at least 11 px on screen. */
export function labelScaleAt(unitsPerPixel: number): number {
  return Math.max(1, (unitsPerPixel * 11) / labelFont.size);
}

const textScales = { small: 1, medium: 4 / 3, large: 11 / 6 } as const;

export function labelScaleOf({ textSize = "small", fontSize }: LineStyle, minScale: number): number {
  return fontSize === undefined ? Math.max(textScales[textSize], minScale) : fontSize / labelFont.size;
}

/** Returns the scale that keeps a step's number 8 px on screen, unless its disc would cover the next connection. */
export function stepScaleAt(unitsPerPixel: number): number {
  return Math.min(1.6, (unitsPerPixel * 8) / labelFont.size);
}

const abbreviations: readonly (readonly [RegExp, string])[] = [
  [new RegExp(String.raw`% ${labelPhrases.ofRequests}\b`), "%"],
  [new RegExp(String.raw`([\d,.]+) ${labelPhrases.perRequest}\b`), "×$1"],
  [new RegExp(String.raw`\b${labelPhrases.miss}\b`), "on miss"],
  [new RegExp(String.raw`\b${labelPhrases.hit}\b`), "on hit"],
  [new RegExp(String.raw`\b${labelPhrases.writeOrMiss}\b`), "write or miss"],
  [new RegExp(String.raw`\b${labelPhrases.writeOrHit}\b`), "write or hit"],
];

/**
 * Returns the ways to wrap a label, from widest to narrowest: one line if it's short, then balanced lines that break at
 * spaces. Abbreviated forms come last, for closely spaced components, unless they would change the user's `name`.
 */
export function labelShapes(label: string, scale = 1, name = ""): readonly LabelShape[] {
  const short = abbreviations.reduce((text, [pattern, shorter]) => text.replace(pattern, shorter), label);
  if (short === label || (label.includes(name) && !short.includes(name))) return wrappedShapes(label, scale);
  // A short phrase reads better abbreviated than on three lines.
  const full = wrappedShapes(label, scale).filter(({ lines }) => lines.length < 3 || label.length > maxLineChars);
  return [...full, ...wrappedShapes(short, scale).map((shape) => ({ ...shape, isAbbreviated: true }))];
}

function wrappedShapes(label: string, scale: number): readonly LabelShape[] {
  // Use a nonbreaking space between a number and its unit, as in "2 retries".
  const text = label.replace(/(?<=\d) (?=\p{Letter})/gu, "\u00a0");
  const isLong = (lines: readonly string[]) => lines.some((line) => splitGraphemes(line).length > maxLineChars);
  const [halves, thirds] = [balanceLines(text, 2), balanceLines(text, 3)];
  const narrow = fillLines(text, narrowLineChars);
  const candidates = [
    ...(isLong([text]) ? [] : [[text]]),
    ...splitAtComma(text).filter((lines) => !isLong(lines)),
    isLong(halves) ? fillLines(text, maxLineChars) : halves,
    ...(isLong(thirds) ? [] : [thirds]),
    ...(narrow.length > maxNarrowLines ? [] : [narrow]),
  ];
  const shapes: LabelShape[] = [];
  for (const lines of candidates) {
    const shape = shapeOf(lines, scale);
    if (shape.width < (shapes.at(-1)?.width ?? Number.POSITIVE_INFINITY) - scale) shapes.push(shape);
  }
  return shapes;
}

/**
 * Splits text at the comma closest to the middle, if any, so that a phrase such as "timeout 2 s," stays on one line.
 */
function splitAtComma(text: string): readonly (readonly string[])[] {
  const offMiddle = (at: number) => Math.abs(at - text.length / 2);
  const [at] = Array.from(text.matchAll(/, /g), ({ index }) => index + 1).sort(ascending(offMiddle));
  return at === undefined ? [] : [[text.slice(0, at), text.slice(at + 1)]];
}

/** Wraps text into at most `count` lines of similar width. */
function balanceLines(text: string, count: number): readonly string[] {
  const totalWidth = textWidth(text, labelFont.size);
  let [low, high] = [totalWidth / count, totalWidth];
  // Binary search for the narrowest width that needs no extra lines, to within 0.5 units.
  while (high - low > 0.5) {
    const middle = (low + high) / 2;
    if (linesWithin(text, middle, count) === null) low = middle;
    else high = middle;
  }
  return linesWithin(text, high, count) ?? [text];
}

function linesWithin(text: string, width: number, count: number): readonly string[] | null {
  const lines = wrapParagraph(text, labelFont, () => width, breakPolicies.atBlanks);
  return lines.length <= count && lines.every((line) => textWidth(line, labelFont.size) <= width) ? lines : null;
}

/** Fills each line greedily. */
function fillLines(text: string, maxChars: number): readonly string[] {
  const lines = breakLines(text, (line) => splitGraphemes(line).length <= maxChars, breakPolicies.atBlanks);
  return lines.flatMap((line) => wrapParagraph(line.text, labelFont, () => maxWordWidth));
}

function splitGraphemes(text: string): readonly string[] {
  return [...graphemesOf(text)];
}

function shapeOf(lines: readonly string[], scale: number): LabelShape {
  return {
    lines,
    width: scale * (maxOf(lines, (line) => textWidth(line, labelFont.size)) + 2 * labelFont.paddingX),
    height: scale * (lines.length * labelFont.lineHeight + 2 * labelFont.paddingY),
    scale,
  };
}

/** Returns the size of the disc that shows a step's number. */
export function stepSize(label: string, scale: number): Size {
  return { width: scale * Math.max(22, textWidth(label, labelFont.size, 600) + 9), height: scale * 22 };
}
