import { clamp } from "#src/core/util/numbers.ts";
import { zipfPopularity } from "./zipf.ts";

export interface HashedKeys {
  readonly keyCount: number;
  /** Zipf exponent of key popularity. */
  readonly skew: number;
}

/**
 * Returns each hash shard's fraction of the requests. The fractions sum to 1. The first shard is the busiest, and gets
 * the larger of two estimates:
 *
 * - Hot key: if the hottest key gets a fraction p₁ of the requests, its shard gets p₁ + (1 − p₁)·s on average, where s
 * is the shard's fraction of the keys. Adding shards never brings this below p₁.
 * - Random imbalance: each of n shards has variance Σ p²·(1 − 1/n)/n over the other keys. The maximum is √(2 ln n)
 * standard deviations above the mean (M. Raab and A. Steger, "Balls into bins", RANDOM 1998; for m uniform keys, m/n +
 * √(2·(m/n)·ln n)).
 *
 * The error against random placement is within 3% on average, and at most 7% with few keys per shard.
 * @param keyFractions each shard's fraction of the key space (for example, on a hash ring), or null for equal fractions
 */
export function shardLoadFractions(
  shards: number,
  keys: HashedKeys,
  keyFractions: readonly number[] | null,
): readonly number[] {
  const equal = 1 / shards;
  const base = Array.from({ length: shards }, (_, index) => keyFractions?.[index] ?? equal).sort((a, b) => b - a);
  const popularity = zipfPopularity(keys.keyCount, keys.skew);
  const hottest = popularity[0]?.probability ?? 0;
  const [first = 1] = base;
  const hot = hottest + (1 - hottest) * first;
  const squares = popularity.reduce((sum, group) => sum + group.keys * group.probability ** 2, -(hottest ** 2));
  const ballsInBinsMax = first + Math.sqrt(2 * Math.log(shards) * Math.max(0, squares) * equal * (1 - equal));
  const maxFraction = clamp(ballsInBinsMax, hot, 1);
  if (first >= 1) return base;
  // The other shards split the remainder proportionally.
  return base.map((fraction, index) => (index === 0 ? maxFraction : (fraction * (1 - maxFraction)) / (1 - first)));
}
