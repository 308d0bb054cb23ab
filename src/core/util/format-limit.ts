import { formatMultiple, formatRate, NO_VALUE, RATE_SCALES, UNIT_SPACE } from "./format.ts";
import { roundToDigits } from "./numbers.ts";
import { changeDigits, estimateDigits, roundDown } from "./precision.ts";

interface LimitOptions {
  readonly digits?: number | undefined;
  /** The loads that a reader compares the limit with, in the limit's unit. */
  readonly loads?: readonly number[];
}

/** Returns three digits if a load lies between the limit rounded down and rounded up. */
export function digitsOfLimit(limit: number | null, { digits = estimateDigits, loads = [] }: LimitOptions): number {
  const looksEqual = (load: number): boolean => roundDown(load, digits) === roundDown(limit ?? 0, digits);
  return loads.some((load) => looksEqual(roundToDigits(load, 3)) || looksEqual(0.9999 * load))
    ? Math.max(3, digits)
    : digits;
}

/** Formats a load limit as a multiple, rounded down: `1.8×` for 1.8957, but `1.04×` for 1.045. */
export function formatLimit(limit: number | null, options: LimitOptions = {}): string {
  const digits = digitsOfLimit(limit, { loads: [1], ...options });
  return formatMultiple(limit === null ? null : roundDown(limit, digits), { digits });
}

export function formatLimitChange(
  before: number | null,
  after: number | null,
  options: LimitOptions = {},
): readonly [string, string] {
  const digits = Math.max(options.digits ?? 0, changeDigits(formatLimit, before, after, roundDown));
  return [formatLimit(before, { ...options, digits }), formatLimit(after, { ...options, digits })];
}

/** Formats a throughput limit, rounded down: `7,800/s` for 7,872. */
export function formatMaxRate(perSecond: number | null, options: LimitOptions = {}): string {
  if (perSecond === null) return NO_VALUE;
  const digits = digitsOfLimit(perSecond, options);
  return formatRate(roundRateDown(perSecond, digits), { digits });
}

/** Rounds a rate down in the unit that displays it, such as requests per hour. Returns a rate per second. */
export function roundRateDown(perSecond: number, digits: number): number {
  const factor = RATE_SCALES.find(({ from }) => perSecond >= from)?.factor ?? 1;
  return roundDown(perSecond / factor, digits) * factor;
}

/** Formats a throughput limit with its noun, rounded down: `7,800 req/s` for 7,872. */
export function formatMaxRateOf(perSecond: number | null, options: LimitOptions = {}): string {
  return formatMaxRate(perSecond, options).replace("/", `${UNIT_SPACE}req/`);
}
