import { maxOf, sum, sumBy } from "./collections.ts";
import { type FormatOptions, formatCompactDuration, formatDurationMs, formatMoney } from "./format.ts";
import { clamp, roundToDigits } from "./numbers.ts";

/**
 * The rounding policy. Estimates round to the nearest value, limits round down, and needed sizes round up. A value
 * gets more digits if it would otherwise contradict a target, difference, or total that's shown beside it.
 */

/** The significant digits of a result that depends on defaults or list prices. */
export const estimateDigits = 2;

const allDigits = 9;

type Amount = number | null;
type Format = (amount: Amount, options: FormatOptions) => string;
type Slos = readonly { readonly ms: number }[];

const floatError = 1e-9;

/** Rounds a limit down, so that it's never overstated. */
export function roundDown(limit: number, digits = 3): number {
  if (!(limit > 0 && Number.isFinite(limit))) return limit;
  const unit = 10 ** (Math.floor(Math.log10(limit)) - digits + 1);
  return roundToDigits(Math.floor((limit / unit) * (1 + floatError)) * unit, digits);
}

/** Rounds a needed size up to a whole number with two significant digits. */
export function roundUp(size: number): number {
  const unit = 10 ** Math.max(0, Math.floor(Math.log10(size)) - 1);
  return Math.ceil(size / unit - floatError) * unit;
}

/** Adds digits while a value looks equal to its maximum. A value that meets the maximum gets at most three. */
export function digitsAgainst(format: Format, value: Amount, max: Amount, digits = estimateDigits): number {
  if (value === null || max === null || digits >= (value > max ? allDigits : 3)) return digits;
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

const isClose = (shown: number, exact: number): boolean => Math.abs(shown - exact) <= 0.1 * Math.abs(exact);

/** Returns the fewest digits that pass the test, or else the most. */
function fewestDigits(min: number, max: number, isEnough: (digits: number) => boolean): number {
  return min >= max || isEnough(min) ? min : fewestDigits(min + 1, max, isEnough);
}

/** A cost gets extra digits only down to whole dollars. */
export const maxCostDigits = (dollars: number): number => clamp(Math.ceil(Math.log10(Math.max(1, dollars))), 3, 6);

interface ChangeOptions {
  readonly minDigits: number;
  readonly maxDigits: number;
  readonly round?: typeof roundToDigits;
}

/** Returns the digits of two values, and their difference as displayed. It aims to be within 10% of the true one. */
export function roundChange(
  before: number,
  after: number,
  { minDigits, maxDigits, round = roundToDigits }: ChangeOptions,
): { readonly digits: number; readonly difference: number } {
  const differenceAt = (digits: number): number => round(after, digits) - round(before, digits);
  const goal = differenceAt(maxDigits) === 0 ? 0 : after - before;
  const digits = fewestDigits(minDigits, maxDigits, (each) => isClose(differenceAt(each), goal));
  return { digits, difference: differenceAt(digits) };
}

/** Subtracts a target from a value as it's displayed. */
export function roundedExcess(value: number, target: number, digits = estimateDigits): number {
  return roundToDigits(value, digits) - target;
}

/** Returns the digits of a value that's shown with its distance from a target, such as a budget. */
export function excessDigits(value: number, target: number, minDigits = estimateDigits): number {
  const exact = value - target;
  const excessAt = (digits: number): number => roundedExcess(value, target, digits);
  const isEnough = (digits: number): boolean => isClose(excessAt(digits), exact);
  const dollars = fewestDigits(minDigits, maxCostDigits(value), isEnough);
  // If whole dollars aren't enough, show both digits of the cents.
  const close = isEnough(dollars) ? dollars : dollars + 2;
  return fewestDigits(close, allDigits, (digits) => excessAt(digits) > 0 === exact > 0);
}

/** Returns a function that rounds each of the costs, so that they add up to their total as far as its digits go. */
export function costRowRounding(costs: readonly number[], totalDigits: number): (cost: number) => number {
  function round(cost: number, digits: number): number {
    if (cost < 0) return -round(-cost, digits);
    if (cost < 1) return roundToDigits(cost, 3);
    // Whole dollars keep a column aligned, so cents come last.
    const decimals = digits < 6 ? 0 : 2;
    return cost < 10 ** (digits - decimals) ? Number(cost.toFixed(decimals)) : roundToDigits(cost, digits);
  }
  const total = roundToDigits(sum(costs), totalDigits);
  const digits = fewestDigits(3, 6, (each) => {
    const shown = sumBy(costs, (cost) => round(cost, each));
    return roundToDigits(shown, totalDigits) === total;
  });
  return (cost) => round(cost, digits);
}

/** Formats an amount that's already rounded, or that the user entered. */
export const formatExactMoney = (amount: Amount): string => formatMoney(amount, { digits: allDigits });

export interface CostPair {
  readonly digits: number;
  readonly before: string;
  readonly after: string;
  /** The difference of the two texts, such as "$51,000 more". Null if they're equal, or if one is missing. */
  readonly difference: string | null;
}

/** Formats two totals that appear together. `minDigits` is the `digits` of their cost report. */
export function formatCostPair(from: number | null, to: number | null, minDigits = estimateDigits): CostPair {
  const maxDigits = maxCostDigits(Math.max(from ?? 0, to ?? 0));
  const { digits, difference } =
    from === null || to === null
      ? { digits: minDigits, difference: 0 }
      : roundChange(from, to, { minDigits, maxDigits });
  const amount = formatExactMoney(Math.abs(difference));
  return {
    digits,
    before: formatMoney(from, { digits }),
    after: formatMoney(to, { digits }),
    difference: difference === 0 ? null : `${amount} ${difference > 0 ? "more" : "less"}`,
  };
}

/** Formats the size of a change in cost that appears without its two totals, such as the price of a fix: "$1,200". */
export function formatCostDelta(delta: number): string {
  return formatMoney(Math.round(100 * Math.abs(delta)) / 100, { digits: estimateDigits });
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
