import type { Doubles } from "./typed-arrays.ts";

/**
 * A running sum that carries its rounding error in a second double. The result keeps all 53 bits regardless of the
 * number of terms or cancellation (T. Ogita, S. M. Rump, and S. Oishi, "Accurate sum and dot product," SIAM J. Sci.
 * Comput. 26, 2005).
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
