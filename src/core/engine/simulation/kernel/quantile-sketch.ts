import { CompensatedSum } from "./compensated-sum.ts";
import type { Tape } from "./tape.ts";
import { Doubles, doubleOfHighWord, HIGH_WORD, highWordOf, Int32s, viewAsInt32 } from "./typed-arrays.ts";

/** The relative error α of a reported percentile. */
export const quantileRelativeError = 0.005;
/** The ratio γ of a histogram bucket's upper bound to its lower bound. */
const GROWTH = (1 + quantileRelativeError) / (1 - quantileRelativeError);
/** Smaller values aren't bucketed, but still affect the count, mean, and minimum. In milliseconds, this is 1 ns. */
const MIN_VALUE = 1e-6;
const MAX_VALUE = 1e9;
/** Below this limit, sums keep full precision for any number of values. */
const VALUE_LIMIT = 1e140;
/** The number of values buffered before they are added to the histogram. */
const BUFFER_SIZE = 64;
const LAST_BUFFER_INDEX = 63;

/** Bucket i has the lower bound MIN_VALUE·γⁱ, and the last bucket holds all larger values. */
const BUCKETS = countBuckets();
const lowerBounds = computeLowerBounds();
const LAST_LOWER_BOUND = lowerBounds[BUCKETS - 1]!;

function countBuckets(): i32 {
  let buckets = 1;
  for (let end = MIN_VALUE; end <= MAX_VALUE; end *= GROWTH) buckets++;
  return buckets;
}

function computeLowerBounds(): Doubles {
  const ends = new Doubles(BUCKETS);
  let end = MIN_VALUE;
  for (let bucket = 0; bucket < BUCKETS; bucket++) {
    ends[bucket] = end;
    end *= GROWTH;
  }
  return ends;
}

/**
 * Shifting a double's high 32 bits right by this much gives its index in the histogram's lookup table. Each entry spans
 * at most 1/256 of a power of 2, which is less than one bucket.
 */
const CELL_BITS = 12;
const FIRST_CELL = highWordOf(MIN_VALUE) >>> CELL_BITS;
const cellTable = buildCellTable();

/**
 * Builds a table from narrow ranges of doubles to histogram buckets. Each range maps to the bucket of its lowest value,
 * and can extend into the next bucket.
 */
function buildCellTable(): Int32s {
  const buckets = new Int32s((highWordOf(LAST_LOWER_BOUND) >>> CELL_BITS) - FIRST_CELL + 1);
  let bucket = 0;
  for (let cell = 0; cell < buckets.length; cell++) {
    const lowerBound = doubleOfHighWord((FIRST_CELL + cell) << CELL_BITS);
    while (bucket < BUCKETS - 1 && lowerBounds[bucket + 1]! <= lowerBound) bucket++;
    buckets[cell] = bucket;
  }
  return buckets;
}

/**
 * @param value At least MIN_VALUE.
 * @param highWord The high 32 bits of `value`.
 */
function bucketOf(value: number, highWord: i32): i32 {
  // NaN also goes in the last bucket. It's detected later, because it makes the sum NaN.
  if (!(value < LAST_LOWER_BOUND)) return BUCKETS - 1;
  const bucket = cellTable[(highWord >>> CELL_BITS) - FIRST_CELL]!;
  return bucket + (value >= lowerBounds[bucket + 1]! ? 1 : 0);
}

/**
 * A fixed-size (14 kB) histogram for percentiles (DDSketch: C. Masson, J. E. Rim, and H. K. Lee, PVLDB 12, 2019).
 * Buckets grow by γ = (1 + α)/(1 − α), so each quantile is within α = 0.5% of the exact value from 10⁻⁶ to 10⁹.
 * Quantiles below that range are reported as the minimum (off by at most 10⁻⁶), and those above it as the maximum. The
 * count, mean, minimum, and maximum are exact. Merging adds bucket counts, so the result doesn't depend on merge order.
 */
export class QuantileSketch {
  private readonly buckets: Int32s = new Int32s(BUCKETS);
  /** Values not yet added to the histogram. */
  private readonly buffer: Doubles = new Doubles(BUFFER_SIZE);
  private bufferCount: i32 = 0;
  /**
   * The number of buffered zeros. They are counted separately because zero queueing delay is common and doesn't change
   * the sum.
   */
  private zeros: i32 = 0;
  private below: number = 0;
  private total: number = 0;
  private readonly sum: CompensatedSum = new CompensatedSum();
  private smallest: number = Number.POSITIVE_INFINITY;
  private largest: number = Number.NEGATIVE_INFINITY;

  get count(): number {
    return this.total + this.bufferCount + this.zeros;
  }

  /** The mean, minimum, and maximum are NaN for an empty sketch. */
  get mean(): number {
    this.flush();
    return this.total === 0 ? Number.NaN : this.sum.value / this.total;
  }

  get minimum(): number {
    this.flush();
    return this.total === 0 ? Number.NaN : this.smallest;
  }

  get maximum(): number {
    this.flush();
    return this.total === 0 ? Number.NaN : this.largest;
  }

  /** @param value At least 0 and below 10¹⁴⁰. Other values throw a RangeError, at the latest on the next read. */
  add(value: number): void {
    // Avoid a branch here, because the CPU can't predict which values are zero.
    const isZero = value === 0 ? 1 : 0;
    const bufferCount = this.bufferCount;
    this.buffer[bufferCount] = value;
    this.bufferCount = bufferCount + 1 - isZero;
    this.zeros += isZero;
    if (bufferCount === LAST_BUFFER_INDEX) this.flush();
  }

  private flush(): void {
    const buffer = this.buffer;
    const bufferHalves = viewAsInt32(buffer);
    const bufferCount = this.bufferCount;
    const buckets = this.buckets;
    let smallest = this.smallest;
    let largest = this.largest;
    let below = this.zeros;
    if (below > 0) {
      smallest = 0;
      if (largest < 0) largest = 0;
    }
    for (let index = 0; index < bufferCount; index++) {
      const value = buffer[index]!;
      // These branches are rarely taken, so they predict well.
      if (value < smallest) smallest = value;
      if (value > largest) largest = value;
      if (value < MIN_VALUE) below++;
      else buckets[bucketOf(value, bufferHalves[2 * index + HIGH_WORD]!)]! += 1;
    }
    this.sum.addAll(buffer, bufferCount);
    if (smallest < 0 || largest >= VALUE_LIMIT || Number.isNaN(this.sum.value)) {
      throw new RangeError("QuantileSketch: values must be between 0 and 1e140");
    }
    this.below += below;
    this.total += bufferCount + this.zeros;
    this.smallest = smallest;
    this.largest = largest;
    this.bufferCount = 0;
    this.zeros = 0;
  }

  /** Adds the values of another sketch without changing its contents. */
  merge(other: QuantileSketch): void {
    this.flush();
    other.flush();
    const buckets = this.buckets;
    for (let bucket = 0; bucket < BUCKETS; bucket++) buckets[bucket]! += other.buckets[bucket]!;
    this.below += other.below;
    this.total += other.total;
    this.sum.addSum(other.sum);
    this.smallest = Math.min(this.smallest, other.smallest);
    this.largest = Math.max(this.largest, other.largest);
  }

  clear(): void {
    this.buckets.fill(0);
    this.bufferCount = 0;
    this.zeros = 0;
    this.below = 0;
    this.total = 0;
    this.sum.clear();
    this.smallest = Number.POSITIVE_INFINITY;
    this.largest = Number.NEGATIVE_INFINITY;
  }

  /**
   * Serializes the sketch as `SketchData`: the first non-empty bucket, the counts from there on, and the exact
   * statistics.
   */
  write(tape: Tape): void {
    this.flush();
    const buckets = this.buckets;
    let first = 0;
    let end = BUCKETS;
    while (first < end && buckets[first] === 0) first++;
    while (end > first && buckets[end - 1] === 0) end--;
    tape.put(first);
    tape.put(end - first);
    for (let bucket = first; bucket < end; bucket++) tape.put(buckets[bucket]!);
    tape.put(this.below);
    tape.put(this.total);
    tape.put(this.sum.value);
    tape.put(this.smallest);
    tape.put(this.largest);
  }

  addToBucket(bucket: i32, values: i32): void {
    this.buckets[bucket]! += values;
  }

  /** Merges the count, sum, and extremes of a sample whose bucket counts were added with `addToBucket`. */
  addStatistics(below: number, total: number, sum: number, smallest: number, largest: number): void {
    this.below += below;
    this.total += total;
    this.sum.add(sum);
    this.smallest = Math.min(this.smallest, smallest);
    this.largest = Math.max(this.largest, largest);
  }

  /**
   * Returns the smallest value that at least the fraction `probability` of the sample doesn't exceed (R. J. Hyndman and
   * Y. Fan, 1996, definition 1), or NaN if the sketch is empty.
   * @param probability From 0 (the minimum) to 1 (the maximum). Other values throw a RangeError.
   */
  quantile(probability: number): number {
    if (!(probability >= 0 && probability <= 1))
      throw new RangeError("QuantileSketch: probability must be between 0 and 1");
    this.flush();
    if (this.total === 0) return Number.NaN;
    const rank = Math.max(1, Math.ceil(probability * this.total));
    if (rank === this.total) return this.largest;
    if (rank <= Math.max(1, this.below)) return this.smallest;
    let cumulativeCount = this.below;
    let bucket = -1;
    while (cumulativeCount < rank && bucket < BUCKETS - 1) cumulativeCount += this.buckets[++bucket]!;
    if (bucket === BUCKETS - 1) return this.largest;
    // Report the value that is within the relative error of everything in histogram bucket i: MIN_VALUE·2γⁱ⁺¹/(γ + 1),
    // where γ is `GROWTH`.
    const representative = (lowerBounds[bucket]! * 2 * GROWTH) / (GROWTH + 1);
    return Math.min(this.largest, Math.max(this.smallest, representative));
  }
}
