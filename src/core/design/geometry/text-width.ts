import { lazyPattern } from "#src/core/util/lazy-pattern.ts";
import { charWidths } from "./char-widths.ts";

export type FontWeight = 400 | 600;

/** Safety factor for viewers that don't have Inter and fall back to a slightly wider font. */
export const safetyFactor = 1.03;

/**
 * Fallback widths for characters that Inter lacks, in thousandths of an em, based on the wider common system fonts. The
 * first match applies.
 */
const fallbackWidths: readonly (readonly [() => RegExp, number])[] = [
  // Joiners, combining marks, and modifiers have no width.
  [lazyPattern(String.raw`[\p{Mn}\p{Me}\p{Cf}\p{Cc}\p{Emoji_Modifier}]`), 0],
  [lazyPattern(String.raw`\p{Zs}`), 200],
  [lazyPattern(String.raw`\p{Regional_Indicator}`), 650],
  [lazyPattern(String.raw`\p{Emoji_Presentation}`), 1300],
  [lazyPattern(String.raw`[\uff61-\uffdc]`), 520],
  [
    lazyPattern(
      String.raw`[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\u3000-\u303f\uff00-\uff60]`,
    ),
    1000,
  ],
  [lazyPattern(String.raw`[\p{Script=Hebrew}\p{Script=Arabic}\p{Script=Thai}\p{Script=Lao}]`), 640],
  [lazyPattern(String.raw`\p{Mc}`), 400],
  [lazyPattern(String.raw`[\p{Script=Latin}\p{Script=Greek}\p{Script=Cyrillic}]`), 660],
  [lazyPattern(String.raw`\p{Letter}`), 780],
];
/** Arrows, symbols, and pictographs are one em wide. */
const emWidth = 1000;

const widthCache: Readonly<Record<FontWeight, Map<string, number>>> = { 400: widthsOf(400), 600: widthsOf(600) };

function widthsOf(weight: FontWeight): Map<string, number> {
  const widths = new Map<string, number>();
  for (const [first, row] of Object.entries(charWidths[weight])) {
    for (const [index, width] of row.split(" ").entries()) {
      if (width !== "") widths.set(String.fromCodePoint(Number(first) + index), Number.parseInt(width, 36));
    }
  }
  return widths;
}

/** Estimates the width of one line of text in Inter, in canvas units. Ignores kerning. */
export function textWidth(text: string, fontSize: number, weight: FontWeight = 400): number {
  let width = 0;
  let isJoined = false;
  for (const char of text) {
    // An emoji sequence with zero-width joiners renders as a single glyph.
    width += isJoined ? 0 : (widthCache[weight].get(char) ?? charWidth(char, weight));
    isJoined = char === "\u200d";
  }
  return (width / 1000) * fontSize * safetyFactor;
}

function charWidth(char: string, weight: FontWeight): number {
  return widthCache[weight].getOrInsertComputed(char, () => {
    const baseChar = char.normalize("NFD").charAt(0);
    return widthCache[weight].get(baseChar) ?? fallbackWidths.find(([pattern]) => pattern().test(char))?.[1] ?? emWidth;
  });
}
