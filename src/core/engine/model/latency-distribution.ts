/** Complex numbers in parallel arrays: element k is `re[k] + i·im[k]`. */
export interface ComplexVector {
  readonly re: Float64Array;
  readonly im: Float64Array;
}

/**
 * Laplace–Stieltjes transform E[e^(−sT)] of a nonnegative time T in ms, whose total probability can be less than 1.
 * It's evaluated at a batch of points s (per ms, with a nonnegative real part).
 *
 * Results may be cached by the identity of `points`, so a distribution shared by many paths is evaluated once. Don't
 * mutate the result or `points`. A call with other points may reuse the result's arrays.
 */
export type Transform = (points: ComplexVector) => ComplexVector;

/**
 * One term of a mixture distribution. With probability `atom`, the time is exactly `shiftMs`. With probability
 * `smoothMass`, it's `shiftMs` plus a continuous time. `smooth` is that time's Laplace transform, scaled by
 * `smoothMass`. Constants are stored separately because numerical inversion is accurate to about 1e-8 for smooth tails
 * but inaccurate at jumps.
 */
export interface DistributionPiece {
  readonly shiftMs: number;
  readonly atom: number;
  readonly smoothMass: number;
  readonly smooth: Transform | null;
  /** Closed-form probability that the time exceeds `shiftMs` + `ms`, if available. Equals `smoothMass` at 0. */
  readonly smoothTail?: ((ms: number) => number) | undefined;
  /** Mean of the random time added to `shiftMs`. 0 if `smooth` is null. */
  readonly smoothMeanMs: number;
  /** Upper bound of the random time added to `shiftMs`. Omitted if unknown. */
  readonly smoothEndMs?: number | undefined;
  /** Variance of the random time added to `shiftMs`. 0 if `smooth` is null. */
  readonly smoothVarianceMs2: number;
  /**
   * How peaked the random time is: mean / standard deviation of its narrowest term. If times are added, the squares of
   * their sharpness values add. Transform inversion uses more terms for larger values. 0 if `smooth` is null.
   */
  readonly sharpness: number;
}

/** A latency distribution in ms, represented as a mixture of terms (`pieces`) whose probabilities sum to 1. */
export interface LatencyDistribution {
  readonly meanMs: number;
  readonly varianceMs2: number;
  /** Sorted by `shiftMs`, which is unique. */
  readonly pieces: readonly DistributionPiece[];
}
