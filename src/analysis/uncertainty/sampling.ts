import { seededRandom } from "#src/core/util/random.ts";

/**
 * Returns the midpoints of equal slices of (0, 1) in a seeded random order. With one seed per input, they form a Latin
 * hypercube sample (M. D. McKay, R. J. Beckman, and W. J. Conover, Technometrics 21, 1979).
 */
export function stratifiedSample(count: number, seed: number): Float64Array {
  const random = seededRandom(seed);
  const levels = new Float64Array(count);
  // Inside-out Fisher–Yates shuffle.
  for (let index = 0; index < count; index++) {
    const chosen = random.below(index + 1);
    levels[index] = levels[chosen] ?? 0;
    levels[chosen] = (index + 0.5) / count;
  }
  return levels;
}

/**
 * Sample quantile by linear interpolation between order statistics (definition 7 in R. J. Hyndman and Y. Fan, The
 * American Statistician 50, 1996). Allows infinite values. Throws if the sample is empty.
 */
export function sampleQuantile(values: ArrayLike<number>, probability: number): number {
  const sorted = Float64Array.from(values).sort();
  const position = probability * (sorted.length - 1);
  const below = sorted[Math.floor(position)];
  const above = sorted[Math.ceil(position)];
  if (below === undefined || above === undefined) throw new Error("Can't compute a quantile of an empty sample");
  const fraction = position - Math.floor(position);
  // Skip interpolation if it isn't needed, because infinite values would give NaN.
  return fraction === 0 || below === above ? below : below + fraction * (above - below);
}

/**
 * Quantile of the triangular distribution on [low, high] with mode `likely`, which models a three-point estimate (D.
 * Johnson, "The triangular distribution as a proxy for the beta distribution in risk analysis", The Statistician 46,
 * 1997). Its tails are heavier than PERT's, so intervals are conservative.
 */
export function triangularQuantile(low: number, likely: number, high: number, probability: number): number {
  const width = high - low;
  if (width === 0) return likely;
  const atMode = (likely - low) / width;
  return probability <= atMode
    ? low + Math.sqrt(probability * width * (likely - low))
    : high - Math.sqrt((1 - probability) * width * (high - likely));
}
