import type { ChartSample } from "./live-chart-data.ts";

export interface ValueAxis {
  readonly max: number;
  readonly ticks: readonly number[];
}

/** Returns an axis from 0 that fits the values with some space above them, and has up to three round ticks. */
export function fitAxis(values: readonly number[]): ValueAxis {
  const max = values.reduce((highest, value) => Math.max(highest, value), 0) * 1.2 || 1;
  const power = 10 ** Math.floor(Math.log10(max / 3));
  const step = power * ([1, 2, 2.5, 5].find((factor) => 3 * factor * power > max) ?? 10);
  return { max, ticks: [0, step, 2 * step].filter((tick) => tick <= max) };
}

export interface LineSegment {
  readonly isAlert: boolean;
  /** Pairs of sample index and value. */
  readonly vertices: readonly (readonly [index: number, value: number])[];
}

/**
 * Splits a line where it has gaps or changes color. A sample describes the interval that ends at it, so it colors the
 * line that leads to it, and the first sample extends back to index −1.
 */
export function splitLine(samples: readonly ChartSample[]): readonly LineSegment[] {
  const segments: { isAlert: boolean; vertices: (readonly [number, number])[] }[] = [];
  samples.forEach(({ value, isAlert }, index) => {
    if (value === null) return;
    const previous = samples[index - 1]?.value ?? null;
    const last = segments.at(-1);
    if (previous !== null && last?.isAlert === isAlert) last.vertices.push([index, value]);
    else
      segments.push({
        isAlert,
        vertices: [
          [index - 1, previous ?? value],
          [index, value],
        ],
      });
  });
  return segments;
}
