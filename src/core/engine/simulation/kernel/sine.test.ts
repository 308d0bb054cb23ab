import { describe, expect, it } from "vitest";
import { seededRandom } from "#src/core/util/random.ts";
import { sineOfTurns } from "./sine.ts";

describe("sineOfTurns", () => {
  it("matches Math.sin within 1e-15", () => {
    const random = seededRandom(8);
    let maxError = 0;
    for (let draw = 0; draw < 200_000; draw++) {
      const turns = random.next() - 0.5;
      maxError = Math.max(maxError, Math.abs(sineOfTurns(turns) - Math.sin(2 * Math.PI * turns)));
    }
    expect(maxError).toBeLessThan(1e-15);
  });

  it("subtracts whole turns exactly", () => {
    for (const turns of [0.125, -0.375, 0.75]) {
      for (const whole of [1, -3, 1e6, 1e9]) expect(sineOfTurns(turns + whole)).toBe(sineOfTurns(turns));
    }
    expect(sineOfTurns(0.25)).toBeCloseTo(1, 15);
    expect(sineOfTurns(0.75)).toBeCloseTo(-1, 15);
    expect(sineOfTurns(0)).toBe(0);
    expect(Math.abs(sineOfTurns(0.5))).toBe(0);
  });
});
