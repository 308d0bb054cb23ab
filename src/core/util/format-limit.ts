import { type FormatOptions, formatMultiple, formatRate, NO_VALUE, RATE_SCALES, UNIT_SPACE } from "./format.ts";
import { roundToDigits } from "./numbers.ts";

/**
 * Rounds a limit down to `digits` significant digits so that it's never overstated. Ignores floating-point error below
 * 1e-9.
 */
export function roundDown(limit: number, digits = 3): number {
  if (!(limit > 0 && Number.isFinite(limit))) return limit;
  const unit = 10 ** (Math.floor(Math.log10(limit)) - digits + 1);
  return roundToDigits(Math.floor((limit / unit) * (1 + 1e-9)) * unit, digits);
}

/** Formats a load limit as a multiple, rounded down: `1.83×` for 1.8357. */
export function formatLimit(limit: number | null, { digits = 3 }: FormatOptions = {}): string {
  return formatMultiple(limit === null ? null : roundDown(limit, digits), { digits });
}

/** Formats a throughput limit, rounded down: `1,830/s` for 1835.7. */
export function formatMaxRate(perSecond: number | null, { digits = 3 }: FormatOptions = {}): string {
  if (perSecond === null) return NO_VALUE;
  const factor = RATE_SCALES.find(({ from }) => perSecond >= from)?.factor ?? 1;
  return formatRate(roundDown(perSecond / factor, digits) * factor, { digits });
}

/** Formats a throughput limit with its noun, rounded down: `1,830 req/s` for 1835.7. */
export function formatMaxRateOf(perSecond: number | null): string {
  return formatMaxRate(perSecond).replace("/", `${UNIT_SPACE}req/`);
}
