import type { Doubles } from "./typed-arrays.ts";

/** 2²⁷ + 1: splits a double into two halves of 26 bits (T. J. Dekker, Numerische Mathematik 18, 1971). */
const SPLITTER: number = 134_217_729;

/**
 * A running sum that carries its rounding error in a second double. The result keeps all 53 bits regardless of the
 * number of terms or cancellation (T. Ogita, S. M. Rump, and S. Oishi, "Accurate sum and dot product," SIAM J. Sci.
 * Comput. 26, 2005). Supports terms and products up to 10²⁹⁰ in magnitude.
 */
export class CompensatedSum {
  private high: number = 0;
  private low: number = 0;

  get value(): number {
    return this.high + this.low;
  }

  clear(): void {
    this.high = 0;
    this.low = 0;
  }

  add(term: number): void {
    const sum = this.high + term;
    const roundedTerm = sum - this.high;
    this.low += this.high - (sum - roundedTerm) + (term - roundedTerm);
    this.high = sum;
  }

  /** Adds x·y without rounding the product. */
  addProduct(x: number, y: number): void {
    const product = x * y;
    this.add(product);
    this.low += productError(x, y, product);
  }

  addAll(terms: Doubles, count: i32): void {
    let high = this.high;
    let low = this.low;
    for (let index = 0; index < count; index++) {
      const term = terms[index]!;
      const sum = high + term;
      const roundedTerm = sum - high;
      low += high - (sum - roundedTerm) + (term - roundedTerm);
      high = sum;
    }
    this.high = high;
    this.low = low;
  }

  addSum(other: CompensatedSum): void {
    // Read both fields before adding, because `other` can be `this`.
    const high = other.high;
    const low = other.low;
    this.add(high);
    this.low += low;
  }
}

/** Returns the exact rounding error x·y − `product`, with `product` the rounded value of x·y. */
function productError(x: number, y: number, product: number): number {
  const xScaled = SPLITTER * x;
  const xHigh = xScaled - (xScaled - x);
  const xLow = x - xHigh;
  const yScaled = SPLITTER * y;
  const yHigh = yScaled - (yScaled - y);
  const yLow = y - yHigh;
  return xLow * yLow - (product - xHigh * yHigh - xLow * yHigh - xHigh * yLow);
}
