import { betaFraction } from "../latency/beta-fraction.ts";

/**
 * Returns the two-sided critical value of Student's t distribution, with a relative error below 10⁻¹². Uses only basic
 * arithmetic and square roots, so the result is identical on every platform.
 * @param confidence Strictly between 0 and 1.
 * @param degreesOfFreedom A positive integer.
 */
export function studentTFactor(confidence: number, degreesOfFreedom: number): number {
  if (!(confidence > 0 && confidence < 1))
    throw new RangeError(`studentTFactor: confidence must be between 0 and 1, got ${confidence}`);
  if (!(Number.isInteger(degreesOfFreedom) && degreesOfFreedom >= 1)) {
    throw new RangeError(`studentTFactor: degrees of freedom must be a positive integer, got ${degreesOfFreedom}`);
  }
  const alpha = 1 - confidence;
  const beta = betaWithHalf(degreesOfFreedom);
  let high = 1;
  while (bothTails(high, degreesOfFreedom, beta) > alpha) high *= 2;
  let low = 0;
  // Bisect until the bounds are adjacent doubles.
  for (;;) {
    const middle = low + (high - low) / 2;
    if (middle <= low || middle >= high) return middle;
    if (bothTails(middle, degreesOfFreedom, beta) > alpha) low = middle;
    else high = middle;
  }
}

/**
 * Returns the probability that a Student's t variable with ν degrees of freedom falls outside ±t. This equals the
 * regularized incomplete beta function Iₓ(ν/2, ½) with x = ν/(ν + t²) (Abramowitz & Stegun 26.7.1, 26.5.27).
 */
function bothTails(t: number, degreesOfFreedom: number, beta: number): number {
  const square = t * t;
  const x = degreesOfFreedom / (degreesOfFreedom + square);
  const complement = square / (degreesOfFreedom + square);
  const a = degreesOfFreedom / 2;
  // Both formulas below share the factor xᵃ(1 − x)^½ / `beta`.
  const factor = (integerPower(Math.sqrt(x), degreesOfFreedom) * Math.sqrt(complement)) / beta;
  if (x < (a + 1) / (a + 2.5)) return (factor / a) * betaFraction(x, a, 0.5);
  return 1 - 2 * factor * betaFraction(complement, 0.5, a);
}

/**
 * Computes the beta function B(ν/2, ½) for ν degrees of freedom. Starts from B(½, ½) = π or B(1, ½) = 2, and applies
 * B(a + 1, ½) = B(a, ½)·a/(a + ½).
 */
function betaWithHalf(degreesOfFreedom: number): number {
  let beta = degreesOfFreedom % 2 === 1 ? Math.PI : 2;
  for (let n = degreesOfFreedom % 2 === 1 ? 1 : 2; n < degreesOfFreedom; n += 2) beta *= n / (n + 1);
  return beta;
}

/** Uses exponentiation by squaring, because `Math.pow` differs between JavaScript engines. */
function integerPower(base: number, exponent: number): number {
  let result = 1;
  let square = base;
  for (let rest = exponent; rest > 0; rest = Math.floor(rest / 2)) {
    if (rest % 2 === 1) result *= square;
    square *= square;
  }
  return result;
}
