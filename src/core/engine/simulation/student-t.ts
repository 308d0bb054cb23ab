/** `betaFraction` stops iterating once its relative change is this small. */
const PRECISION = 4e-16;
/** Replaces a zero denominator in `betaFraction` (Lentz's method). */
const TINY = 1e-300;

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

/**
 * Evaluates the continued fraction of the incomplete beta function, Iₓ(a, b)·a·B(a, b)/(xᵃ(1 − x)ᵇ), by Lentz's method
 * (Abramowitz & Stegun 26.5.8).
 */
function betaFraction(x: number, a: number, b: number): number {
  let c = 1;
  let d = 1 / awayFromZero(1 - ((a + b) * x) / (a + 1));
  let fraction = d;
  for (let m = 1; ; m++) {
    const even = (m * (b - m) * x) / ((a + 2 * m - 1) * (a + 2 * m));
    d = 1 / awayFromZero(1 + even * d);
    c = awayFromZero(1 + even / c);
    fraction *= c * d;
    const odd = (-(a + m) * (a + b + m) * x) / ((a + 2 * m) * (a + 2 * m + 1));
    d = 1 / awayFromZero(1 + odd * d);
    c = awayFromZero(1 + odd / c);
    const change = c * d;
    fraction *= change;
    if (Math.abs(change - 1) <= PRECISION || m > 100_000) return fraction;
  }
}

function awayFromZero(value: number): number {
  return Math.abs(value) < TINY ? TINY : value;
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
