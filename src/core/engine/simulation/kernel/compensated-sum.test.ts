import { describe, expect, it } from "vitest";
import { CompensatedSum } from "./compensated-sum.ts";

describe("CompensatedSum", () => {
  it("retains the low-order digits that naive summation loses", () => {
    const sum = new CompensatedSum();
    for (const term of [1, 1e100, 1, -1e100]) sum.add(term);
    expect(sum.value).toBe(2);
    const tenths = new CompensatedSum();
    for (let n = 0; n < 1_000_000; n++) tenths.add(0.1);
    // The expected sum is 1,000,000 times the double nearest to 0.1, rounded once.
    expect(tenths.value).toBe(100_000);
  });

  it("adds another sum, or itself", () => {
    const [first, second] = [new CompensatedSum(), new CompensatedSum()];
    for (let n = 0; n < 1000; n++) {
      first.add(0.1);
      second.add(1e9 + 0.1);
    }
    second.addSum(first);
    expect(second.value).toBeCloseTo(1e12 + 200, 3);
    first.addSum(first);
    expect(first.value).toBe(200);
  });
});
