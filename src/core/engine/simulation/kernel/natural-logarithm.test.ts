import { describe, expect, it } from "vitest";
import { seededRandom } from "#src/core/util/random.ts";
import { naturalLogarithm } from "./natural-logarithm.ts";

describe("naturalLogarithm", () => {
  it("matches Math.log within 4e-16", () => {
    const random = seededRandom(5);
    let maxError = 0;
    for (let draw = 0; draw < 200_000; draw++) {
      const x =
        (random.next() + 2 ** -40) * 2 ** (random.below(draw % 2 === 0 ? 3 : 2000) - (draw % 2 === 0 ? 1 : 1000));
      const expected = Math.log(x);
      if (expected !== 0) maxError = Math.max(maxError, Math.abs(naturalLogarithm(x) / expected - 1));
    }
    expect(maxError).toBeLessThan(4e-16);
    expect(maxError).toBeGreaterThan(0);
  });

  it("stays accurate near 1 and is exactly 0 at 1", () => {
    expect(naturalLogarithm(1)).toBe(0);
    for (const gap of [2 ** -52, 1e-12, 1e-6, -(2 ** -53), -1e-9]) {
      expect(naturalLogarithm(1 + gap) / Math.log1p(1 + gap - 1)).toBeCloseTo(1, 14);
    }
  });

  it("matches known values, including the smallest and largest normal doubles", () => {
    expect(naturalLogarithm(Math.E)).toBeCloseTo(1, 15);
    expect(naturalLogarithm(2 ** -53) / (-53 * Math.LN2)).toBeCloseTo(1, 15);
    expect(naturalLogarithm(2 ** -1022) / (-1022 * Math.LN2)).toBeCloseTo(1, 15);
    expect(naturalLogarithm(Number.MAX_VALUE)).toBeCloseTo(709.782712893384, 12);
  });
});
