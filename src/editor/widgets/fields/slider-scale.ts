import { clamp, roundToDigits } from "#src/core/util/numbers.ts";

export type SliderScale = "linear" | "log";

export interface SliderRange {
  readonly min: number;
  readonly max: number;
  readonly scale: SliderScale;
}

/** Returns a value's position on the track, from 0 to 1. */
export function positionOf(value: number, { min, max, scale }: SliderRange): number {
  const fraction = scale === "log" ? Math.log(value / min) / Math.log(max / min) : (value - min) / (max - min);
  return clamp(Number.isNaN(fraction) ? 0 : fraction, 0, 1);
}

/** Returns the value at a track position. The position is clamped to the range 0 to 1. */
export function valueAt(position: number, { min, max, scale }: SliderRange): number {
  const fraction = clamp(position, 0, 1);
  return scale === "log" ? min * (max / min) ** fraction : min + (max - min) * fraction;
}

/** Rounds to two significant digits: 0.97, 1.3, 12, 85. */
export function roundToTwoDigits(value: number): number {
  return roundToDigits(value, 2);
}

const ONE_TWO_FIVE = [1, 2, 5] as const;

/**
 * Returns the next value on a log slider. A small step changes the second significant digit (1.2, 1.3, … 9.9, 10, 11),
 * and a large step follows the sequence 1, 2, 5, 10, 20, 50.
 */
export function nextLogValue(value: number, direction: 1 | -1, large: boolean): number {
  if (large) {
    const exponent = Math.floor(Math.log10(value));
    const candidates = [exponent - 1, exponent, exponent + 1].flatMap((power) =>
      ONE_TWO_FIVE.map((mantissa) => roundToDigits(mantissa * 10 ** power, 1)),
    );
    const tolerance = value * 1e-9;
    return direction === 1
      ? (candidates.find((candidate) => candidate > value + tolerance) ?? value)
      : (candidates.findLast((candidate) => candidate < value - tolerance) ?? value);
  }
  const rounded = roundToTwoDigits(value);
  const stepsOffGrid = direction === 1 ? rounded > value * (1 + 1e-9) : rounded < value * (1 - 1e-9);
  if (stepsOffGrid) return rounded;
  const exponent = Math.floor(Math.log10(rounded) + 1e-9);
  // When stepping down from an exact power of ten, use the step size of the decade below.
  const isPower = Math.abs(rounded / 10 ** exponent - 1) < 1e-9;
  const unit = 10 ** (exponent - 1 - (direction === -1 && isPower ? 1 : 0));
  return roundToTwoDigits(rounded + direction * unit);
}

const LOG_TICKS = [1, 1.5, 2, 3, 4, 6] as const;

/** Returns at most `maxTicks` round values for a log axis. Powers of ten are dropped last. */
export function logTicks(min: number, max: number, maxTicks: number): readonly number[] {
  const from = Math.floor(Math.log10(min));
  const to = Math.ceil(Math.log10(max));
  for (const mantissas of [LOG_TICKS, [1, 2, 5], [1]] as const) {
    const ticks: number[] = [];
    for (let power = from; power <= to; power += 1) {
      for (const mantissa of mantissas) {
        const tick = roundToDigits(mantissa * 10 ** power, 2);
        if (tick >= min * (1 - 1e-9) && tick <= max * (1 + 1e-9)) ticks.push(tick);
      }
    }
    if (ticks.length <= maxTicks || mantissas.length === 1) {
      const stride = Math.max(1, Math.ceil(ticks.length / maxTicks));
      return ticks.filter((_, index) => index % stride === 0);
    }
  }
  return [];
}
