/** One interpretation of a number's digits and separators. */
export interface NumberInterpretation {
  readonly value: number;
  /** True for a valid but rare reading, such as "2,500" meaning 2.5. It's used only if no other reading is allowed. */
  readonly isUnlikely: boolean;
  /** True if the commas or periods are thousands separators. */
  readonly isGrouped: boolean;
}

/**
 * Accepts groups of three digits, or Indian grouping (two digits in all but the last group). Rejects a leading zero.
 */
function isWellGrouped(groups: readonly string[]): boolean {
  const whole = groups.join(" ");
  return /^(?!0)(?:\d{1,3}(?: \d{3})+|\d{1,2}(?: \d{2})+ \d{3})$/.test(whole);
}

function grouped(whole: readonly string[], fraction = ""): readonly NumberInterpretation[] {
  if (!isWellGrouped(whole)) return [];
  return [{ value: Number(`${whole.join("")}.${fraction}`), isUnlikely: false, isGrouped: true }];
}

/**
 * Interprets digits separated by periods, commas, spaces, apostrophes, or underscores. Returns an empty list if they're
 * invalid. With two different separators, the last is the decimal separator. A single separator before three digits is
 * ambiguous, so both interpretations are returned.
 */
export function interpretNumber(digits: string): readonly NumberInterpretation[] {
  const text = digits.replaceAll("_", "");
  const separators = [...text.matchAll(/[ '.,]/g)].map(([separator]) => separator);
  const [first, last] = [separators[0], separators.at(-1)];
  if (first === undefined || last === undefined) return [{ value: Number(text), isUnlikely: false, isGrouped: false }];
  const isDecimalSeparator = last === "." || last === ",";
  if (first !== last) {
    const decimalIndex = text.lastIndexOf(last);
    const whole = text.slice(0, decimalIndex).split(first);
    return isDecimalSeparator ? grouped(whole, text.slice(decimalIndex + 1)) : [];
  }
  const digitGroups = text.split(first);
  if (!isDecimalSeparator || separators.length > 1) return grouped(digitGroups);
  const [whole = "", fraction = ""] = digitGroups;
  const thousands = grouped(digitGroups);
  // "1,500" probably isn't 1.5: people don't type trailing zeros in decimals, and programs that print them use a
  // period.
  const isUnlikely = thousands.length > 0 && first === "," && fraction.endsWith("0");
  return [...thousands, { value: Number(`${whole}.${fraction}`), isUnlikely, isGrouped: false }];
}
