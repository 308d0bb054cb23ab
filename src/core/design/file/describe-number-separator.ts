import { interpretNumber } from "#src/core/util/amounts/number-interpretations.ts";
import type { Problem } from "../document.ts";

const separatedNumber = /(?<![\w.])(-?)(\d+(?:[,.'’ \u00a0\u202f]\d+)+)/g;
const maxNumberLength = 40;

/** Explains a JSON syntax error inside a number such as 100,000 or 0,5. Returns null for any other error. */
export function describeNumberSeparator(
  text: string,
  offset: number,
): { readonly start: number; readonly details: Pick<Problem, "message" | "expected"> } | null {
  const start = Math.max(0, offset - maxNumberLength);
  const match = [...text.slice(start, offset + maxNumberLength).matchAll(separatedNumber)].find(
    ({ index, 0: found }) => start + index <= offset && offset < start + index + found.length,
  );
  if (match === undefined) return null;
  const [found, sign = "", digits = ""] = match;
  const readings = interpretNumber(digits.replaceAll("’", "'").replace(/\s/g, " "));
  const [best, other] = readings.filter(({ isUnlikely }) => !isUnlikely);
  if (best === undefined || !(best.isGrouped || digits.includes(","))) return null;
  const separator = best.isGrouped ? "a thousands separator" : "a decimal comma";
  const message = `The number ${found} has ${separator}, which JSON doesn't allow.`;
  const expected = `${sign}${best.value}${other ? `, or ${sign}${other.value} if it's a decimal comma` : ""}`;
  return { start: start + match.index, details: { message, expected } };
}
