import { afterAll, describe, expect, it } from "vitest";
import { type CellResult, evaluateCell } from "../models/simulation/evaluate-cells.ts";
import type { TableCell } from "../models/simulation/table-cells.ts";
import { sampleOf } from "../support/sample-size.ts";
import { coverageRange, meanOf } from "../support/sampling-error.ts";

const countValues = (cells: readonly TableCell[]): number =>
  cells.reduce((sum, { references }) => sum + references.length, 0);

/**
 * Simulates each reference case and checks its values. Then checks all cases together for bias and for how often their
 * confidence intervals are right.
 */
export function checkTables(title: string, allCells: readonly TableCell[]): void {
  const tables = new Set(allCells.map(({ table }) => table));
  const cells = [...tables].flatMap((name) =>
    sampleOf(
      allCells.filter(({ table }) => table === name),
      8,
    ),
  );
  const valueCount = countValues(cells);
  const results: CellResult[] = [];

  describe(title, () => {
    it.each(cells.map((cell) => [`${cell.table}: ${cell.name}`, cell] as const))("%s", (_, cell) => {
      for (const result of evaluateCell(cell, valueCount, 7000 + allCells.indexOf(cell))) {
        results.push(result);
        const { metric, reference, measured, allowed } = result;
        expect(Math.abs(measured - reference), `${metric}: ${measured}, not ${reference}`).toBeLessThanOrEqual(allowed);
      }
    });

    afterAll(() => {
      expect(results.length).toBe(valueCount);
      // Each case's tolerance is wide, so also check how often the plain 95% intervals contain the expected values.
      const covered = results.filter(({ isCovered }) => isCovered).length / valueCount;
      const { min, max } = coverageRange(valueCount / countValues(allCells));
      expect(covered).toBeGreaterThan(min);
      expect(covered).toBeLessThan(max);
      // `deviation` has a standard deviation of 0.5. The limit is about four standard errors, allowing for correlation
      // within a run.
      const bias = meanOf(results.map(({ deviation }) => deviation));
      expect(Math.abs(bias)).toBeLessThan(2.5 / Math.sqrt(valueCount));
    });
  });
}
