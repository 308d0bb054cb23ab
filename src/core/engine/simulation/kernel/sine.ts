import { Doubles } from "./typed-arrays.ts";

const TERMS = 13;
/** The coefficients of sin(2πx) = Σ (−1)ᵏ(2π)²ᵏ⁺¹/(2k + 1)!·x²ᵏ⁺¹, for |x| ≤ ¼. */
const coefficients = coefficientsOfSine();

function coefficientsOfSine(): Doubles {
  const values = new Doubles(TERMS);
  const turn: number = 2 * Math.PI;
  let term = turn;
  for (let k = 0; k < TERMS; k++) {
    values[k] = term;
    term *= -(turn * turn) / ((2 * k + 2) * (2 * k + 3));
  }
  return values;
}

/**
 * Computes sin(2π·turns) identically on every platform, for |turns| up to 10⁹. Uses exact range reduction and a power
 * series. The absolute error is below 10⁻¹⁵, plus any error in `turns`.
 */
export function sineOfTurns(turns: number): number {
  // Use the sine's periodicity to reduce the angle to ±½ turn, then its symmetry to reduce it to ±¼.
  let reduced = turns - Math.floor(turns + 0.5);
  if (reduced > 0.25) reduced = 0.5 - reduced;
  else if (reduced < -0.25) reduced = -0.5 - reduced;
  const square = reduced * reduced;
  let sum: number = 0;
  for (let k = TERMS - 1; k >= 0; k--) sum = sum * square + coefficients[k]!;
  return reduced * sum;
}
