import { describe, expect, it } from "vitest";
import { AndersonMixing } from "./anderson-mixing.ts";

/**
 * Applies `map` repeatedly, sped up by `AndersonMixing`, until no value moves by more than 1e-12. Returns the point and
 * the iteration count.
 */
function iterate(map: (x: Float64Array) => Float64Array, start: readonly number[]) {
  const mixing = new AndersonMixing();
  const visited: Float64Array[] = [];
  let point = Float64Array.from(start);
  for (let round = 1; round <= 200; round++) {
    visited.push(point);
    const image = map(point);
    if (image.every((value, index) => Math.abs(value - (point[index] ?? 0)) <= 1e-12)) return { point, round, visited };
    point = Float64Array.from(mixing.next(point, image) ?? image);
  }
  throw new Error("The iteration didn't converge");
}

describe("AndersonMixing", () => {
  it("finds the fixed point of a three-dimensional linear map within 10 iterations", () => {
    const rates = [0.97, -0.9, 0.5];
    const fixed = [1, 2, 3];
    const { point, round } = iterate(
      (x) => x.map((value, index) => (fixed[index] ?? 0) + (rates[index] ?? 0) * (value - (fixed[index] ?? 0))),
      [0, 0, 0],
    );
    fixed.forEach((value, index) => {
      expect(point[index]).toBeCloseTo(value, 9);
    });
    expect(round).toBeLessThanOrEqual(10);
  });

  it("never overshoots the lower fixed point of a convex map, even if the two fixed points are close", () => {
    // x = x² + c has the fixed points (1 ± √(1 − 4c))/2; the lower one attracts, the upper one repels.
    for (const c of [0.1, 0.2, 0.249, 0.24999]) {
      const lower = (1 - Math.sqrt(1 - 4 * c)) / 2;
      const { point, round, visited } = iterate((x) => x.map((value) => value * value + c), [0]);
      expect(Math.abs((point[0] ?? 0) - lower)).toBeLessThan(1e-9);
      expect(Math.max(...visited.map(([value = 0]) => value))).toBeLessThan(lower + 1e-9);
      expect(round).toBeLessThan(40);
    }
  });

  it("doesn't extrapolate backward or if its history doesn't explain the residual", () => {
    const mixing = new AndersonMixing();
    expect(mixing.next(Float64Array.of(0, 0), Float64Array.of(1, 0))).toBeNull();
    // The two changes are almost perpendicular, so the first can't be used to extrapolate the second.
    expect(mixing.next(Float64Array.of(1, 0), Float64Array.of(2.02, 10))).toBeNull();
    mixing.reset();
    // Each step is larger than the last, so extrapolation would go backward to an unstable solution.
    expect(mixing.next(Float64Array.of(1), Float64Array.of(1.1))).toBeNull();
    expect(mixing.next(Float64Array.of(1.1), Float64Array.of(1.3))).toBeNull();
  });
});
