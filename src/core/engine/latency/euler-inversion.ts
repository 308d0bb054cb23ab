import type { ComplexVector } from "../model/latency-distribution.ts";
import { enableWeightCache } from "./tail-grid-transform.ts";

/**
 * Balances two errors in inverting a Laplace transform: discretization, e^(−2·DAMPING), and rounding, e^DAMPING times
 * the machine epsilon.
 */
const DAMPING = 5 * Math.LN10;
/** Number of final terms whose successive differences estimate the rest of the infinite series (Euler summation). */
const DIFFERENCES = 15;
const FIRST_DIRECT_TERMS = 16;
const MAX_DIRECT_TERMS = 1024;

/**
 * Number of series terms to sum when inverting a Laplace transform: 14 + 2.2 · sharpness (see `DistributionPiece`),
 * rounded up to one of a few sizes. The error is within 1e-9 for sums of 1 to 10⁴ exponential delays (Erlang
 * distributions).
 */
export function directTermsFor(sharpness: number): number {
  const wanted = Math.min(MAX_DIRECT_TERMS, 14 + 2.2 * sharpness);
  let terms = FIRST_DIRECT_TERMS;
  while (terms < wanted) terms = Math.ceil(terms * 1.4);
  return terms;
}

const pointsCache = new Map<number, ComplexVector>();
const MAX_CACHED_POINTS = 256;

/**
 * Returns the points at which to evaluate a Laplace transform to recover times in (T/2, T], where T = 2^octave ms:
 * (DAMPING + iπk)/T. The vector is memoized so that callers can use it as a cache key.
 */
export function octavePoints(octave: number, terms: number): ComplexVector {
  const key = octave * 2 * MAX_DIRECT_TERMS + terms;
  const cached = pointsCache.get(key);
  if (cached !== undefined) return cached;
  const longestMs = 2 ** octave;
  const length = terms + DIFFERENCES + 1;
  const points = { re: new Float64Array(length).fill(DAMPING / longestMs), im: new Float64Array(length) };
  for (let k = 0; k < length; k++) points.im[k] = (Math.PI * k) / longestMs;
  enableWeightCache(points);
  if (pointsCache.size >= MAX_CACHED_POINTS) pointsCache.clear();
  pointsCache.set(key, points);
  return points;
}

/**
 * Coefficients cₖ of the series Σ cₖzᵏ that inverts a Laplace transform: the terms to sum directly, then the next
 * term's forward differences of every order. Real and imaginary parts are interleaved. Most series are short-lived, and
 * plain arrays are much cheaper to allocate and collect than typed arrays.
 */
export type Series = readonly number[];

/**
 * Builds the Fourier series for P(latency > t) from the Laplace transform's values at `octavePoints`. `mass` is the
 * total probability.
 */
export function tailSeries({ re, im }: ComplexVector, mass: number): Series {
  const series = allocateDoubles(2 * re.length);
  for (let k = 0; k < re.length; k++) {
    // Laplace transform of P(latency > t), divided by the time range T: (mass − φ(s))/(sT), where φ is the latency's
    // transform and sT = DAMPING + iπk.
    const x = mass - (re[k] ?? 0);
    const y = im[k] ?? 0;
    const q = Math.PI * k;
    const normSquared = DAMPING * DAMPING + q * q;
    series[2 * k] = (x * DAMPING - y * q) / normSquared;
    series[2 * k + 1] = (-y * DAMPING - x * q) / normSquared;
  }
  return withDifferences(series);
}

/**
 * Builds the Fourier series for the latency's probability density, up to `longestMs`, from the Laplace transform's
 * values at `octavePoints`.
 */
export function densitySeries({ re, im }: ComplexVector, longestMs: number): Series {
  const series = allocateDoubles(2 * re.length);
  for (let k = 0; k < re.length; k++) {
    series[2 * k] = (re[k] ?? 0) / longestMs;
    series[2 * k + 1] = (im[k] ?? 0) / longestMs;
  }
  return withDifferences(series);
}

const doublesTemplate = [Number.NaN];

/** Allocates an array that V8 stores as doubles from the start, so it never needs converting. */
function allocateDoubles(length: number): number[] {
  while (doublesTemplate.length < length) doublesTemplate.push(Number.NaN);
  return doublesTemplate.slice(0, length);
}

/**
 * Prepares a Fourier series for `sumSeries`: halves the first term and replaces the last terms with their forward
 * differences.
 */
function withDifferences(series: number[]): Series {
  series[0] = (series[0] ?? 0) / 2;
  series[1] = (series[1] ?? 0) / 2;
  const { length } = series;
  for (let from = length - 2 * DIFFERENCES; from < length; from += 2) {
    for (let i = length - 1; i >= from; i--) series[i] = (series[i] ?? 0) - (series[i - 2] ?? 0);
  }
  return series;
}

/**
 * Recovers a function's value from its Laplace transform. Returns T·f(t) at t = `fraction` · T, for ½ < fraction ≤ 1.
 *
 * Uses the Fourier series of Dubner and Abate (J. ACM 15, 1968) with period 2T: f(t) = e^(at)/T · Re[c₀/2 + Σ cₖzᵏ],
 * where cₖ is the transform at a + iπk/T and z = e^(iπt/T). The remainder is summed with Euler's transformation, Σ
 * cₖ₊ₙzᵏ = (1 + w) Σⱼ wʲ Δʲcₙ, where w = z/(1 − z) and |w| ≤ 0.71. At t = T, this is the Euler method of Abate and
 * Whitt (INFORMS J. Computing 18, 2006), but here one set of transform values covers all of (T/2, T].
 */
export function sumSeries(series: Series, fraction: number): number {
  const direct = series.length - 2 * (DIFFERENCES + 1);
  const zRe = Math.cos(Math.PI * fraction);
  const zIm = Math.sin(Math.PI * fraction);
  const wRe = -0.5;
  const wIm = zIm / (2 * (1 - zRe));
  let restRe = 0;
  let restIm = 0;
  for (let j = series.length - 2; j >= direct; j -= 2) {
    const x = restRe * wRe - restIm * wIm + (series[j] ?? 0);
    restIm = restRe * wIm + restIm * wRe + (series[j + 1] ?? 0);
    restRe = x;
  }
  let sumRe = restRe * (1 + wRe) - restIm * wIm;
  let sumIm = restRe * wIm + restIm * (1 + wRe);
  for (let k = direct - 2; k >= 0; k -= 2) {
    const x = sumRe * zRe - sumIm * zIm + (series[k] ?? 0);
    sumIm = sumRe * zIm + sumIm * zRe + (series[k + 1] ?? 0);
    sumRe = x;
  }
  return sumRe * Math.exp(DAMPING * fraction);
}
