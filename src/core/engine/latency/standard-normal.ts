import { bisect } from "#src/core/util/numbers.ts";
import { upperIncompleteGammaRatio } from "./incomplete-gamma.ts";

/** Beyond this many standard deviations, the probability underflows a double. */
export const MAX_LEVEL = 37;

/** P(Z > z) for a standard normal Z. */
export function normalTail(z: number): number {
  const half = upperIncompleteGammaRatio(0.5, (z * z) / 2) / 2;
  return z >= 0 ? half : 1 - half;
}

/** Returns the z in [−37, 37] that a standard normal exceeds with the given probability. Uses bisection. */
export function normalLevel(probability: number): number {
  return bisect(-MAX_LEVEL, MAX_LEVEL, 60, (middle) => normalTail(middle) > probability).middle;
}
