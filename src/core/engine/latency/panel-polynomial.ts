/**
 * Degree of the polynomial that interpolates nine equally spaced samples on y ∈ [−1, 1]. This module provides its
 * Lagrange basis polynomials and their integrals against 1, y, and e^(−py).
 */
export const DEGREE = 8;

/** Coefficients of the nine interpolation polynomials. Index j · 9 + n is the coefficient of yⁿ in polynomial j. */
const coefficients = basisCoefficients();

/** Sample weights for integrating over [−1, 1]: ∫ ℓⱼ(y) dy and ∫ y ℓⱼ(y) dy for each interpolation polynomial ℓⱼ. */
export const integralWeights = weightsOf((n) => (n % 2 === 0 ? 2 / (n + 1) : 0));
export const firstMomentWeights = weightsOf((n) => (n % 2 === 1 ? 2 / (n + 2) : 0));

function basisCoefficients(): Float64Array {
  const all = new Float64Array((DEGREE + 1) * (DEGREE + 1));
  const node = (i: number): number => (2 * i) / DEGREE - 1;
  for (let j = 0; j <= DEGREE; j++) {
    let polynomial = [1];
    for (let m = 0; m <= DEGREE; m++) {
      if (m === j) continue;
      const scale = node(j) - node(m);
      const before = polynomial;
      polynomial = [...before, 0].map((_, n) => ((before[n - 1] ?? 0) - node(m) * (before[n] ?? 0)) / scale);
    }
    all.set(polynomial, j * (DEGREE + 1));
  }
  return all;
}

function weightsOf(moment: (n: number) => number): Float64Array {
  const weights = new Float64Array(DEGREE + 1);
  for (let j = 0; j <= DEGREE; j++) {
    for (let n = 0; n <= DEGREE; n++) weights[j] = (weights[j] ?? 0) + coefficient(j, n) * moment(n);
  }
  return weights;
}

function coefficient(j: number, n: number): number {
  return coefficients[j * (DEGREE + 1) + n] ?? 0;
}

const binomials = [1, -8, 28, -56, 70, -56, 28, -8, 1];

/**
 * Interpolates nine equally spaced `values` at the fractional index `position` (barycentric formula, Berrut and
 * Trefethen 2004, equation 5.1).
 */
export function interpolatePanel(values: Float64Array, position: number): number {
  let numerator = 0;
  let denominator = 0;
  for (let j = 0; j <= DEGREE; j++) {
    const distance = position - j;
    if (distance === 0) return values[j] ?? 0;
    const weight = (binomials[j] ?? 0) / distance;
    numerator += weight * (values[j] ?? 0);
    denominator += weight;
  }
  return numerator / denominator;
}

export const TRANSFORM_WEIGHTS = 2 + 2 * (DEGREE + 1);
/**
 * Selects how to compute the integrals of yⁿ e^(−py). For |p| up to this limit, n = 8 comes from a series and the rest
 * from a downward recurrence. Above it, the recurrence runs upward from n = 0.
 */
const SERIES_UP_TO = 4;
const SERIES_TERMS = 16;

const momentsRe = new Float64Array(DEGREE + 1);
const momentsIm = new Float64Array(DEGREE + 1);

/**
 * Writes the weights that turn nine samples into their Laplace transform at p, as (real, imaginary) pairs: e^(−2p),
 * then e^(−p) ∫ ℓⱼ(y) e^(−py) dy for each interpolation polynomial ℓⱼ. Uses the moments Nₙ = e^(−p) ∫ yⁿ e^(−py) dy
 * over [−1, 1], which satisfy p Nₙ = n Nₙ₋₁ + (−1)ⁿ − e^(−2p). Requires Re p ≥ 0.
 */
export function fillTransformWeights(into: Float64Array, offset: number, pRe: number, pIm: number): void {
  const normSquared = pRe * pRe + pIm * pIm;
  const decay = Math.exp(-2 * pRe);
  const endRe = decay * Math.cos(2 * pIm);
  const endIm = -decay * Math.sin(2 * pIm);
  if (normSquared <= SERIES_UP_TO * SERIES_UP_TO) fillMomentsDownwards(pRe, pIm, endRe, endIm);
  else fillMomentsUpwards(pRe / normSquared, -pIm / normSquared, endRe, endIm);
  into[offset] = endRe;
  into[offset + 1] = endIm;
  // Interpolation polynomials j and 8 − j are mirror images, so compute both from the same sums of even and odd powers.
  for (let j = 0; j <= DEGREE / 2; j++) {
    let evenRe = 0;
    let evenIm = 0;
    let oddRe = 0;
    let oddIm = 0;
    for (let n = 0; n <= DEGREE; n += 2) {
      const c = coefficient(j, n);
      evenRe += c * (momentsRe[n] ?? 0);
      evenIm += c * (momentsIm[n] ?? 0);
    }
    for (let n = 1; n <= DEGREE; n += 2) {
      const c = coefficient(j, n);
      oddRe += c * (momentsRe[n] ?? 0);
      oddIm += c * (momentsIm[n] ?? 0);
    }
    const mirrored = DEGREE - j;
    into[offset + 2 + 2 * mirrored] = evenRe - oddRe;
    into[offset + 3 + 2 * mirrored] = evenIm - oddIm;
    into[offset + 2 + 2 * j] = evenRe + oddRe;
    into[offset + 3 + 2 * j] = evenIm + oddIm;
  }
}

function fillMomentsUpwards(inverseRe: number, inverseIm: number, endRe: number, endIm: number): void {
  let re = 0;
  let im = 0;
  for (let n = 0; n <= DEGREE; n++) {
    const x = n * re + (n % 2 === 0 ? 1 : -1) - endRe;
    const y = n * im - endIm;
    re = x * inverseRe - y * inverseIm;
    im = x * inverseIm + y * inverseRe;
    momentsRe[n] = re;
    momentsIm[n] = im;
  }
}

function fillMomentsDownwards(pRe: number, pIm: number, endRe: number, endIm: number): void {
  const squareRe = pRe * pRe - pIm * pIm;
  const squareIm = 2 * pRe * pIm;
  let termRe = 1;
  let termIm = 0;
  let sumRe = 0;
  let sumIm = 0;
  for (let k = 0; k < 2 * SERIES_TERMS; k += 2) {
    sumRe += (2 * termRe) / (DEGREE + 1 + k);
    sumIm += (2 * termIm) / (DEGREE + 1 + k);
    const denominator = (k + 1) * (k + 2);
    const next = (termRe * squareRe - termIm * squareIm) / denominator;
    termIm = (termRe * squareIm + termIm * squareRe) / denominator;
    termRe = next;
  }
  const decay = Math.exp(-pRe);
  const cos = decay * Math.cos(pIm);
  const sin = -decay * Math.sin(pIm);
  let re = sumRe * cos - sumIm * sin;
  let im = sumRe * sin + sumIm * cos;
  for (let n = DEGREE; n >= 0; n--) {
    momentsRe[n] = re;
    momentsIm[n] = im;
    if (n === 0) return;
    const x = pRe * re - pIm * im - ((n % 2 === 0 ? 1 : -1) - endRe);
    im = (pRe * im + pIm * re + endIm) / n;
    re = x / n;
  }
}
