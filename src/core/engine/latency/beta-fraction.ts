/** Replaces a zero denominator. */
const TINY = 1e-300;
/** The relative change at which the iteration stops. */
const PRECISION = 4e-16;

/**
 * Evaluates the continued fraction of the incomplete beta function, Iₓ(a, b)·a·B(a, b)/(xᵃ(1 − x)ᵇ), by Lentz's method
 * (Abramowitz & Stegun 26.5.8).
 */
export function betaFraction(x: number, a: number, b: number): number {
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
