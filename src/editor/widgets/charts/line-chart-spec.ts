import { ascending } from "#src/core/util/collections.ts";
import type { SliderScale } from "../fields/slider-scale.ts";

export type LineTone = "load" | "ink" | "muted" | "near" | "over";

export interface LineAxis {
  readonly label: string;
  readonly scale?: SliderScale;
  readonly format: (value: number) => string;
  /** The axis bounds. By default, they fit the data, the band, and the target. */
  readonly min?: number;
  readonly max?: number;
}

interface LineSeries {
  readonly label: string;
  /** One value for each entry in `x`. Null leaves a gap. */
  readonly values: readonly (number | null)[];
  readonly tone?: LineTone;
  readonly dash?: boolean;
  readonly hasFill?: boolean;
}

export interface LineChartSpec {
  /** The x values in ascending order. */
  readonly x: readonly number[];
  readonly series: readonly LineSeries[];
  readonly xAxis: LineAxis;
  readonly yAxis: LineAxis;
  /** A horizontal target line. */
  readonly target?: { readonly value: number; readonly label: string } | undefined;
  /** A shaded interval around a series. `label` names its column in the table view. */
  readonly band?:
    | { readonly label?: string; readonly low: LineSeries["values"]; readonly high: LineSeries["values"] }
    | undefined;
  /** Vertical lines that mark x values, such as where a curve turns sharply upward. */
  readonly markers?: readonly { readonly x: number; readonly label: string; readonly tone?: LineTone }[] | undefined;
}

/**
 * Returns a key for the chart's scales and series. While the key is unchanged, new data doesn't require rebuilding the
 * chart.
 */
export function chartStructureKey({ series, xAxis, yAxis }: LineChartSpec): string {
  const lines = series.map(({ label, tone, dash }) => [label, tone, dash]);
  return JSON.stringify([xAxis.scale, yAxis.scale, lines]);
}

function computeExtent(
  values: readonly (number | null | undefined)[],
  scale: SliderScale,
): { min: number; max: number } {
  let min = Number.POSITIVE_INFINITY;
  let max = Number.NEGATIVE_INFINITY;
  for (const value of values) {
    if (typeof value !== "number" || !Number.isFinite(value) || (scale === "log" && value <= 0)) continue;
    if (value < min) min = value;
    if (value > max) max = value;
  }
  return min <= max ? { min, max } : { min: scale === "log" ? 0.1 : 0, max: 1 };
}

/** Returns the x range, which defaults to the extent of the data. */
export function xRange({ x, xAxis }: LineChartSpec): readonly [number, number] {
  const extent = computeExtent(x, xAxis.scale ?? "linear");
  const min = xAxis.min ?? extent.min;
  const max = xAxis.max ?? extent.max;
  return max > min ? [min, max] : [min, min + (Math.abs(min) || 1)];
}

/** Returns the value at which a line ends or leaves the plot on the right, or null if it has no visible point. */
export function lastVisibleValue(spec: LineChartSpec, { values }: LineSeries): number | null {
  const [, right] = xRange(spec);
  const index = spec.x.findLastIndex((x, at) => x <= right && Number.isFinite(values[at]));
  const [x, nextX, value, next] = [spec.x[index], spec.x[index + 1], values[index], values[index + 1]];
  if (x === undefined || value == null) return null;
  if (nextX === undefined || next == null || !Number.isFinite(next)) return value;
  const fraction = (right - x) / (nextX - x);
  return spec.yAxis.scale === "log" ? value * (next / value) ** fraction : value + (next - value) * fraction;
}

/**
 * Returns the y range, with padding at the top. A linear axis starts at 0 or below the minimum, and a log axis starts
 * just below the minimum.
 */
export function yRange({ series, band, target, yAxis }: LineChartSpec): readonly [number, number] {
  const scale = yAxis.scale ?? "linear";
  const all = [...series.flatMap((line) => line.values), ...(band?.low ?? []), ...(band?.high ?? []), target?.value];
  const extent = computeExtent(all, scale);
  const min = yAxis.min ?? (scale === "log" ? extent.min / 1.25 : Math.min(0, extent.min * 1.08));
  const top = scale === "log" ? extent.max * 1.25 : extent.max + (extent.max - Math.min(0, extent.min)) * 0.08;
  const max = yAxis.max ?? top;
  return max > min ? [min, max] : [min, min + (Math.abs(min) || 1)];
}

/**
 * Returns the centers of labels in one row, as close to their preferred positions as possible. The labels stay in
 * order, `gap` apart, and between `low` and `high`.
 */
export function layoutLabelRow(
  labels: readonly { readonly at: number; readonly width: number }[],
  gap: number,
  low: number,
  high: number,
): readonly number[] {
  const placed = labels.map(({ at, width }, index) => ({ at, width, index })).sort(ascending(({ at }) => at));
  let start = low;
  for (const label of placed) {
    label.at = Math.max(label.at, start + label.width / 2);
    start = label.at + label.width / 2 + gap;
  }
  let end = high;
  for (const label of placed.toReversed()) {
    label.at = Math.min(label.at, end - label.width / 2);
    end = label.at - label.width / 2 - gap;
  }
  return placed.sort(ascending(({ index }) => index)).map((label) => label.at);
}

/**
 * Returns an x position for a label that no vertical marker line crosses. Tries `first`, and then just right of each
 * marker.
 */
export function findLabelStart(
  first: number,
  width: number,
  markers: readonly number[],
  gap: number,
  high: number,
): number {
  const starts = [first, ...[...markers].sort((a, b) => a - b).map((at) => at + gap)];
  const isFree = (start: number) =>
    start >= first && start + width <= high && markers.every((at) => at < start || at > start + width);
  return starts.find(isFree) ?? first;
}

/** Spreads labels at least `gap` apart, keeping them in order and between `low` and `high`. */
export function spreadLabels(preferred: readonly number[], gap: number, low: number, high: number): readonly number[] {
  const labels = preferred.map((at) => ({ at, width: 0 }));
  return layoutLabelRow(labels, gap, low, high);
}
