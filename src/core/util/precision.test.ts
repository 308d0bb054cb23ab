import * as fc from "fast-check";
import { expect, test } from "vitest";
import { sum } from "./collections.ts";
import { formatAvailability, formatPercent, formatUtilization } from "./format.ts";
import { formatLimitChange, formatMaxRate } from "./format-limit.ts";
import { roundToDigits } from "./numbers.ts";
import {
  costRowRounding,
  excessDigits,
  formatCostDelta,
  formatCostPair,
  formatLatency,
  formatLatencyChange,
  roundDown,
  roundedExcess,
  roundUp,
} from "./precision.ts";

test.each([
  [163, 200, "160"],
  [196, 200, "196"],
  [204, 200, "204"],
  [200.04, 200, "200.04"],
  [126, 128, "126"],
  [124, 122, "124"],
])("a latency of %d ms stays on its side of a %d ms SLO", (actual, ms, expected) => {
  expect(formatLatency(actual, [{ ms }])).toBe(`${expected}\u00a0ms`);
});

test.each([
  [5400, "7,800/s"],
  [7800, "7,870/s"],
  [7850, "7,870/s"],
  [7900, "7,870/s"],
  [8000, "7,800/s"],
])("a limit of 7,872/s is distinguishable from a load of %d/s", (load, expected) => {
  expect(formatMaxRate(7872, { loads: [load] })).toBe(expected);
});

test.each([
  [121, 243, [120, 240]],
  [121, 124, [121, 124]],
  [124, 126, [124, 126]],
  [121.1, 121.2, [120, 120]],
])("rounding neither hides nor inflates a change from %d to %d ms", (before, after, expected) => {
  expect(formatLatencyChange(before, after).map(Number.parseFloat)).toEqual(expected);
});

test("a small change of a limit stays visible", () => {
  expect(formatLimitChange(1.81, 1.89)).toEqual(["1.81×", "1.89×"]);
  expect(formatLimitChange(1.81, 3.79)).toEqual(["1.8×", "3.7×"]);
});

test("the amount over budget matches the rounded total, and keeps its sign", () => {
  expect(roundedExcess(4213, 5000)).toBe(-800);
  expect(roundedExcess(4996, 4998, excessDigits(4996, 4998))).toBe(-2);
});

test("availability has two digits of its gap to 100%", () => {
  expect([0.6667, 0.98765, 0.9998765].map(formatAvailability)).toEqual(["67%", "98.8%", "99.988%"]);
});

test("floating-point error at 100% prints as 100%", () => {
  expect([1 - 1e-15, 1 - 1e-9, 1 + 1e-9].map(formatUtilization)).toEqual(["100%", "100%", "100%"]);
  expect(formatPercent(1 - 1e-15)).toBe("100%");
  expect(formatPercent(1 - 1e-11)).toBe("99.999999999%");
});

test.each([
  [44_600, 96_400, "$45,000", "$96,000", "$51,000 more"],
  [45_120, 45_090, "$45,120", "$45,090", "$30 less"],
  [45_120.1, 45_120.2, "$45,000", "$45,000", null],
  [null, 436_000, "–", "$440,000", null],
])("a cost that goes from %s to %d reads %s, %s, and %s", (from, to, before, after, difference) => {
  expect(formatCostPair(from, to)).toMatchObject({ before, after, difference });
});

const seeded = { seed: 1, numRuns: 300 };
const cost = fc.integer({ min: 1, max: 55_000 }).map((step) => 1.0003 * 10 ** (step / 10_000));
/** From 0.01% to about 100% apart. */
const costPair = fc
  .tuple(cost, fc.integer({ min: 1, max: 400 }), fc.constantFrom(-1, 1))
  .map(([from, step, sign]) => ({ from, to: from * (1 + sign * 10 ** (-step / 100)) }));
const dollarsIn = (text: string | null): number => Number((text ?? "0").replace(/[^\d.]/g, ""));

test("a difference is that of the displayed costs, and close to the true one", async () => {
  const property = fc.property(costPair, ({ from, to }) => {
    const { before, after, difference } = formatCostPair(from, to);
    const exact = Math.abs(to - from);
    expect(dollarsIn(difference)).toBeCloseTo(Math.abs(dollarsIn(after) - dollarsIn(before)), 6);
    expect(Math.abs(dollarsIn(difference) - exact)).toBeLessThanOrEqual(Math.max(1, 0.1 * exact));
    expect(Math.abs(dollarsIn(formatCostDelta(to - from)) - exact)).toBeLessThanOrEqual(0.005 + 0.05 * exact);
  });
  await fc.assert(property, seeded);
});

test("a displayed cost stays on its side of the budget", async () => {
  const property = fc.property(costPair, ({ from: budget, to: total }) => {
    expect(roundedExcess(total, budget, excessDigits(total, budget)) > 0).toBe(total > budget);
  });
  await fc.assert(property, seeded);
});

test("cost rows add up to the total, as far as its digits go", async () => {
  const property = fc.property(fc.array(cost, { minLength: 2 }), fc.constantFrom(2, 3), (costs, digits) => {
    const rows = costs.map(costRowRounding(costs, digits));
    expect(roundToDigits(sum(rows), digits)).toBe(roundToDigits(sum(costs), digits));
  });
  await fc.assert(property, seeded);
});

test("a limit is never overstated, and a needed size is never understated", async () => {
  const property = fc.property(cost, (value) => {
    expect(roundDown(value, 2)).toBeLessThanOrEqual(value);
    expect(roundDown(value, 2)).toBeGreaterThan(0.9 * value);
    expect(roundUp(value)).toBeGreaterThanOrEqual(value);
  });
  await fc.assert(property, seeded);
});
