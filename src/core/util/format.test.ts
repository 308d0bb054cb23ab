import { describe, expect, test } from "vitest";
import {
  formatBytes,
  formatCount,
  formatDurationMs,
  formatMoney,
  formatMultiple,
  formatNumber,
  formatPercent,
  formatRate,
  formatUtilization,
} from "./format.ts";
import { formatLimit, formatMaxRate } from "./format-limit.ts";

/** Replaces the plain spaces in expected text with no-break spaces. */
function withNoBreakSpaces(text: string): string {
  return text.replaceAll(" ", "\u00a0");
}

const formatters = {
  formatBytes,
  formatCount,
  formatDurationMs,
  formatMoney,
  formatMultiple,
  formatNumber,
  formatPercent,
  formatRate,
};

describe.each(Object.entries(formatters))("%s", (_name, format) => {
  test.each([null, undefined, Number.NaN, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY])(
    "returns an en dash for %s",
    (amount) => expect(format(amount)).toBe("–"),
  );

  test("never uses exponent notation", () => {
    for (let exponent = -14; exponent <= 20; exponent += 1) {
      expect(format(1.2345 * 10 ** exponent)).not.toMatch(/e[+-]?\d/i);
    }
  });
});

test.each([
  [0, "0/s"],
  [9240, "9,240/s"],
  [9237, "9,240/s"],
  [1.1, "1.1/s"],
  [150, "150/s"],
  [123_456, "123,000/s"],
  [999_600, "1M/s"],
  [1_234_567, "1.23M/s"],
  [2e9, "2G/s"],
  [0.5, "0.5/s"],
  [0.001, "3.6/h"],
  [1 / 86_400, "1/day"],
  [0.001 / 86_400 / 2, "< 0.001/day"],
  [3e-15, "< 0.001/day"],
])("formatRate formats %d as %s", (rate, text) => expect(formatRate(rate)).toBe(withNoBreakSpaces(text)));

test.each([
  [0, "0 ms"],
  [0.6, "0.6 ms"],
  [24, "24 ms"],
  [24.04, "24 ms"],
  [999.9, "1 s"],
  [1500, "1.5 s"],
  [90_000, "1.5 min"],
  [3_600_000, "60 min"],
  [7_200_000, "2 h"],
  [86_400_000, "24 h"],
  [12 * 86_400_000, "12 days"],
  [3 * 365.25 * 86_400_000, "3 years"],
  [0.05, "50 µs"],
  [0.00002, "20 ns"],
  [0.000_001, "1 ns"],
  [0.000_000_999_9, "1 ns"],
  [0.000_000_9, "< 1 ns"],
  [3e-16, "< 1 ns"],
  [-3e-16, "> −1 ns"],
])("formatDurationMs formats %d as %s", (duration, text) =>
  expect(formatDurationMs(duration)).toBe(withNoBreakSpaces(text)),
);

test.each([
  [0, "0%"],
  [0.36, "36%"],
  [0.7812, "78.1%"],
  [1, "100%"],
  [1.04, "104%"],
  [0.92, "92%"],
  [0.9997, "99.97%"],
  [0.99995, "99.995%"],
  [0.999999, "99.9999%"],
  [-0.05, "−5%"],
])("formatPercent formats %d as %s", (fraction, text) => expect(formatPercent(fraction)).toBe(withNoBreakSpaces(text)));

test("formatPercent never rounds up to 100%, apart from floating-point error", () => {
  for (let nines = 1; nines <= 12; nines += 1) {
    expect(formatPercent(1 - 10 ** -nines, { digits: 2 })).not.toBe(withNoBreakSpaces("100%"));
  }
});

test.each([
  [512, "512 B"],
  [1500, "1.5 kB"],
  [999_999, "1 MB"],
  [2e12, "2 TB"],
])("formatBytes formats %d as %s", (bytes, text) => expect(formatBytes(bytes)).toBe(withNoBreakSpaces(text)));

test.each([
  [3, "3"],
  [1310, "1,310"],
  [540_000, "540,000"],
  [2_500_000, "2.5M"],
])("formatCount formats %d as %s", (count, text) => expect(formatCount(count)).toBe(withNoBreakSpaces(text)));

test.each([
  [1.3, "1.3×"],
  [1.284, "1.28×"],
  [100, "100×"],
  [0.1, "0.1×"],
])("formatMultiple formats %d as %s", (multiple, text) => expect(formatMultiple(multiple)).toBe(text));

test.each([
  [1480, "$1,480"],
  [0.0213, "$0.0213"],
  [5.4, "$5.40"],
  [1_200_000, "$1.2M"],
  [-12, "−$12"],
  [1_250_000, "$1.25M"],
])("formatMoney formats %d as %s", (amount, text) => expect(formatMoney(amount)).toBe(withNoBreakSpaces(text)));

test("formatters accept a number of significant digits", () => {
  expect(formatRate(9237.4, { digits: 5 })).toBe(withNoBreakSpaces("9,237.4/s"));
  expect(formatPercent(0.78123, { digits: 2 })).toBe(withNoBreakSpaces("78%"));
  expect(formatNumber(-1234.5, { digits: 6 })).toBe(withNoBreakSpaces("−1,234.5"));
});

test.each([
  [0, "0%"],
  [0.0004, "0.04%"],
  [0.017, "1.7%"],
  [0.3749996, "38%"],
  [0.3749, "37%"],
  [0.846, "85%"],
  [1, "100%"],
  [1.019, "102%"],
  [1.065, "107%"],
  [12.34, "1,230%"],
])("formatUtilization formats %d as %s", (fraction, text) => {
  expect(formatUtilization(fraction)).toBe(withNoBreakSpaces(text));
});

test("formatUtilization doesn't round near-zero load to 0% or slight overload to 100%", () => {
  expect(formatUtilization(7e-19)).toBe("<\u00a00.001%");
  expect(formatUtilization(0)).toBe("0%");
  expect(formatUtilization(1.0004)).toBe(">\u00a0100%");
});

test.each([
  [1.8357, "1.83×"],
  [1.9999, "1.99×"],
  [0.09999, "0.0999×"],
  [1000, "1,000×"],
  [1.15, "1.15×"],
  [0.3 / 0.1, "3×"],
  [0, "0×"],
])("formatLimit rounds %d down to %s", (limit, text) => {
  expect(formatLimit(limit, { digits: 3 })).toBe(withNoBreakSpaces(text));
});

test("formatMaxRate rounds down in the displayed unit", () => {
  expect(formatMaxRate(999_999)).toBe(formatRate(990_000));
  expect(formatMaxRate(1_239_000)).toBe(formatRate(1_200_000));
  expect(formatMaxRate(12.9 / 3600)).toBe("12/h");
  expect(formatMaxRate(null)).toBe("–");
});
