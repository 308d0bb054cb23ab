import { naturalLogarithm } from "./natural-logarithm.ts";
import { doubleOfHighWord, wholeOf } from "./typed-arrays.ts";

const LOG_2_HIGH = 0.6931471803691238;
const LOG_2_LOW = 1.9082149292705877e-10;
/** eˣ underflows to 0 below this range and overflows to Infinity above it. */
const MIN_ARGUMENT = -745.2;
const MAX_ARGUMENT = 709.79;
/** The number of terms in the series for eʳ. For |r| ≤ ½ ln 2, the first omitted term is below 10⁻¹⁸ of the sum. */
const TERMS = 14;

/**
 * Computes eˣ identically on every JavaScript engine, unlike `Math.exp`, which can differ in the last bit. The relative
 * error is below 10⁻¹⁵ for normal results, and out-of-range results are 0 or Infinity. Reduces x = k·ln 2 + r with |r|
 * ≤ ½ ln 2, then sums the power series of r.
 */
export function naturalExponential(x: number): number {
  if (x < MIN_ARGUMENT) return 0;
  if (Number.isNaN(x)) return x;
  if (x > MAX_ARGUMENT) return Number.POSITIVE_INFINITY;
  const exponent = wholeOf(Math.round(x / (LOG_2_HIGH + LOG_2_LOW)));
  const high = x - exponent * LOG_2_HIGH;
  const value = 1 + seriesOf(high - exponent * LOG_2_LOW);
  // Scale in two steps, because 2ᵏ alone can overflow or underflow a double.
  const half = exponent >> 1;
  return value * powerOfTwo(half) * powerOfTwo(exponent - half);
}

/** Computes eˣ − 1 accurately near 0. The relative error is below 10⁻¹⁵ for |x| ≤ ½ ln 2, and below 10⁻¹⁴ otherwise. */
export function exponentialMinusOne(x: number): number {
  return x > -0.35 && x < 0.35 ? seriesOf(x) : naturalExponential(x) - 1;
}

/** Computes xʸ for a positive normal x. The relative error is below 10⁻¹⁵ · max(1, |y·ln x|). */
export function positivePower(x: number, y: number): number {
  return naturalExponential(y * naturalLogarithm(x));
}

/** Computes eˣ − 1 from its power series. */
function seriesOf(x: number): number {
  let sum: number = 0;
  for (let term = TERMS; term >= 1; term--) sum = (x / term) * (1 + sum);
  return sum;
}

/** @param exponent An integer from −1022 to 1023. */
function powerOfTwo(exponent: i32): number {
  return doubleOfHighWord((exponent + 1023) << 20);
}
