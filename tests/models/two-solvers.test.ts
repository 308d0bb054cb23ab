import { describe, expect, it } from "vitest";
import { solverDifferences } from "./accuracy/published/solver-differences.ts";
import { knownMisses } from "./two-solvers/known-misses.ts";

describe("analysis vs. simulation", () => {
  it("has consistent results for every design style on the Model accuracy page", () => {
    const { designs, cases, allowedCases, byFigure, byStyle: rowsByStyle, beyond } = solverDifferences;
    expect(designs).toBeGreaterThanOrEqual(200);
    expect(cases - allowedCases).toBe(Object.values(knownMisses).flat().length);
    expect(rowsByStyle.length).toBe(12);
    for (const rows of [byFigure, rowsByStyle]) {
      expect(rows.reduce((sum, row) => sum + row.cases, 0)).toBe(cases);
      for (const { medianPercent, p90Percent, p99Percent, worstPercent } of rows) {
        const quantiles = [medianPercent, p90Percent, p99Percent, worstPercent];
        expect(quantiles).toEqual([...quantiles].sort((first, second) => first - second));
      }
    }
    expect(beyond.map(({ design }) => design)).toEqual(Object.keys(knownMisses).map((index) => `design ${index}`));
  });
});
