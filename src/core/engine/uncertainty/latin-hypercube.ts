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
