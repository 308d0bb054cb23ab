import { clamp } from "#src/core/util/numbers.ts";

/**
 * A group of `keys` almost equally popular keys, each requested with `probability`. Classes are sorted by decreasing
 * popularity, and their `keys · probability` values sum to 1.
 */
interface PopularityClass {
  readonly keys: number;
  readonly probability: number;
}

/** Keys up to this popularity rank are modeled individually. Later ranks differ by less than 0.1% and are grouped. */
const exactRanks = 2000;
const classRatio = 1.005;

/**
 * Zipf's law: the key of rank i has probability i^−skew / H, where H = Σ i^−skew (G. K. Zipf, 1949).
 * @param keyCount an integer from 1 to 1e15
 * @param skew exponent, from 0 (uniform) to 10
 */
export function zipfPopularity(keyCount: number, skew: number): readonly PopularityClass[] {
  if (!(keyCount >= 1) || !(keyCount <= 1e15) || !Number.isInteger(keyCount))
    throw new Error(`Invalid keyCount: ${keyCount}`);
  if (!(skew >= 0) || !(skew <= 10)) throw new Error(`Invalid skew: ${skew}`);
  const weighted: { readonly keys: number; readonly weight: number }[] = [];
  const single = Math.min(keyCount, exactRanks);
  for (let rank = 1; rank <= single; rank++) weighted.push({ keys: 1, weight: rank ** -skew });
  for (let first = single + 1; first <= keyCount;) {
    const last = clamp(Math.floor(first * classRatio), first, keyCount);
    // Approximate the total popularity of ranks a to b by the integral from a − ½ to b + ½ (midpoint rule), with
    // relative error O(1/a²).
    weighted.push({ keys: last - first + 1, weight: integralOfPower(first - 0.5, last + 0.5, skew) });
    first = last + 1;
  }
  const total = weighted.reduce((sum, { weight }) => sum + weight, 0);
  return weighted.map(({ keys, weight }) => ({ keys, probability: weight / total / keys }));
}

/** Computes ∫ x^−skew dx. Uses expm1 and log to preserve precision for exponents near 1. */
function integralOfPower(from: number, to: number, skew: number): number {
  const exponent = 1 - skew;
  const logRatio = Math.log(to / from);
  if (exponent === 0) return logRatio;
  return (from ** exponent * Math.expm1(exponent * logRatio)) / exponent;
}
