import { describe, expect, test } from "vitest";
import { measureStationAccuracy } from "./accuracy/stations.ts";

const rows = measureStationAccuracy();

describe("station models are within their tolerances", () => {
  test.each(rows)("$model, $figure, against $against", ({ cases, worstErrorPercent, tolerancePercent, worstCase }) => {
    expect(cases).toBeGreaterThan(2);
    expect(worstErrorPercent, worstCase).toBeLessThanOrEqual(tolerancePercent);
  });

  test("lists limitations only for approximations, and reports no mean error above the worst error", () => {
    for (const row of rows) {
      expect(row.exactness === "approximation" || row.breaksWhere === "").toBe(true);
      expect(row.meanErrorPercent).toBeLessThanOrEqual(row.worstErrorPercent);
    }
  });
});
