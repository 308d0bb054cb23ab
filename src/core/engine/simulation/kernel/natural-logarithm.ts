import { LOGARITHMS } from "./logarithm-table.ts";
import { Doubles, highWordOf, scaledDown, wholeOf } from "./typed-arrays.ts";

const LOG_2_HIGH = 0.6931471803691238;
const LOG_2_LOW = 1.9082149292705877e-10;
/**
 * Detects a mantissa above √2: adding this constant then carries into bit 20. It is 2²⁰ minus the top 20 fraction bits
 * of √2.
 */
const BELOW_SQUARE_ROOT_OF_2 = 0x95f62;

/** The logarithm table has an entry for each multiple of 1/128 from 90/128 (below √½) to 182/128 (above √2). */
const CELLS = 128;
const CELL_WIDTH = 0.0078125;
const FIRST_CELL = 90;
const logarithms = logarithmsOfCells();
const inverses = inversesOfCells();

function logarithmsOfCells(): Doubles {
  const table = new Doubles(LOGARITHMS.length);
  for (let cell = 0; cell < LOGARITHMS.length; cell++) table[cell] = LOGARITHMS[cell]!;
  return table;
}

function inversesOfCells(): Doubles {
  const table = new Doubles(LOGARITHMS.length);
  const cells: number = CELLS;
  for (let cell = 0; cell < LOGARITHMS.length; cell++) table[cell] = cells / (FIRST_CELL + cell);
  return table;
}

/**
 * Computes ln x for a positive normal number (2⁻¹⁰²² to 1.8 · 10³⁰⁸), with a relative error below 4 · 10⁻¹⁶.
 *
 * `Math.log` can differ by 1 ulp between JavaScript engines, which is enough to reorder events. This function uses only
 * addition, multiplication, and division, which IEEE 754 rounds identically everywhere. It reduces x = 2ᵏ·m with m
 * between √½ and √2. Then ln m = ln c + ln(1 + r), with c the nearest multiple of 1/128 and a power series in r = (m −
 * c)/c (P. T. P. Tang, ACM TOMS 16, 1990).
 */
export function naturalLogarithm(x: number): number {
  const high = highWordOf(x);
  // If the mantissa exceeds √2, halve it and increment the exponent. This is branchless to avoid mispredictions.
  const isUpper = ((high & 0x000fffff) + BELOW_SQUARE_ROOT_OF_2) >>> 20;
  const exponent = (high >>> 20) - 1023 + isUpper;
  const exponentAsDouble: number = exponent;
  const mantissa = scaledDown(x, exponent);
  const nearest = wholeOf(mantissa * CELLS + 0.5);
  const cell = nearest - FIRST_CELL;
  const r = (mantissa - nearest * CELL_WIDTH) * inverses[cell]!;
  // |r| ≤ 0.0056, so the first term omitted from the series for ln(1 + r) is below 10⁻¹⁷ of r.
  const z = r * r;
  // Evaluate the polynomial in independent pairs of terms (Estrin's scheme).
  const higher =
    z *
    (-0.5 +
      r * 0.3333333333333333 +
      z * (-0.25 + r * 0.2 + z * (-0.16666666666666666 + r * 0.14285714285714285 + z * -0.125)));
  return exponentAsDouble * LOG_2_HIGH + (logarithms[cell]! + (r + (higher + exponentAsDouble * LOG_2_LOW)));
}
