import { expect, test } from "vitest";
import {
  findLabelStart,
  type LineChartSpec,
  lastVisibleValue,
  layoutLabelRow,
  spreadLabels,
  xRange,
  yRange,
} from "./line-chart-spec.ts";

const axis = { label: "a", format: String };

function spec(values: readonly (number | null)[], overrides: Partial<LineChartSpec> = {}): LineChartSpec {
  return { x: [1, 2, 3], series: [{ label: "s", values }], xAxis: axis, yAxis: axis, ...overrides };
}

test("a linear y-axis starts at zero and has padding at the top", () => {
  expect(xRange(spec([1, 2, 3]))).toEqual([1, 3]);
  const [min, max] = yRange(spec([1, null, 10]));
  expect(min).toBe(0);
  expect(max).toBeCloseTo(10.8, 9);
});

test("the y range includes the target line and the band", () => {
  expect(yRange(spec([1, 2, 3], { target: { value: 100, label: "t" } }))[1]).toBeGreaterThan(100);
  expect(yRange(spec([1, 2, 3], { band: { low: [0, 1, -4], high: [2, 3, 50] } }))[1]).toBeGreaterThan(50);
  expect(yRange(spec([1, 2, 3], { band: { low: [0, 1, -4], high: [2, 3, 50] } }))[0]).toBeLessThanOrEqual(-4);
});

test("a log axis ignores nonpositive values", () => {
  const [min, max] = yRange(spec([0, 1, 100], { yAxis: { ...axis, scale: "log" } }));
  expect(min).toBeCloseTo(0.8, 9);
  expect(max).toBeCloseTo(125, 9);
});

test("the y range is finite and nonempty for missing, infinite, or equal values", () => {
  for (const values of [
    [null, null, null],
    [Number.POSITIVE_INFINITY, null, Number.NaN],
    [0, 0, 0],
    [5, 5, 5],
  ]) {
    for (const scale of ["linear", "log"] as const) {
      const [min, max] = yRange(spec(values, { yAxis: { ...axis, scale } }));
      expect(max).toBeGreaterThan(min);
      expect(Number.isFinite(max - min)).toBe(true);
    }
  }
});

test("spreadLabels separates labels, preserves their order, and keeps them in bounds", () => {
  expect(spreadLabels([10, 11, 50], 13, 0, 100)).toEqual([10, 23, 50]);
  expect(spreadLabels([98, 99], 13, 0, 100)).toEqual([87, 100]);
  expect(spreadLabels([50, 10], 13, 0, 100)).toEqual([50, 10]);
  expect(spreadLabels([], 13, 0, 100)).toEqual([]);
});

test("layoutLabelRow centers labels on their positions unless they overlap or overflow the row", () => {
  const row = (...positions: readonly number[]) =>
    layoutLabelRow(
      positions.map((at) => ({ at, width: 20 })),
      5,
      0,
      100,
    );
  expect(row(30, 70)).toEqual([30, 70]);
  expect(row(50, 52)).toEqual([50, 75]);
  expect(row(98, 2, 95)).toEqual([90, 10, 65]);
});

test("findLabelStart moves a label past the markers that would cross it", () => {
  expect(findLabelStart(10, 30, [60], 5, 100)).toBe(10);
  expect(findLabelStart(10, 30, [20], 5, 100)).toBe(25);
  expect(findLabelStart(10, 30, [20, 50], 5, 100)).toBe(55);
  expect(findLabelStart(10, 60, [20, 50], 5, 100)).toBe(10);
});

test("a line's label is level with the point where the line leaves the plot", () => {
  const line = { label: "p50", values: [10, 20, 40, 900, null] };
  const yAxis = { label: "", format: String };
  const endingAt = (max: number) => ({ x: [0, 1, 2, 3, 4], series: [line], xAxis: { ...yAxis, max }, yAxis });
  expect(lastVisibleValue(endingAt(1.5), line)).toBe(30);
  expect(lastVisibleValue(endingAt(4), line)).toBe(900);
});
