import { describe, expect, test } from "vitest";
import { formatAnalyticValue, formatDeviation, formatMeasurement } from "./format-measurement.ts";

const normalizeSpaces = (text: string) => text.replace(/[\u00a0\u202f]/g, " ");
const measured = (value: number | null, halfWidth95: number | null) => ({ value, halfWidth95 });

describe("measurement formatting", () => {
  test.each([
    [40.93, 0.61, "ms", "40.9 ± 0.6 ms"],
    [212.4, 9.2, "ms", "212 ± 9 ms"],
    [212.4, 12.4, "ms", "212 ± 12 ms"],
    [40.04, 0.13, "ms", "40.04 ± 0.13 ms"],
    [0.9921, 0.0004, "ratio", "99.21 ± 0.04%"],
    [12_345.6, 18, "perSecond", "12,346 ± 18/s"],
    [0.04, 0.002, "ms", "40 ± 2 µs"],
    [15_000, 300, "ms", "15.0 ± 0.3 s"],
    [3.2, 0.5, "count", "3.2 ± 0.5"],
    [3.2, null, "count", "3.2"],
    [null, null, "ms", "–"],
  ] as const)("formats %s ± %s (%s) as %s", (value, half, unit, text) => {
    expect(normalizeSpaces(formatMeasurement(measured(value, half), unit))).toBe(text);
  });

  test.each([
    [41.2345, 40.93, 0.61, "41.2 ms"],
    [205.44, 212.4, 9.2, "205 ms"],
    [0.0413, 40.9, 0.6, "0.0 ms"],
    [40.1, 40.04, 0.013, "40.1 ms"],
    [40.1, 40.04, null, "40.1 ms"],
    [null, 40.04, 0.1, "–"],
  ] as const)("formats the analytic value %s next to %s ± %s as %s", (analytic, value, half, text) => {
    expect(normalizeSpaces(formatAnalyticValue(analytic, measured(value, half), "ms"))).toBe(text);
  });

  test("formats the deviation from the analytic model as a signed percentage", () => {
    expect(normalizeSpaces(formatDeviation(0.0213))).toBe("+2.1%");
    expect(normalizeSpaces(formatDeviation(-0.4))).toBe("−40%");
    expect(normalizeSpaces(formatDeviation(0.0001))).toBe("0%");
    expect(formatDeviation(null)).toBe("");
  });
});
