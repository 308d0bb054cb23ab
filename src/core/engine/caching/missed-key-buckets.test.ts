import { describe, expect, it } from "vitest";
import { missedKeyBuckets } from "./missed-key-buckets.ts";

describe("missedKeyBuckets", () => {
  it("weights 1, 2, and 3 misses as 3:3:1 for three keys at a 50% hit ratio", () => {
    const buckets = missedKeyBuckets(3, 0.5);
    expect(buckets.map(({ max, mean }) => [max, mean])).toEqual([
      [1, 1],
      [2, 2],
      [3, 3],
    ]);
    expect(buckets.map(({ probability }) => Number((7 * probability).toFixed(12)))).toEqual([3, 3, 1]);
  });

  it.each([
    [2, 0.9],
    [50, 0.8],
    [1000, 0.999],
    [10_000, 0.3],
    [40, 0],
  ])("preserves the binomial mean in under 70 buckets for %i keys at hit ratio %f", (keys, hitRatio) => {
    const buckets = missedKeyBuckets(keys, hitRatio);
    const mean = buckets.reduce((sum, { mean, probability }) => sum + mean * probability, 0);
    expect(mean / ((keys * (1 - hitRatio)) / (1 - hitRatio ** keys))).toBeCloseTo(1, 9);
    expect(buckets.length).toBeLessThan(70);
    expect(buckets.at(-1)).toMatchObject({ max: keys, mean: keys });
  });
});
