import { amountOf, decimal, digits, integer, toDecimal } from "#src/core/util/amounts/read-number.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { connector } from "../read-suffixes.ts";
import { numberedNoun } from "../unknown-amount.ts";

export const percent = String.raw`(${decimal})\s?%`;

export const numberNames = "no one two three four five six seven eight nine ten eleven twelve".split(" ");
export const count = `(${integer}|an?|${numberNames.join("|")})`;

export function toCount(text = ""): number {
  const index = numberNames.indexOf(text.toLowerCase());
  return index >= 0 ? index : /^a/i.test(text) ? 1 : toDecimal(text);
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
export const duration = String.raw`(${digits})\s?(${timeUnit}|${longUnit}|m)`;

export function msPerUnit(unit = "ms"): number {
  return timeUnits.find(([pattern]) => new RegExp(`^1(?:${pattern})$`, "i").test(`1${unit}`))?.[1] ?? 60_000;
}

export function toMs(text = "", unit = "ms"): number | null {
  if (longUnitPattern.test(unit)) return amountOf(`${text} ${unit.toLowerCase()}`, "ms");
  const number = toDecimal(text);
  if (Number.isNaN(number)) return null;
  return unit === "ms" ? number : roundToDigits(number * msPerUnit(unit), 15);
}

export const period = "s|secs?|seconds?|mins?|minutes?|h|hrs?|hours?|d|days?|weeks?|mo|months?|years?";

const numbered = new RegExp(String.raw`(?:^|\s)${numberedNoun}$`, "i");

/** Returns true if a phrase such as "8 shards" is a count. Without a preceding name, it's itself a component. */
export function isCountAfter(before: string, phrase: string): boolean {
  const isMarked = /^(?:\+|on\s|no\s)|^(?!an?\s).*s(?:\seach|\sper\s\w+)?$/i.test(phrase);
  return connector.test(before) || (isMarked && before !== "" && !numbered.test(before));
}
