import { parseAmount } from "#src/core/util/amounts/parse-amount.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { connector } from "../read-suffixes.ts";
import { numberedNoun } from "../unknown-amount.ts";

export const decimal = String.raw`\d{1,15}(?:\.\d{1,20})?`;
export const percent = String.raw`(${decimal})\s?%`;

export function toRatio(percentage = ""): number {
  return roundToDigits(Number(percentage) / 100, 12);
}

export const numberNames = "no one two three four five six seven eight nine ten eleven twelve".split(" ");
export const count = String.raw`(\d{1,7}|an?|${numberNames.join("|")})`;

export function toCount(text = ""): number {
  const index = numberNames.indexOf(text.toLowerCase());
  return index >= 0 ? index : /^a/i.test(text) ? 1 : Number(text);
}

const timeUnits = [
  ["[µμ]s|(?<=\\d)us|microseconds?", 0.001],
  ["ms|msecs?|millis|milliseconds?", 1],
  ["s|secs?|seconds?", 1000],
  ["mins?|minutes?", 60_000],
  ["h|hrs?|hours?", 3_600_000],
  ["days?", 86_400_000],
] as const;
export const timeUnit = timeUnits.map(([pattern]) => pattern).join("|");
const longUnit = "d|weeks?|months?|y|yrs?|years?";
const longUnitPattern = new RegExp(`^(?:${longUnit})$`, "i");
/** "5m" is a duration only next to a label such as "timeout". Elsewhere, it can be five million. */
export const duration = String.raw`(\.?\d[\d.,]*)\s?(${timeUnit}|${longUnit}|m)`;

export function msPerUnit(unit = "ms"): number {
  return timeUnits.find(([pattern]) => new RegExp(`^1(?:${pattern})$`, "i").test(`1${unit}`))?.[1] ?? 60_000;
}

export function toMs(digits = "", unit = "ms"): number | null {
  if (longUnitPattern.test(unit)) return amountOf(`${digits} ${unit.toLowerCase()}`, "ms");
  const number = /^\d*\.\d+$/.test(digits) ? Number(digits) : amountOf(`${digits} ms`, "ms");
  return number === null || unit === "ms" ? number : roundToDigits(number * msPerUnit(unit), 15);
}

/**
 * Parses a number with a unit. If it's ambiguous, picks the most likely value, because the parser can't ask the user.
 */
export function amountOf(text: string, unit: string): number | null {
  // A fourth decimal keeps "1.667" from being read as thousands, as "10.000" is.
  const read = parseAmount(text.replace(/^\d+\.\d\d[1-9](?![\d.,])/, "$&0"), { unit, min: 0 });
  if (read.kind === "value") return read.value;
  return read.kind === "choice" ? (read.values[0] ?? null) : null;
}

export const period = "s|secs?|seconds?|mins?|minutes?|h|hrs?|hours?|d|days?|weeks?|mo|months?|years?";

const numbered = new RegExp(String.raw`(?:^|\s)${numberedNoun}$`, "i");

/** Returns true if a phrase such as "8 shards" is a count. Without a preceding name, it's itself a component. */
export function isCountAfter(before: string, phrase: string): boolean {
  const isMarked = /^(?:\+|on\s)|^(?!an?\s).*s(?:\seach|\sper\s\w+)?$/i.test(phrase);
  return connector.test(before) || (isMarked && before !== "" && !numbered.test(before));
}
