import { maxOf } from "./collections.ts";
import { type FormatOptions, formatCompactDuration, formatDurationMs } from "./format.ts";
import { roundToDigits } from "./numbers.ts";

/** The significant digits of a result that depends on defaults or list prices. */
export const estimateDigits = 2;

/** Enough digits to print a number that's already rounded, or that the user entered. */
export const allDigits = 10;

type Amount = number | null;
type Format = (amount: Amount, options: FormatOptions) => string;
type Slos = readonly { readonly ms: number }[];

/** Adds digits while a value looks equal to its maximum. A value that meets the maximum gets at most three. */
export function digitsAgainst(format: Format, value: Amount, max: Amount, digits = estimateDigits): number {
  if (value === null || max === null || digits >= (value > max ? 9 : 3)) return digits;
  return format(value, { digits }) === format(max, { digits }) ? digitsAgainst(format, value, max, digits + 1) : digits;
}

/** Returns three digits if two would hide a change, or misstate its size by more than half. */
export function changeDigits(format: Format, before: Amount, after: Amount, round = roundToDigits): number {
  if (before === null || after === null) return estimateDigits;
  const looksEqual = (digits: number): boolean => format(before, { digits }) === format(after, { digits });
  const shown = round(after, estimateDigits) - round(before, estimateDigits);
  const isMisleading = looksEqual(estimateDigits) ? !looksEqual(3) : Math.abs(shown / (after - before) - 1) > 0.5;
  return isMisleading ? 3 : estimateDigits;
}

/** Two values and their difference, as they're displayed together. */
export interface RoundedChange {
  readonly before: number;
  readonly after: number;
  readonly difference: number;
  readonly digits: number;
}

/**
 * Rounds two values to the fewest digits at which their difference is within 10% of the true one. A change below 0.1%
 * may round to none.
 */
export function roundChange(from: number, to: number, digits = estimateDigits, maxDigits = 5): RoundedChange {
  const before = roundToDigits(from, digits);
  const after = roundToDigits(to, digits);
  const difference = roundToDigits(after - before, 10);
  const exact = to - from;
  const isClose = Math.abs(difference - exact) <= 0.1 * Math.abs(exact);
  const isNegligible = difference === 0 && Math.abs(exact) < 0.001 * Math.max(from, to);
  if (isClose || isNegligible || digits >= maxDigits) return { before, after, difference, digits };
  return roundChange(from, to, digits + 1, maxDigits);
}

/** Subtracts from a total as it's displayed, so that the numbers add up, unless the result is off by 25% or more. */
export function roundedExcess(total: number, base: number, digits = estimateDigits, round = roundToDigits): number {
  const shown = round(total, digits) - base;
  return Math.abs(shown / (total - base) - 1) < 0.25 ? shown : total - base;
}

export function latencyDigits(ms: Amount, slos: Slos = [], digits = estimateDigits): number {
  return maxOf(slos, (slo) => digitsAgainst(formatDurationMs, ms, slo.ms), digits);
}

/** Formats a journey's predicted latency, which nearly always depends on a default or an approximation. */
export function formatLatency(ms: Amount, slos?: Slos, digits?: number): string {
  return formatCompactDuration(ms, { digits: latencyDigits(ms, slos, digits) });
}

export function formatLatencyChange(before: Amount, after: Amount, slos?: Slos): readonly [string, string] {
  const digits = changeDigits(formatDurationMs, before, after);
  return [formatLatency(before, slos, digits), formatLatency(after, slos, digits)];
}

export const formatDowntimeAgainst = (minutes: number, allowedMinutes: number): string =>
  formatLatency(minutes * 60_000, [{ ms: allowedMinutes * 60_000 }]);
