import { unique } from "../collections.ts";
import { formatNumber, NO_VALUE } from "../format.ts";
import { roundToDigits } from "../numbers.ts";
import { type AmountCandidate, parseAmountCandidates } from "./amount-candidates.ts";
import { fieldUnitOf, type Measure } from "./field-units.ts";
import { normalizeNumberText } from "./normalize-number-text.ts";

/** Describes the input field that an amount is typed into. */
export interface AmountField {
  /** The field's unit label, such as "ms", "/s", or "%". It determines which other units are accepted. */
  readonly unit?: string | undefined;
  /** The type of quantity, such as time or bytes. Required only if the unit doesn't imply it. */
  readonly measure?: Measure | undefined;
  /** Both bounds are inclusive. */
  readonly min?: number | undefined;
  readonly max?: number | undefined;
  readonly integer?: boolean | undefined;
  /** The field's current value. If the user submits its displayed text unchanged, this exact number is kept. */
  readonly value?: number | null | undefined;
  /** If set, the field also accepts a multiple of this value, such as `5x`. */
  readonly baseValue?: number | undefined;
}

type ParsedAmount =
  /** The value is in the field's unit. `isConverted` is true if the field will display it differently. */
  | { readonly kind: "value"; readonly value: number; readonly isConverted: boolean }
  /** The text is ambiguous, so the user must choose one of these values. */
  | { readonly kind: "choice"; readonly values: readonly number[] }
  /** The text is invalid. The message explains what to enter instead. */
  | { readonly kind: "problem"; readonly message: string };

/** Longer input is rejected without parsing. */
const maxInputLength = 200;

/** Formats a number for an input field. A single comma is omitted, because "1,500" could be read back as 1.5. */
export function formatFieldAmount(value: number | null): string {
  const text = formatNumber(value, { digits: 12 });
  return text === NO_VALUE ? "" : text.replace(/^([^,]*),([^,]*)$/, "$1$2");
}

/**
 * Parses a typed amount, such as `10k`, `1,5`, `2h 30m`, `2 GiB`, `600 rpm`, `99,9%`, or `$1.2M`. Spaces can separate
 * thousands.
 */
export function parseAmount(text: string, field: AmountField = {}): ParsedAmount {
  if (text.length > maxInputLength)
    return { kind: "problem", message: "The input is too long. Enter a shorter number." };
  const normalized = normalizeNumberText(text);
  if (
    typeof field.value === "number" &&
    normalized !== "" &&
    normalized === normalizeNumberText(formatFieldAmount(field.value))
  ) {
    return { kind: "value", value: field.value, isConverted: false };
  }
  const unit = fieldUnitOf(field.unit, field.measure);
  const amounts = parseAmountCandidates(normalized, unit).filter(
    (candidate, _, all) => !isDecimalReadingOfInteger(candidate, all, field),
  );
  const candidates = amounts.length > 0 ? amounts : parseMultiples(normalized, field);
  if (candidates.length === 0) {
    const multipleHint = field.baseValue === undefined ? "" : " Or enter a multiple, such as 5x.";
    return { kind: "problem", message: formatHints[unit.measure] + multipleHint };
  }
  const allowed = candidates.filter(({ value }) => validateBounds(value, field) === null);
  const likely = allowed.filter(({ isUnlikely }) => !isUnlikely);
  const best = likely.length > 0 ? likely : allowed;
  const values = unique(best.map(({ value }) => value));
  const [value] = values;
  if (value === undefined) {
    return { kind: "problem", message: validateBounds(candidates[0]?.value ?? 0, field) ?? formatHints[unit.measure] };
  }
  if (values.length > 1) return { kind: "choice", values };
  return { kind: "value", value, isConverted: best[0]?.isConverted === true };
}

function parseMultiples(text: string, { baseValue }: AmountField): readonly AmountCandidate[] {
  if (baseValue === undefined) return [];
  return parseAmountCandidates(text, fieldUnitOf("×")).map((factor) => ({
    ...factor,
    value: roundToDigits(factor.value * baseValue, 15),
    isConverted: true,
  }));
}

/** In an integer field, "1,000" always means one thousand, never 1.000. */
function isDecimalReadingOfInteger(
  { isBare, isGrouped }: AmountCandidate,
  all: readonly AmountCandidate[],
  { integer }: AmountField,
): boolean {
  return integer === true && isBare && !isGrouped && all.some((other) => other.isGrouped);
}

const formatHints: Readonly<Record<Measure, string>> = {
  time: "Enter a duration, such as 5 ms, 90 minutes, or 1h 30m.",
  rate: "Enter a rate, such as 250, 10k/s, or 5M/day.",
  bytes: "Enter a size, such as 512 MB or 2 GiB.",
  share: "Enter a percentage, such as 95 or 99.9%.",
  factor: "Enter a factor, such as 1.5 or 3×.",
  money: "Enter an amount in US dollars, such as 250 or $1.5k.",
  percentile: "Enter a percentile, such as 95 or 99.9.",
  number: "Enter a number, such as 250, 10k, or 1.5M.",
};

/** Returns an error message if the value is out of range or must be an integer. Otherwise, returns null. */
export function validateBounds(value: number, { min, max, integer }: AmountField): string | null {
  if (integer === true && !Number.isInteger(value)) return "Enter a whole number.";
  if (min !== undefined && value < min) return `Must be at least ${formatNumber(min, { digits: 12 })}.`;
  if (max !== undefined && value > max) return `Must be at most ${formatNumber(max, { digits: 12 })}.`;
  return null;
}
