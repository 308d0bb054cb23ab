import { parseAmount } from "#src/core/util/amounts/parse-amount.ts";

/** A field name's suffix gives its unit. */
const unitsBySuffix: readonly (readonly [ending: RegExp, unit: string])[] = [
  [/(?:^m|M)s$/, "ms"],
  [/PerSecond$/, "/s"],
  [/[bB]ytes$/, "B"],
  [/Hours$/, "h"],
  [/Minutes$/, "min"],
  [/Days$/, "days"],
];

/**
 * Parses a string such as "250", "5 ms", "2 GB", or "95%" for a numeric field. Returns null unless it contains exactly
 * one number.
 */
export function parseFieldNumber(name: string, text: string): number | null {
  const number = Number(text);
  if (text.trim() !== "" && Number.isFinite(number)) return number;
  if (name === "percentile") return parseFieldAmount(text, { measure: "percentile" });
  const unit = unitsBySuffix.find(([suffix]) => suffix.test(name))?.[1];
  if (unit === undefined && /[%٪％]/.test(text)) {
    const percent = parseFieldAmount(text, { unit: "%" });
    return percent === null ? null : Number((percent / 100).toPrecision(15));
  }
  return parseFieldAmount(text, { unit });
}

function parseFieldAmount(text: string, field: Parameters<typeof parseAmount>[1]): number | null {
  const result = parseAmount(text, field);
  return result.kind === "value" ? result.value : null;
}
