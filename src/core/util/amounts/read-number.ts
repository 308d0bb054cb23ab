/**
 * Reads the numbers in names, facts, and labels. Unlike an input field, a text can't ask what "1,500" means, so each
 * function picks the most likely value. The patterns have no capture groups.
 */
import { roundToDigits } from "../numbers.ts";
import { interpretNumber } from "./number-interpretations.ts";
import { parseAmount } from "./parse-amount.ts";

/** Keeps a pattern from matching only the last digits of a number, such as the 5 in "0,5". */
const numberStart = String.raw`(?<![\d.]|\d,)`;

/** Digits with any separators, such as "1,000.5". They can be malformed, as in "1,2,3". */
export const digits: string = String.raw`${numberStart}\.?\d(?:[\d.,]{0,40}\d)?`;

/** Digits with at most one separator, which are always a valid number. */
export const decimal: string = String.raw`${numberStart}(?:\d{1,15}(?:[.,]\d{1,20})?|\.\d{1,20})`;

/** A count, such as "12" or "1,200". */
export const integer: string = String.raw`${numberStart}(?:[1-9]\d{0,2}(?:,\d{3}){1,2}|\d{1,7})`;

/** Reads a quantity, such as "1,5k/s" or "10.000", in the given unit. Returns null if it's malformed. */
export function amountOf(text: string, unit = ""): number | null {
  // A fourth decimal keeps "1.667" from being read as thousands, as "10.000" is.
  const read = parseAmount(text.replace(/^\d+\.\d\d[1-9](?![\d.,])/, "$&0"), { unit, min: 0 });
  if (read.kind === "value") return read.value;
  return read.kind === "choice" ? (read.values[0] ?? null) : null;
}

/** Reads a factor or a duration's digits: "1,5" and "1.500" are 1.5, but "1,500" is 1500. NaN if they're malformed. */
export function toDecimal(text = ""): number {
  if (text === "") return Number.NaN;
  const readings = interpretNumber(text);
  const reading = text.includes(",") ? readings[0] : readings.at(-1);
  return reading?.value ?? Number.NaN;
}

/** Converts the digits of a percentage to a fraction. A percentage has no thousands, so "99,999" is five nines. */
export function toRatio(percentage = ""): number {
  return roundToDigits(toDecimal(percentage.replace(",", ".")) / 100, 12);
}

const percentage = new RegExp(String.raw`(${decimal})\s?%`);

/** Returns the first percentage in a text. */
export function findPercentage(text: string): { readonly text: string; readonly ratio: number } | null {
  const found = percentage.exec(text);
  return found && { text: found[0], ratio: toRatio(found[1]) };
}
