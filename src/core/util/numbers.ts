/** If the bounds cross, `max` wins. */
export function clamp(value: number, min: number, max: number): number {
  return Math.min(max, Math.max(min, value));
}

/** Halves an interval `steps` times around the point where `isBelow` turns false, and returns the last interval. */
export function bisect(
  low: number,
  high: number,
  steps: number,
  isBelow: (value: number) => boolean,
): { readonly low: number; readonly middle: number; readonly high: number } {
  for (let step = 0; step < steps; step++) {
    const middle = (low + high) / 2;
    if (isBelow(middle)) low = middle;
    else high = middle;
  }
  return { low, middle: (low + high) / 2, high };
}

/** Binary search for the smallest integer that passes `test`. Returns `high`, untested, if no smaller one does. */
export function firstInteger(low: number, high: number, test: (value: number) => boolean): number {
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (test(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Binary search for the largest integer that passes `test`. Returns `low`, untested, if no larger one does. */
export function lastInteger(low: number, high: number, test: (value: number) => boolean): number {
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (test(middle)) low = middle;
    else high = middle - 1;
  }
  return low;
}

export function finiteOrNull(value: number | null): number | null {
  return Number.isFinite(value) ? value : null;
}

export function roundToDigits(value: number, significantDigits: number): number {
  return Number(value.toPrecision(significantDigits));
}

/** Returns 0 unless the denominator is positive. */
export function ratioOrZero(numerator: number, denominator: number): number {
  return denominator > 0 ? numerator / denominator : 0;
}
