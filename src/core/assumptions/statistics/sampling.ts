import { seededRandom } from "#src/core/util/random.ts";

/**
 * Generates a Latin hypercube sample with coordinates in (0, 1), deterministic for a given seed. In each dimension,
 * every equal stratum contains one uniformly placed point, and dimensions are paired at random (M. D. McKay, R. J.
 * Beckman, and W. J. Conover, Technometrics 21, 1979).
 */
export function latinHypercube(samples: number, dimensions: number, seed: number): readonly (readonly number[])[] {
  const random = seededRandom(seed);
  const points = Array.from({ length: samples }, () => new Array<number>(dimensions).fill(0));
  for (let dimension = 0; dimension < dimensions; dimension++) {
    const strata = Array.from({ length: samples }, (_, index) => index);
    // Fisher–Yates shuffle.
    for (let last = samples - 1; last > 0; last--) {
      const chosen = random.below(last + 1);
      const temp = strata[last] ?? 0;
      strata[last] = strata[chosen] ?? 0;
      strata[chosen] = temp;
    }
    for (const [index, point] of points.entries()) {
      // Adding half the random generator's resolution keeps the point strictly inside its interval.
      point[dimension] = ((strata[index] ?? 0) + random.next() + 2 ** -33) / samples;
    }
  }
  return points;
}

/**
 * Sample quantile by linear interpolation between order statistics (definition 7 in R. J. Hyndman and Y. Fan, The
 * American Statistician 50, 1996). Allows infinite values. Throws if the sample is empty.
 */
export function sampleQuantile(values: readonly number[], probability: number): number {
  const sorted = [...values].sort((a, b) => a - b);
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
