import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import type { Measured } from "#src/core/engine/simulation/results/pooled-records.ts";

/** With a gap in the formulas, an estimate with this relative half-width or less is the better value. */
const CLOSE_HALF_WIDTH = 0.05;
/** An estimate with a larger relative half-width is reported only if it `exceeds` the analytic value. */
const MAX_HALF_WIDTH = 0.25;
/** A difference of this many half-widths occurs by chance in about 1 of 50 comparisons. */
const SIGNIFICANT_HALF_WIDTHS = 1.25;
const MIN_DIFFERENCE = 0.01;

/** Returns the 95% half-width as a fraction of the value. Infinite if there's no interval. */
export function relativeHalfWidth({ value, halfWidth95 }: Measured): number {
  if (value === null || halfWidth95 === null) return Number.POSITIVE_INFINITY;
  return halfWidth95 === 0 ? 0 : halfWidth95 / value;
}

/** Whether the simulation shows that the analytic value is wrong. */
export function contradicts({ value, halfWidth95 }: Measured, analytic: number | null): boolean {
  if (value === null || halfWidth95 === null || analytic === null) return false;
  return Math.abs(value - analytic) > Math.max(SIGNIFICANT_HALF_WIDTHS * halfWidth95, MIN_DIFFERENCE * analytic);
}

/**
 * Whether the simulation shows that the analytic value is too low. That's true however wide the interval is, because a
 * short run that misses rare events errs on the low side.
 */
export function exceeds(measured: Measured, analytic: number | null): boolean {
  return contradicts(measured, analytic) && (measured.value ?? 0) > (analytic ?? 0);
}

/** Keeps the analytic value unless the simulation contradicts it, so that an exact rate doesn't pick up noise. */
export function chooseValue(measured: Measured, analytic: number): number {
  return contradicts(measured, analytic) ? (measured.value ?? analytic) : analytic;
}

/** Whether a mean that should be exact is within two half-widths, as it is in about 999 of 1,000 simulations. */
export function confirms({ value, halfWidth95 }: Measured, analytic: number): boolean {
  return Math.abs((value ?? analytic) - analytic) <= 2 * (halfWidth95 ?? 0);
}

/** Whether to report simulated latencies. Their interval must be narrower than the analytic error that they replace. */
export function isImprovement(halfWidth: number, hasGap: boolean, isContradicted: boolean): boolean {
  return isContradicted ? halfWidth <= MAX_HALF_WIDTH : hasGap && halfWidth <= CLOSE_HALF_WIDTH;
}

export function simulatedAccuracy(reason: string, halfWidth: number): Accuracy {
  return {
    kind: "simulated",
    model: "Short simulation",
    source: "Independent runs with a fixed seed",
    typicalErrorPercent: null,
    halfWidth95Percent: Math.ceil(1000 * halfWidth) / 10,
    reason,
  };
}
