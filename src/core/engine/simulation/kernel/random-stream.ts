import { naturalLogarithm } from "./natural-logarithm.ts";
import { Doubles, productOf } from "./typed-arrays.ts";

const HIGH_27_BITS = 7.450580596923828e-9;
const LOW_26_BITS = 1.1102230246251565e-16;
/** The number of random numbers generated at a time. */
const BATCH_SIZE = 32;

/**
 * A deterministic random number generator using xoshiro128** (D. Blackman and S. Vigna, ACM TOMS 47, 2021). Its state
 * is four int32 values, not all 0, which `streamState` derives from a key.
 */
export class RandomStream {
  private a: i32;
  private b: i32;
  private c: i32;
  private d: i32;
  private spareNormal: number = Number.NaN;
  /** Pregenerated uniform values. Generating them in a tight loop is several times faster. */
  private readonly uniforms: Doubles = new Doubles(BATCH_SIZE);
  private next: i32 = BATCH_SIZE;
  /** The unused `uniforms` converted to exponentially distributed numbers, computed on first use. */
  private readonly exponentials: Doubles = new Doubles(BATCH_SIZE);
  private hasExponentials: boolean = false;

  constructor(a: i32, b: i32, c: i32, d: i32) {
    this.a = a;
    this.b = b;
    this.c = c;
    this.d = d;
  }

  /** Returns a uniformly distributed multiple of 2⁻⁵³ strictly between 0 and 1. */
  uniform(): number {
    if (this.next === BATCH_SIZE) this.generateBatch();
    return this.uniforms[this.next++]!;
  }

  private generateBatch(): void {
    const uniforms = this.uniforms;
    let a = this.a;
    let b = this.b;
    let c = this.c;
    let d = this.d;
    let index = 0;
    while (index < BATCH_SIZE) {
      const high = productOf(rotateLeft(productOf(b, 5), 7), 9) >>> 5;
      const c1 = c ^ a;
      const d1 = d ^ b;
      const b1 = b ^ c1;
      const a1 = a ^ d1;
      const c2 = c1 ^ (b << 9);
      const d2 = rotateLeft(d1, 11);
      const low = productOf(rotateLeft(productOf(b1, 5), 7), 9) >>> 6;
      const c3 = c2 ^ a1;
      const d3 = d2 ^ b1;
      b = b1 ^ c3;
      a = a1 ^ d3;
      c = c3 ^ (b1 << 9);
      d = rotateLeft(d3, 11);
      const value = high * HIGH_27_BITS + low * LOW_26_BITS;
      // Skip 0, because its logarithm is undefined.
      if (value > 0) uniforms[index++] = value;
    }
    this.a = a;
    this.b = b;
    this.c = c;
    this.d = d;
    this.next = 0;
    this.hasExponentials = false;
  }

  /** Returns a uniform integer from 0 to `count` − 1. `count` must be an integer from 1 to 2³². */
  below(count: number): number {
    return Math.floor(this.uniform() * count);
  }

  /** Returns an exponentially distributed number with mean 1. It's monotonic in the underlying uniform number. */
  exponential(): number {
    if (this.next === BATCH_SIZE) this.generateBatch();
    if (!this.hasExponentials) this.computeExponentials();
    return this.exponentials[this.next++]!;
  }

  /** Converts the remaining random numbers in one loop, so that the CPU can pipeline the logarithms. */
  private computeExponentials(): void {
    const uniforms = this.uniforms;
    const exponentials = this.exponentials;
    for (let index = this.next; index < BATCH_SIZE; index++) exponentials[index] = -naturalLogarithm(uniforms[index]!);
    this.hasExponentials = true;
  }

  /** Returns a standard normal variate using the polar method (G. Marsaglia and T. A. Bray, SIAM Review 6, 1964). */
  normal(): number {
    const spare = this.spareNormal;
    if (!Number.isNaN(spare)) {
      this.spareNormal = Number.NaN;
      return spare;
    }
    while (true) {
      const x = 2 * this.uniform() - 1;
      const y = 2 * this.uniform() - 1;
      const square = x * x + y * y;
      if (square >= 1 || square === 0) continue;
      const scale = Math.sqrt((-2 * naturalLogarithm(square)) / square);
      this.spareNormal = y * scale;
      return x * scale;
    }
  }
}

function rotateLeft(bits: i32, by: i32): i32 {
  return (bits << by) | (bits >>> (32 - by));
}
