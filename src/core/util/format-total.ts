import { formatMoney } from "./format.ts";
import { roundDown } from "./format-limit.ts";
import { roundToDigits } from "./numbers.ts";
import { changeDigits, estimateDigits } from "./precision.ts";

export interface TotalPrecision {
  readonly digits?: number | undefined;
  readonly isLowerBound?: boolean | undefined;
}

/** A lower bound that's rounded up is no longer a bound. */
export const roundingOf = ({ isLowerBound }: TotalPrecision): typeof roundToDigits =>
  isLowerBound ? roundDown : roundToDigits;

/** Formats the amount of a total cost, without "at least". */
export function formatTotal(amount: number | null, precision: TotalPrecision): string {
  const { digits = estimateDigits } = precision;
  return formatMoney(amount && roundingOf(precision)(amount, digits), { digits });
}

/** Returns the precision at which two totals show their difference. */
export function changePrecision<T extends TotalPrecision>(before: number | null, after: number | null, base: T): T {
  const format = (amount: number | null, options: TotalPrecision) => formatTotal(amount, { ...base, ...options });
  return { ...base, digits: Math.max(base.digits ?? 0, changeDigits(format, before, after, roundingOf(base))) };
}
