import { clamp, ratioOrZero } from "#src/core/util/numbers.ts";

/**
 * Distribution of the time that an entry stays cached after a miss: `minimum`, plus (with `probability`) an exponential
 * time with mean `mean`. The total is truncated at `limit`.
 */
export interface Residence {
  readonly minimum: number;
  readonly probability: number;
  readonly mean: number;
  /** Maximum time cached. At least `minimum`, and can be Infinity. */
  readonly limit: number;
}

/**
 * Returns how long an entry stays cached if it's evicted at `maxAge`, or earlier after `idleLimit` without a request.
 * Requests are Poisson at `rate` (λ). Either limit can be Infinity.
 *
 * The mean is exactly (e^(λ·idleLimit) − 1) / λ for an infinite `maxAge`, and `maxAge` if that's at most `idleLimit`.
 * Otherwise, the time beyond `idleLimit` is approximated by an exponential with the correct mean and probability. The
 * mean is then within 4% of the exact solution, and the hit ratio is within 1.2%.
 *
 * For a mean time cached E, both the hit ratio and the fraction of time cached are λ·E / (1 + λ·E) (same argument as in
 * E. Gelenbe, IEEE Trans. Computers 22, 1973).
 */
export function boundedResidence(rate: number, idleLimit: number, maxAge: number): Residence {
  if (maxAge <= idleLimit || rate === 0)
    return { minimum: Math.min(maxAge, idleLimit), probability: 0, mean: 0, limit: maxAge };
  const x = rate * idleLimit;
  const probability = -Math.expm1(-x);
  // Mean time cached beyond `idleLimit`, given an earlier hit: (e^x − 1 − x) / rate / probability. A Taylor series
  // preserves precision for small x.
  const excess = x < 1e-3 ? (x * x) / 2 + (x * x * x) / 6 : Math.expm1(x) - x;
  return { minimum: idleLimit, probability, mean: probability === 0 ? 0 : excess / rate / probability, limit: maxAge };
}

/** A time in the cache that's exponentially distributed and capped at `limit`. */
export function exponentialResidence(mean: number, limit: number): Residence {
  return { minimum: 0, probability: 1, mean, limit };
}

export function meanResidence({ minimum, probability, mean, limit }: Residence): number {
  if (probability === 0 || mean === 0) return minimum;
  if (mean === Number.POSITIVE_INFINITY) return minimum + probability * (limit - minimum);
  return minimum + probability * mean * -Math.expm1(-(limit - minimum) / mean);
}

/** Returns the probability that an entry stays cached for at least `time`, which must not exceed its `limit`. */
export function residenceSurvival({ minimum, probability, mean }: Residence, time: number): number {
  if (time <= minimum) return 1;
  return mean === 0 ? 0 : probability * Math.exp(-(time - minimum) / mean);
}

/** Hit ratio of a key with Poisson requests that stays cached for a mean time of `residence` after each miss. */
export function hitRatioFromResidence(rate: number, residence: number): number {
  const requests = rate * residence;
  return requests === Number.POSITIVE_INFINITY ? 1 : requests / (1 + requests);
}

/**
 * Mean age of an entry at a hit: ∫ a·P(R > a) da / E[R], where R is the time that it stays cached. Returns Infinity if
 * R is unbounded.
 */
export function meanAgeAtHit(residence: Residence): number {
  const meanTime = meanResidence(residence);
  if (meanTime === 0) return 0;
  if (meanTime === Number.POSITIVE_INFINITY) return Number.POSITIVE_INFINITY;
  const { minimum, probability, mean, limit } = residence;
  const fixedTerm = (minimum * minimum) / 2;
  if (probability === 0 || mean === 0) return fixedTerm / meanTime;
  const remaining = limit - minimum;
  if (mean === Number.POSITIVE_INFINITY)
    return (fixedTerm + probability * remaining * (minimum + remaining / 2)) / meanTime;
  const endProbability = -Math.expm1(-remaining / mean);
  const truncationTerm = remaining === Number.POSITIVE_INFINITY ? 0 : mean * remaining * (1 - endProbability);
  return (fixedTerm + probability * ((minimum + mean) * mean * endProbability - truncationTerm)) / meanTime;
}

/**
 * Fraction of hits that return stale data if writes arrive at random (Poisson): 1 − ∫ e^(−ωa)·P(R > a) da / E[R], where
 * R is the time that an entry stays cached and a is its age. For a constant R = D, this is 1 − (1 − e^(−ωD)) / (ωD).
 *
 * @param writeRate ω, in the time unit of R
 */
export function staleHitFraction(residence: Residence, writeRate: number): number {
  const meanTime = meanResidence(residence);
  if (writeRate === 0 || meanTime === 0) return 0;
  if (meanTime === Number.POSITIVE_INFINITY) return 1;
  const { minimum, probability, mean, limit } = residence;
  const fixedTerm = -Math.expm1(-writeRate * minimum) / writeRate;
  const decayRate = writeRate + ratioOrZero(1, mean);
  const tailTerm =
    probability === 0 || mean === 0
      ? 0
      : (probability * Math.exp(-writeRate * minimum) * -Math.expm1(-decayRate * (limit - minimum))) / decayRate;
  return clamp(1 - (fixedTerm + tailTerm) / meanTime, 0, 1);
}
