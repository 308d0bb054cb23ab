import { clamp, roundToDigits } from "./numbers.ts";

/**
 * Number formatters. They use three significant digits by default, separate thousands with commas, and always show the
 * unit. Null, NaN, and infinite values are formatted as an en dash.
 */

/** A no-break space (U+00A0), which keeps a number and its unit on one line. */
export const UNIT_SPACE = "\u00a0";
/** An en dash (U+2013), shown for a missing value. */
export const NO_VALUE = "–";
/** A minus sign (U+2212), which is as wide as a digit. */
const MINUS = "−";

export interface FormatOptions {
  /** The number of significant digits, from 1 to 15. */
  readonly digits?: number | undefined;
}

type Amount = number | null | undefined;

function isNumber(amount: Amount): amount is number {
  return typeof amount === "number" && Number.isFinite(amount);
}

function roundTo(amount: number, digits: number): number {
  const precision = clamp(Math.round(digits), 1, 15);
  return roundToDigits(amount, precision);
}

/**
 * Formats a decimal with thousands separators and no trailing zeros. Uses a power of ten from 1e21, where `toFixed`
 * switches to exponents.
 */
function formatDecimal(rounded: number, digits: number): string {
  const magnitude = Math.abs(rounded);
  if (magnitude === 0) return "0";
  if (magnitude >= 1e21) return `${rounded < 0 ? MINUS : ""}10^${Math.round(Math.log10(magnitude))}`;
  const exponent = Math.floor(Math.log10(magnitude));
  const decimals = clamp(digits - 1 - exponent, 0, 20);
  const [whole = "0", fraction = ""] = magnitude.toFixed(decimals).split(".");
  const grouped = whole.length <= 3 ? whole : whole.replace(/\B(?=(\d{3})+$)/g, ",");
  const fractionDigits = fraction.replace(/0+$/, "");
  return `${rounded < 0 ? MINUS : ""}${grouped}${fractionDigits === "" ? "" : `.${fractionDigits}`}`;
}

/** Formats a number without scaling or a unit: `9,240`, `0.613`, `−2.5`. */
export function formatNumber(amount: Amount, { digits = 3 }: FormatOptions = {}): string {
  if (!isNumber(amount)) return NO_VALUE;
  return formatDecimal(roundTo(amount, digits), digits);
}

interface Scale {
  /** The smallest input value that's displayed in this unit. */
  readonly from: number;
  readonly factor: number;
  readonly unit: string;
}

/**
 * Formats an amount in the largest unit that fits. `scales` must be in descending order. It rounds first, so 999.9 ms
 * becomes 1 s.
 */
function formatScaled(amount: number, scales: readonly Scale[], digits: number): { text: string; unit: string } {
  const smallest = scales[scales.length - 1];
  if (smallest === undefined || amount === 0) return { text: "0", unit: "" };
  const rounded = roundTo(amount, digits);
  const { factor, unit } = scales.find(({ from }) => Math.abs(rounded) >= from) ?? smallest;
  return { text: formatDecimal(factor === 1 ? rounded : roundTo(amount / factor, digits), digits), unit };
}

export const RATE_SCALES: readonly Scale[] = [
  { from: 1e9, factor: 1e9, unit: "G/s" },
  { from: 1e6, factor: 1e6, unit: "M/s" },
  { from: 0.01, factor: 1, unit: "/s" },
  { from: 1 / 3600, factor: 1 / 3600, unit: "/h" },
  { from: 0, factor: 1 / 86_400, unit: "/day" },
];

/** Returns the period in which a rate is shown. Its `factor` is the rate per second of one event per period. */
export function ratePeriodOf(ratePerSecond: number): Pick<Scale, "factor" | "unit"> {
  const scale = RATE_SCALES.find(({ from }) => roundTo(ratePerSecond, 3) >= from);
  return scale !== undefined && scale.factor < 1 && ratePerSecond > 0 ? scale : { factor: 1, unit: "/s" };
}

/** The lowest rate shown, about once in three years. Anything lower may be rounding error. */
const MIN_RATE_PER_DAY = 0.001;

/** Formats a per-second rate: `9,240/s`, `1.2M/s`, `36/h`, `< 0.001/day`. */
export function formatRate(ratePerSecond: Amount, { digits = 3 }: FormatOptions = {}): string {
  if (!isNumber(ratePerSecond)) return NO_VALUE;
  if (ratePerSecond === 0) return "0/s";
  if (ratePerSecond > 0 && ratePerSecond * 86_400 < MIN_RATE_PER_DAY) return `<${UNIT_SPACE}${MIN_RATE_PER_DAY}/day`;
  const { text, unit } = formatScaled(ratePerSecond, RATE_SCALES, digits);
  return `${text}${unit}`;
}

/** Formats a rate with the name of what it counts: `9,240 req/s`, `1.2M writes/s`, `36 jobs/h`. */
export function formatRateOf(ratePerSecond: Amount, noun = "req", options: FormatOptions = {}): string {
  return formatRate(ratePerSecond, options).replace("/", `${UNIT_SPACE}${noun}/`);
}

const DURATION_SCALES_MS: readonly Scale[] = [
  { from: 730 * 86_400_000, factor: 365.25 * 86_400_000, unit: "years" },
  { from: 2 * 86_400_000, factor: 86_400_000, unit: "days" },
  { from: 2 * 3_600_000, factor: 3_600_000, unit: "h" },
  { from: 60_000, factor: 60_000, unit: "min" },
  { from: 1000, factor: 1000, unit: "s" },
  { from: 0.1, factor: 1, unit: "ms" },
  { from: 0.0001, factor: 0.001, unit: "µs" },
  { from: 0, factor: 0.000_001, unit: "ns" },
];

/** Rounds a duration in the unit that displays it, such as hours. Returns milliseconds. */
export function roundDurationMs(durationMs: number, digits: number): number {
  const factor = DURATION_SCALES_MS.find(({ from }) => roundTo(durationMs, digits) >= from)?.factor ?? 1;
  return roundTo(durationMs / factor, digits) * factor;
}

const NANOSECOND_MS = 1e-6;

/** Formats a duration in milliseconds: `0.6 ms`, `24 ms`, `1.5 s`, `60 min`, `8.77 h`, `12 days`, `< 1 ns`. */
export function formatDurationMs(durationMs: Amount, { digits = 3 }: FormatOptions = {}): string {
  if (!isNumber(durationMs)) return NO_VALUE;
  if (durationMs === 0) return `0${UNIT_SPACE}ms`;
  if (Math.abs(durationMs) < NANOSECOND_MS && Math.abs(roundTo(durationMs, digits)) < NANOSECOND_MS) {
    return durationMs < 0 ? `>${UNIT_SPACE}${MINUS}1${UNIT_SPACE}ns` : `<${UNIT_SPACE}1${UNIT_SPACE}ns`;
  }
  const { text, unit } = formatScaled(durationMs, DURATION_SCALES_MS, digits);
  return `${text}${UNIT_SPACE}${unit}`;
}

/**
 * Formats a time until an event: `41 days`, `2.3 years`, `now`. A missing value is beyond the forecast horizon: `over
 * 100 years`.
 */
export function formatDays(days: Amount): string {
  if (days === 0) return "now";
  return isNumber(days) ? formatDurationMs(days * 86_400_000) : "over 100 years";
}

/** A smaller gap to 100% is floating-point error. Eleven nines of durability are still above it. */
const floatNoise = 5e-13;

/**
 * Formats a fraction as a percentage: `36%`, `104%`. Adds digits near 1 (`99.97%`, `99.995%`), so that an availability
 * or hit ratio below 1 never shows as 100%.
 */
export function formatPercent(fraction: Amount, { digits = 3 }: FormatOptions = {}): string {
  if (!isNumber(fraction)) return NO_VALUE;
  const remainder = 1 - fraction;
  if (fraction > 0.9 && remainder > floatNoise) {
    // Show two significant digits of the gap to 100%, to distinguish 99.9% from 99.99%.
    const decimals = clamp(1 - Math.floor(Math.log10(remainder * 100)), 0, 12);
    const precision = Math.max(digits, Math.min(15, 2 + decimals));
    return `${formatDecimal(roundTo(fraction * 100, fraction * 100 < 99 ? digits : precision), precision)}%`;
  }
  return `${formatNumber(fraction * 100, { digits })}%`;
}

/** A utilization below 0.001% isn't informative and doesn't fit on a node. */
const MIN_UTILIZATION = 1e-5;

/**
 * Formats a utilization with two digits below capacity (`85%`) and three at or above it (`107%`), so that an overload
 * never shows as 100%. Use it wherever a component's utilization is shown.
 */
export function formatUtilization(fraction: Amount): string {
  if (!isNumber(fraction)) return NO_VALUE;
  if (fraction > 0 && fraction < MIN_UTILIZATION) return `<${UNIT_SPACE}0.001%`;
  // An iterative solver lands only near an exact 100%.
  if (Math.abs(fraction - 1) < 1e-6) return "100%";
  if (fraction > 1 && fraction < 1.005) return `>${UNIT_SPACE}100%`;
  // Solvers land on either side of a tie, such as 37.5%, and must still show the same value.
  const settled = fraction < 0.99 ? roundToDigits(fraction, 5) : fraction;
  return formatPercent(settled, { digits: fraction < 0.01 ? 1 : fraction < 1 ? 2 : 3 });
}

const BYTE_SCALES: readonly Scale[] = [
  { from: 1e15, factor: 1e15, unit: "PB" },
  { from: 1e12, factor: 1e12, unit: "TB" },
  { from: 1e9, factor: 1e9, unit: "GB" },
  { from: 1e6, factor: 1e6, unit: "MB" },
  { from: 1e3, factor: 1e3, unit: "kB" },
  { from: 0, factor: 1, unit: "B" },
];

/** Formats bytes in decimal units (1 kB = 1,000 B): `512 B`, `1.5 kB`, `2 TB`. */
export function formatBytes(bytes: Amount, { digits = 3 }: FormatOptions = {}): string {
  if (!isNumber(bytes)) return NO_VALUE;
  if (bytes === 0) return `0${UNIT_SPACE}B`;
  const { text, unit } = formatScaled(bytes, BYTE_SCALES, digits);
  return `${text}${UNIT_SPACE}${unit}`;
}

const BIT_SCALES: readonly Scale[] = [
  { from: 1e12, factor: 1e12, unit: "Tbit/s" },
  { from: 1e9, factor: 1e9, unit: "Gbit/s" },
  { from: 1e6, factor: 1e6, unit: "Mbit/s" },
  { from: 1e3, factor: 1e3, unit: "kbit/s" },
  { from: 0, factor: 1, unit: "bit/s" },
];

/** Formats bits per second: `8 Mbit/s`. */
export function formatBandwidth(bitsPerSecond: Amount, { digits = 3 }: FormatOptions = {}): string {
  if (!isNumber(bitsPerSecond)) return NO_VALUE;
  if (bitsPerSecond === 0) return `0${UNIT_SPACE}bit/s`;
  const { text, unit } = formatScaled(bitsPerSecond, BIT_SCALES, digits);
  return `${text}${UNIT_SPACE}${unit}`;
}

const COUNT_SCALES: readonly Scale[] = [
  { from: 1e12, factor: 1e12, unit: "T" },
  { from: 1e9, factor: 1e9, unit: "B" },
  { from: 1e6, factor: 1e6, unit: "M" },
  { from: 0, factor: 1, unit: "" },
];

/** Formats a count: `3`, `1,310`, `540,000`, `2.5M`. */
export function formatCount(count: Amount, { digits = 3 }: FormatOptions = {}): string {
  if (!isNumber(count)) return NO_VALUE;
  const { text, unit } = formatScaled(count, COUNT_SCALES, digits);
  return `${text}${unit}`;
}

/** Formats a multiple: `1.3×`, `0.85×`, `100×`. */
export function formatMultiple(multiple: Amount, { digits = 3 }: FormatOptions = {}): string {
  if (!isNumber(multiple)) return NO_VALUE;
  return `${formatNumber(multiple, { digits })}×`;
}

/** Formats money: `$1,480`, `$5.40`, `$0.0213`, `$1.25M`. */
export function formatMoney(amount: Amount, { digits = 3 }: FormatOptions = {}): string {
  if (!isNumber(amount)) return NO_VALUE;
  const { text, unit } = formatScaled(Math.abs(amount), COUNT_SCALES, digits);
  const minus = amount < 0 && text !== "0" ? MINUS : "";
  return `${minus}$${unit === "" ? text.replace(/\.\d$/, "$&0") : text}${unit}`;
}

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Lowercases a title for use in a sentence: "Time to live" becomes "time to live", but "CPU" is unchanged. */
export function inSentence(title: string): string {
  return /^[A-Z][a-z ]/.test(title) && !/^[A-Z][a-z]+[A-Z]/.test(title)
    ? title.charAt(0).toLowerCase() + title.slice(1)
    : title;
}

const minFraction = 1e-5;
const minDurationMs = 0.001;
const maxAvailability = 0.99999;

/** Formats a duration in milliseconds for dense views. Anything below a microsecond is `< 1 µs`. */
export function formatCompactDuration(durationMs: number | null | undefined, options: FormatOptions = {}): string {
  if (typeof durationMs === "number" && durationMs > 0 && durationMs < minDurationMs)
    return `<${UNIT_SPACE}1${UNIT_SPACE}µs`;
  return formatDurationMs(durationMs, options);
}

/** No model or simulation resolves a shorter queueing delay. */
export const minQueueDelayMs = 0.01;

/** Formats a queueing delay in milliseconds. A negligible one is `< 0.01 ms`. */
export function formatQueueDelay(delayMs: Amount, options: FormatOptions = {}): string {
  return isNumber(delayMs) && delayMs > 0 && delayMs < minQueueDelayMs
    ? `<${UNIT_SPACE}${minQueueDelayMs}${UNIT_SPACE}ms`
    : formatDurationMs(delayMs, options);
}

export const aboveMaxAvailability = { full: "over 99.999%", short: `>${UNIT_SPACE}99.999%` } as const;

/** Formats an availability with two digits of its gap to 100%. Failure rates don't justify more than five nines. */
export function formatAvailability(fraction: number | null): string {
  // The epsilon keeps an SLO of exactly five nines out of the open-ended range.
  return fraction !== null && fraction > maxAvailability + 1e-12 && fraction < 1
    ? aboveMaxAvailability.full
    : formatPercent(fraction, { digits: (fraction ?? 1) > 0.9 ? 3 : 2 });
}

/** Formats a fraction or probability for dense views. Anything below 1 in 100,000 is `< 0.001%`. */
export function formatCompactPercent(fraction: number | null, options: FormatOptions = {}): string {
  if (fraction !== null && fraction > 0 && fraction < minFraction) return `<${UNIT_SPACE}0.001%`;
  return formatPercent(fraction, options);
}

const YEAR = 365.25 * 86_400;
const units = [
  [YEAR, "years"],
  [86_400, "days"],
  [3600, "hours"],
  [60, "min"],
] as const;

/** Formats an uncertain time: "about 4 min", "about 3 days", or "over 100 years". */
export function formatRoughDuration(seconds: number): string {
  if (seconds >= 100 * YEAR) return `over 100${UNIT_SPACE}years`;
  if (seconds < 1) return `under 1${UNIT_SPACE}s`;
  const [size, unit] = units.find(([unitSeconds]) => seconds >= 2 * unitSeconds) ?? [1, "s"];
  return `about ${formatNumber(Math.round(seconds / size), { digits: 2 })}${UNIT_SPACE}${unit}`;
}

/** Replaces line breaks and characters that are invalid in a file with spaces. */
export const toSingleLine = (text: string): string =>
  text.replace(/[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\ufffe\uffff]+/gu, " ").trim();
