import { describe, expect, test } from "vitest";
import { hashRingImbalance } from "./hash-ring-imbalance.ts";

/** The values for 1,000 targets agree with the table in Lamping and Veach 2014, within its simulation error. */
test.each([
  [1, 0.999, 0.005, 5.29],
  [10, 0.3161, 0.372, 2.0],
  [100, 0.0999, 0.761, 1.276],
  [1000, 0.0316, 0.92, 1.083],
])(
  "hashRingImbalance gives the standard error and 99%% range for %d points per target",
  (points, variation, low, high) => {
    const imbalance = hashRingImbalance(1000, points);
    expect(imbalance.variation).toBeCloseTo(variation, 4);
    expect(Math.abs(imbalance.range99[0] - low)).toBeLessThan(0.0006);
    expect(Math.abs(imbalance.range99[1] - high)).toBeLessThan(high > 2 ? 0.006 : 0.0006 * 10);
  },
);

/** The expected values come from simulation and are accurate to 1–2%. */
test.each([
  [5, [2.27, 1.39, 1.12, 1.075]],
  [10, [2.88, 1.56, 1.16, 1.1]],
  [50, [4.55, 1.88, 1.24, 1.15]],
  [100, [5.23, 1.96, 1.27, 1.16]],
] as const)("hashRingImbalance gives the mean peak load among %d targets", (targets, largest) => {
  for (const [k, points] of [1, 10, 100, 256].entries()) {
    const expected = largest[k] ?? 0;
    expect(Math.abs(hashRingImbalance(targets, points).expectedLargest / expected - 1)).toBeLessThan(0.018);
  }
});

describe("hashRingImbalance in closed-form cases", () => {
  test("gives a largest arc of H(n) / n for one point per target", () => {
    for (const n of [2, 5, 10, 100]) {
      const harmonic = Array.from({ length: n }, (_, k) => 1 / (k + 1)).reduce((sum, term) => sum + term, 0);
      expect(hashRingImbalance(n, 1).expectedLargest).toBeCloseTo(harmonic, 6);
    }
  });

  test("gives a uniform distribution for two targets with one point each", () => {
    const { variation, range99, expectedLargest } = hashRingImbalance(2, 1);
    expect(variation).toBeCloseTo(Math.sqrt(1 / 3), 12);
    expect(range99[0]).toBeCloseTo(0.01, 9);
    expect(range99[1]).toBeCloseTo(1.99, 9);
    expect(expectedLargest).toBeCloseTo(1.5, 7);
  });

  test("reports no imbalance for a single target", () => {
    expect(hashRingImbalance(1, 50)).toEqual({ variation: 0, expectedLargest: 1, range99: [1, 1] });
  });
});
