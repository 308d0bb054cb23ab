import { CompensatedSum } from "./compensated-sum.ts";
import { exponentialMinusOne, naturalExponential, positivePower } from "./natural-exponential.ts";
import { naturalLogarithm } from "./natural-logarithm.ts";
import { Doubles, Int32s, List, wholeOf } from "./typed-arrays.ts";

/** Number of popular keys whose probabilities are precomputed. The rest use an integral. */
const EXACT_RANKS: number = 1_000_000;
const MAX_KEYS = 1e15;
const MAX_SKEW = 10;

/** The cumulative request probabilities of the most popular keys. */
class RankTable {
  readonly keys: number;
  readonly skew: number;
  readonly ranks: i32;
  /** The cumulative request probability of the keys, most popular first. Empty if popularity is uniform. */
  readonly cumulative: Doubles;
  /** Speeds up key sampling: the lowest possible popularity rank for each equal-width range of the random input. */
  readonly guide: Int32s;
  /** The fraction of requests that go to the keys in the table. */
  readonly headProbability: number;

  constructor(keys: number, skew: number) {
    this.keys = keys;
    this.skew = skew;
    const ranks = skew === 0 ? 0 : wholeOf(Math.min(keys, EXACT_RANKS));
    this.ranks = ranks;
    const cumulative = new Doubles(ranks);
    const guide = new Int32s(ranks);
    const head = new CompensatedSum();
    for (let rank = 0; rank < ranks; rank++) {
      head.add(positivePower(rank + 1, -skew));
      cumulative[rank] = head.value;
    }
    const tail = keys > ranks && ranks > 0 ? integralOfPower(ranks + 0.5, keys + 0.5, skew) : 0;
    const total = head.value + tail;
    const headProbability = ranks === 0 ? 0 : head.value / total;
    for (let rank = 0; rank < ranks; rank++) cumulative[rank] = cumulative[rank]! / total;
    const intervals: number = ranks;
    let rank = 0;
    for (let interval = 0; interval < ranks; interval++) {
      while (rank < ranks - 1 && cumulative[rank]! <= (interval / intervals) * headProbability) rank++;
      guide[interval] = rank;
    }
    this.cumulative = cumulative;
    this.guide = guide;
    this.headProbability = headProbability;
  }
}

/** Tables are cached because the caches and replications of a design mostly share a few distributions. */
const MAX_CACHED_TABLES = 4;
const cachedTables: List<RankTable> = new List<RankTable>(MAX_CACHED_TABLES);
let cachedCount = 0;

function rankTable(keys: number, skew: number): RankTable {
  for (let index = 0; index < cachedCount; index++) {
    const cached = cachedTables[index]!;
    if (cached.keys === keys && cached.skew === skew) return cached;
  }
  if (cachedCount === MAX_CACHED_TABLES) cachedCount = 0;
  const table = new RankTable(keys, skew);
  cachedTables[cachedCount++] = table;
  return table;
}

/**
 * Samples keys from a Zipf distribution (G. K. Zipf, 1949): the key with popularity rank i (from 1) has a probability
 * proportional to i^−s, for skew s. Sampling inverts the CDF, so a larger uniform number never gives a more popular
 * key.
 *
 * The first 10⁶ ranks are exact to rounding and take constant time with a guide table (H.-C. Chen and Y. Asau, AIIE
 * Transactions 6, 1974). Higher ranks use the closed-form integral of x^−s over rank ± 0.5 (midpoint rule). The
 * relative error is below s(s + 1)·10⁻¹³/2 for each probability and below 10⁻⁹ for the rank.
 */
export class KeyPopularity {
  private readonly keys: number;
  private readonly skew: number;
  private readonly table: RankTable;

  /**
   * @param keys An integer from 1 to 10¹⁵.
   * @param skew The Zipf exponent s, from 0 (uniform) to 10. Out-of-range arguments throw a RangeError.
   */
  constructor(keys: number, skew: number) {
    if (!(Math.floor(keys) === keys && keys >= 1 && keys <= MAX_KEYS && skew >= 0 && skew <= MAX_SKEW)) {
      throw new RangeError("KeyPopularity: keys must be an integer from 1 to 1e15, and skew must be from 0 to 10");
    }
    this.keys = keys;
    this.skew = skew;
    this.table = rankTable(keys, skew);
  }

  /** Maps a uniform number from 0 to 1 to a key, from 0 (the most popular) to `keys` − 1. */
  keyAt(uniform: number): number {
    const table = this.table;
    const cumulative = table.cumulative;
    const headProbability = table.headProbability;
    const ranks = table.ranks;
    if (ranks === 0) return Math.min(this.keys - 1, Math.floor(uniform * this.keys));
    if (uniform >= headProbability && this.keys > ranks)
      return this.keyOfTail((uniform - headProbability) / (1 - headProbability));
    let rank = table.guide[wholeOf(Math.min(ranks - 1, Math.floor((uniform / headProbability) * ranks)))]!;
    // Rounding can make the starting rank from `guide` too high, so search backward too.
    while (rank > 0 && cumulative[rank - 1]! > uniform) rank--;
    while (rank < ranks - 1 && cumulative[rank]! <= uniform) rank++;
    return rank;
  }

  private keyOfTail(fraction: number): number {
    const from = this.table.ranks + 0.5;
    const to = this.keys + 0.5;
    const exponent = 1 - this.skew;
    const length = naturalLogarithm(to / from);
    const scaled = exponent * length;
    // Find the key's popularity rank by inverting the CDF: rank = from·(1 + fraction·(e^scaled − 1))^(1/exponent). Near
    // exponent 0, use the limit from·e^(fraction·length).
    const logRatio =
      scaled < 1e-12 && scaled > -1e-12
        ? fraction * length
        : logarithmOfOnePlus(fraction * exponentialMinusOne(scaled)) / exponent;
    const rank = Math.floor(from * naturalExponential(logRatio) + 0.5);
    return Math.min(this.keys, Math.max(this.table.ranks + 1, rank)) - 1;
  }
}

/** Computes ∫ x^−skew dx without losing precision if the skew is near 1. */
function integralOfPower(from: number, to: number, skew: number): number {
  const exponent = 1 - skew;
  const length = naturalLogarithm(to / from);
  if (exponent === 0) return length;
  return (positivePower(from, exponent) * exponentialMinusOne(exponent * length)) / exponent;
}

/** Computes ln(1 + x) without losing precision for small x (W. Kahan). */
function logarithmOfOnePlus(x: number): number {
  const sum = 1 + x;
  return sum === 1 ? x : (naturalLogarithm(sum) * x) / (sum - 1);
}
