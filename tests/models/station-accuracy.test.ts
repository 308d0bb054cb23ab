import { describe, expect, test } from "vitest";
import { measureStationAccuracy } from "./accuracy/stations.ts";
import ggcTable from "./tables/ggc-simulated.json" with { type: "json" };
import mgcTable from "./tables/mgc.json" with { type: "json" };

const rows = measureStationAccuracy();

describe("station models are within their tolerances", () => {
  test.each(rows)("$model, $figure, against $against", ({ cases, worstErrorPercent, tolerancePercent, worstCase }) => {
    expect(cases).toBeGreaterThan(2);
    expect(worstErrorPercent, worstCase).toBeLessThanOrEqual(tolerancePercent);
  });

  test("covers every row of the reference tables", () => {
    const countOf = (pattern: RegExp, metricPattern: RegExp): number =>
      rows
        .filter((row) => pattern.test(row.against) && metricPattern.test(row.figure))
        .reduce((sum, row) => sum + row.cases, 0);
    const exponentialBeyond = mgcTable.rows.filter(({ c, cs2 }) => c > 16 && cs2 === 1).length;
    expect(exponentialBeyond).toBeGreaterThan(0);
    expect(countOf(/quasi-birth-death/, /mean/)).toBe(mgcTable.rows.length);
    expect(countOf(/discrete-event/, /p999/)).toBe(5 * ggcTable.rows.length);
  });

  test("lists limitations only for approximations, and reports no mean error above the worst error", () => {
    for (const row of rows) {
      expect(row.exactness === "approximation" || row.breaksWhere === "").toBe(true);
      expect(row.meanErrorPercent).toBeLessThanOrEqual(row.worstErrorPercent);
    }
  });
});
