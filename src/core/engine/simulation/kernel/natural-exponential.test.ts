import { describe, expect, it } from "vitest";
import { seededRandom } from "#src/core/util/random.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { exponentialMinusOne, naturalExponential, positivePower } from "./natural-exponential.ts";

const draws = bySize({ small: 4000, full: 20_000 });

describe("naturalExponential", () => {
  it("matches Math.exp within 1e-15", () => {
    const random = seededRandom(3);
    let maxError = 0;
    for (let draw = 0; draw < 10 * draws; draw++) {
      const x = (random.next() - 0.5) * (draw % 2 === 0 ? 2 : 1400);
      maxError = Math.max(maxError, Math.abs(naturalExponential(x) / Math.exp(x) - 1));
    }
    expect(maxError).toBeLessThan(1e-15);
    expect(maxError).toBeGreaterThan(0);
  });

  it("handles 0, overflow, underflow, and NaN", () => {
    expect(naturalExponential(0)).toBe(1);
    expect(naturalExponential(1)).toBeCloseTo(Math.E, 15);
    expect(naturalExponential(709.7) / Math.exp(709.7)).toBeCloseTo(1, 14);
    expect(naturalExponential(710)).toBe(Number.POSITIVE_INFINITY);
    // The expected value is the smallest subnormal double.
    expect(naturalExponential(-745)).toBe(2 ** -1074);
    expect(naturalExponential(-746)).toBe(0);
    expect(naturalExponential(Number.NEGATIVE_INFINITY)).toBe(0);
    expect(naturalExponential(Number.NaN)).toBeNaN();
  });

  it("stays accurate near 0 in exponentialMinusOne", () => {
    const random = seededRandom(4);
    for (const x of [1e-300, 1e-18, -1e-9, 0.3499, 0.3501, -0.3499, -0.3501, 3, -40]) {
      expect(Math.abs(exponentialMinusOne(x) / Math.expm1(x) - 1)).toBeLessThan(1e-15);
    }
    for (let draw = 0; draw < draws; draw++) {
      const x = (random.next() - 0.5) * 4;
      expect(Math.abs(exponentialMinusOne(x) / Math.expm1(x) - 1)).toBeLessThan(2e-15);
    }
    expect(exponentialMinusOne(0)).toBe(0);
  });

  it("computes positivePower within 1e-12", () => {
    const random = seededRandom(6);
    for (let draw = 0; draw < draws; draw++) {
      const x = 1 + random.next() * 10 ** random.below(16);
      const y = (random.next() - 0.5) * 18;
      expect(Math.abs(positivePower(x, y) / x ** y - 1)).toBeLessThan(1e-12);
    }
    expect(positivePower(7, 0)).toBe(1);
    expect(positivePower(1, -3.7)).toBe(1);
  });
});
