/** A histogram bucket of missed-key counts, from the previous bucket's upper bound (exclusive) to `max`. */
interface MissedKeyBucket {
  readonly max: number;
  readonly mean: number;
  /** Probability of this bucket, given that at least one key misses. */
  readonly probability: number;
}

/** Width of a histogram bucket of miss counts, relative to its lower bound. Each count up to 7 gets its own bucket. */
const relativeBucketWidth = 1 / 8;
const negligible = 1e-12;

/**
 * Returns the binomial distribution of misses in a multi-key read, given at least one miss. Buckets preserve the mean,
 * and missing every key always has its own bucket.
 */
export function missedKeyBuckets(keys: number, hitRatio: number): readonly MissedKeyBucket[] {
  const weights = binomialWeights(keys, hitRatio);
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  const buckets: MissedKeyBucket[] = [];
  for (let min = 1; min <= keys;) {
    const max = min === keys ? keys : Math.min(keys - 1, Math.floor(min * (1 + relativeBucketWidth)));
    const bucketWeights = weights.slice(min - 1, max);
    const weight = bucketWeights.reduce((sum, value) => sum + value, 0);
    const weightedOffset = bucketWeights.reduce((sum, value, index) => sum + value * index, 0);
    buckets.push(
      weight < negligible * total
        ? { max, mean: Math.round((min + max) / 2), probability: 0 }
        : { max, mean: min + weightedOffset / weight, probability: weight / total },
    );
    min = max + 1;
  }
  return buckets;
}

/** Unnormalized probabilities of 1 to `keys` misses. Uses logarithms because thousands of keys would underflow. */
function binomialWeights(keys: number, hitRatio: number): readonly number[] {
  const logarithm = (probability: number): number => Math.log(Math.max(probability, 1e-300));
  const odds = logarithm(1 - hitRatio) - logarithm(hitRatio);
  const logarithms = [0];
  for (let missed = 1; missed < keys; missed++) {
    logarithms.push((logarithms[missed - 1] ?? 0) + Math.log((keys - missed) / (missed + 1)) + odds);
  }
  const largest = Math.max(...logarithms);
  return logarithms.map((value) => Math.exp(value - largest));
}
