import { roundToDigits } from "../numbers.ts";
import { type FieldUnit, unitSizesOf } from "./field-units.ts";
import { interpretNumber, type NumberInterpretation } from "./number-interpretations.ts";

/** One way to interpret typed text as a number, in the field's unit. */
export interface AmountCandidate extends NumberInterpretation {
  /** True if the text has no unit or multiplier. */
  readonly isBare: boolean;
  /** True if the field will display the value differently from how it was typed. */
  readonly isConverted: boolean;
}

/** Matches a number such as "1,500.5", an optional exponent, and the following word. */
const termPattern = /(\d+(?:[ '_.,]\d+)*[.,]?|[.,]\d+)(?:e([+-]?\d+)| ?[×x*] ?10 ?(?:\^|\*\*) ?([+-]?\d+))?([^\d]*)/iy;
const powerOfTen = /^10 ?(?:\^|\*\*) ?([+-]?\d+)(\D*)$/;

interface Term {
  readonly digits: string;
  readonly exponent: number;
  readonly suffix: string;
}

function parseTerms(text: string): readonly Term[] {
  const power = powerOfTen.exec(text);
  if (power !== null) return [{ digits: "1", exponent: Number(power[1]), suffix: trimSuffix(power[2]) }];
  const terms: Term[] = [];
  termPattern.lastIndex = 0;
  while (termPattern.lastIndex < text.length) {
    const match = termPattern.exec(text);
    if (match === null) return [];
    const [, digits = "", exponent, power = "0", suffix] = match;
    terms.push({ digits, exponent: Number(exponent ?? power), suffix: trimSuffix(suffix) });
  }
  return terms;
}

/** Strips the separator before the next term, as in "1 hour, 5 min" or "1 day and 2 h". */
function trimSuffix(text = ""): string {
  return text
    .trim()
    .replace(/(?:,| and)$/, "")
    .trim();
}

/** Matches a redundant prefix such as "$", "×", or "p", and captures the number's plus or minus sign. */
const prefixPatterns: Readonly<Partial<Record<FieldUnit["measure"], RegExp>>> = {
  money: /^([+-]?) ?(?:us ?\$|usd|\$) ?(?=[+-.,\d])/i,
  factor: /^([+-]?)[x×] ?/i,
  percentile: /^([+-]?)p ?(?=\d)/i,
};

/** Returns every possible value of the text for a field with this unit, or an empty list if the text is invalid. */
export function parseAmountCandidates(text: string, unit: FieldUnit): readonly AmountCandidate[] {
  const prefixPattern = prefixPatterns[unit.measure];
  const bare = text.replace(/^[~≈] ?/, "");
  const unsigned = prefixPattern === undefined ? bare : bare.replace(prefixPattern, "$1");
  const isNegative = unsigned.startsWith("-");
  const terms = parseTerms(unsigned.replace(/^[+-] ?/, ""));
  const [first] = terms;
  if (first === undefined) return [];
  const found = terms.length === 1 ? valuesOf(first, unit) : sumOf(terms, unit);
  const finite = found.filter(({ value }) => Number.isFinite(value));
  return isNegative ? finite.map((candidate) => ({ ...candidate, value: -candidate.value })) : finite;
}

function valuesOf({ digits, exponent, suffix }: Term, unit: FieldUnit): readonly AmountCandidate[] {
  return interpretNumber(digits).flatMap((reading) => {
    const number = exponent === 0 ? reading.value : Number(`${reading.value}e${exponent}`);
    const isBare = suffix === "";
    const isRegrouped = reading.isGrouped && /[.,]/.test(digits);
    return sizesIn(unit, suffix, number).map((size) => {
      const factor = size / unit.size;
      // Round to 15 digits to remove the floating-point error of the unit conversion.
      const value = factor === 1 ? number : roundToDigits(number * factor, 15);
      return { ...reading, value, isBare, isConverted: isRegrouped || factor !== 1 };
    });
  });
}

/**
 * A bare number between 0 and 1 is ambiguous in a percentage field: 0.5 can mean 0.5% or 50%. For a percentile, it's
 * always a fraction.
 */
function sizesIn(unit: FieldUnit, suffix: string, number: number): readonly number[] {
  const isFraction = suffix === "" && number > 0 && number < 1;
  if (isFraction && unit.measure === "share") return [unit.size, 100 * unit.size];
  if (isFraction && unit.measure === "percentile") return [100 * unit.size];
  return unitSizesOf(suffix, unit);
}

const minute = 60_000;
/** The last number in "1h30" or "2m30" uses the next smaller unit. */
const nextSmaller: ReadonlyMap<number, string> = new Map([
  [24 * 60 * minute, "h"],
  [60 * minute, "min"],
  [minute, "s"],
]);

/** Sums a compound duration such as "1h 30m". Units must be unambiguous and in descending order. */
function sumOf(terms: readonly Term[], unit: FieldUnit): readonly AmountCandidate[] {
  if (unit.measure !== "time") return [];
  let sum = 0;
  let previousSize = Number.POSITIVE_INFINITY;
  for (const term of terms) {
    const suffix = term.suffix === "" ? (nextSmaller.get(previousSize) ?? "") : term.suffix;
    const [size, otherSize] = suffix === "" ? [] : unitSizesOf(suffix, unit);
    const [number, otherNumber] = valuesOf({ ...term, suffix }, unit);
    if (size === undefined || size >= previousSize || otherSize !== undefined) return [];
    if (number === undefined || otherNumber !== undefined) return [];
    sum += number.value;
    previousSize = size;
  }
  const value = roundToDigits(sum, 15);
  return [{ value, isUnlikely: false, isGrouped: false, isBare: false, isConverted: true }];
}
