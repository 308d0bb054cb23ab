import { useId } from "react";
import { maxOf } from "#src/core/util/collections.ts";
import { formatSimulatedTime } from "../simulation-text.ts";
import type { FailurePeriod } from "./failure-periods.ts";
import styles from "./live-chart.module.css";
import type { ChartSample, LiveChartData } from "./live-chart-data.ts";

interface LiveChartProps {
  readonly data: LiveChartData;
  readonly periods: readonly FailurePeriod[];
  readonly totalMs: number;
  /** The simulated time per sample. */
  readonly pointMs: number;
}

/** A small chart with its current value. Positions are percentages, so it needs no measurements. */
export function LiveChart({ data, periods, totalMs, pointMs }: LiveChartProps) {
  const { title, shortTitle = title, valueText, note, samples, reference, formatTick } = data;
  const gradientId = useId();
  const { max, ticks } = fitAxis([...samples.flatMap(({ value }) => value ?? []), ...(reference?.values ?? [])]);
  const xAt = (ms: number): number => Math.min(100, (ms / totalMs) * 100);
  const xOf = (index: number): number => xAt((index + 1) * pointMs);
  const yOf = (value: number): number => 100 - (value / max) * 100;
  const toPath = (vertices: readonly (readonly [number, number])[]): string =>
    `M${vertices.map(([index, value]) => `${xOf(index).toFixed(2)},${yOf(value).toFixed(2)}`).join("L")}`;
  const last = samples.at(-1);
  const [firstReference] = reference?.values ?? [];
  const anchor = referenceLabelAnchor(data, totalMs / pointMs, max);
  const markers = periods.filter(({ startMs }) => startMs <= totalMs);
  return (
    <figure className={styles["chart"]} aria-label={title} data-alert={last?.isAlert === true}>
      <figcaption>
        <span className={styles["title"]}>{title}</span>
        <span className={styles["shortTitle"]}>{shortTitle}</span> <b>{valueText}</b> <span>{note}</span>
      </figcaption>
      <div className={styles["plot"]} aria-hidden="true">
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
          <linearGradient id={gradientId} x2="0" y2="1">
            <stop stopOpacity="0.34" />
            <stop offset="1" stopOpacity="0.02" />
          </linearGradient>
          <path className={styles["grid"]} d={ticks.map((tick) => `M0,${yOf(tick)}H100`).join("")} />
          <path className={styles["marker"]} d={markers.map(({ startMs }) => `M${xAt(startMs)},0V100`).join("")} />
          {firstReference === undefined ? null : (
            <path
              className={styles["reference"]}
              d={`${toPath([firstReference, ...(reference?.values ?? [])].map((value, index) => [index - 1, value]))}H100`}
            />
          )}
          {splitLine(samples).map(({ isAlert, vertices }) => {
            const start = vertices[0]?.[0] ?? 0;
            const line = toPath(vertices);
            return (
              <g key={start} className={styles[isAlert ? "alert" : "normal"]}>
                <path d={`${line}V100H${xOf(start)}Z`} fill={isAlert ? `url(#${gradientId})` : undefined} />
                <path className={styles["line"]} d={line} />
              </g>
            );
          })}
        </svg>
        {ticks.map((tick) => (
          <span key={tick} className={styles["valueLabel"]} style={{ top: `${yOf(tick)}%` }}>
            {samples.length > 0 || tick === 0 ? formatTick(tick) : ""}
          </span>
        ))}
        {firstReference === undefined ? null : (
          <span
            className={styles["referenceLabel"]}
            data-below={anchor.isBelow}
            style={{ top: `${yOf(anchor.value)}%` }}
          >
            {reference?.label}
          </span>
        )}
        {last?.value == null ? null : (
          <span className={styles["dot"]} style={{ left: `${xOf(samples.length - 1)}%`, top: `${yOf(last.value)}%` }} />
        )}
        <TimeLabels first={markers[0]} totalMs={totalMs} />
      </div>
    </figure>
  );
}

/** The fraction of a narrow plot's width that one character of a label covers. */
const charWidth = 0.04;

/**
 * Returns the value that the reference line's label sits above or below. A line that varies runs close to the samples,
 * so its label clears both over the label's width. It goes below only if the samples are well above the line, as
 * they are while a backlog drains.
 */
export function referenceLabelAnchor(
  { reference, samples }: Pick<LiveChartData, "reference" | "samples">,
  totalSamples: number,
  axisMax: number,
): { readonly value: number; readonly isBelow: boolean } {
  const { label = "", values = [] } = reference ?? {};
  const end = values.at(-1) ?? 0;
  if (values.length <= 1) return { value: end, isBelow: false };
  const first = Math.max(0, Math.floor(totalSamples * (1 - label.length * charWidth)) - 1);
  const line = [end, ...values.slice(first)];
  const both = [...line, ...samples.slice(first).flatMap(({ value }) => value ?? [])];
  const [low, high] = [Math.min(...both), Math.max(...both)];
  const isBelow = low > 0.4 * axisMax && high - Math.max(...line) > 0.1 * axisMax;
  return { value: isBelow ? low : high, isBelow };
}

/** Labels the start, the end, and the first failure, which hides a label that it would overlap. */
function TimeLabels({ first, totalMs }: { readonly first: FailurePeriod | undefined; readonly totalMs: number }) {
  const position = first === undefined ? null : first.startMs / totalMs;
  return (
    <div className={styles["timeLabels"]}>
      <span>{position !== null && position < 0.13 ? "" : formatSimulatedTime(0)}</span>
      {first === undefined || position === null ? null : (
        <span className={styles["markerLabel"]} data-before={position > 0.45} style={{ left: `${position * 100}%` }}>
          {formatSimulatedTime(first.startMs < 1000 ? first.startMs / 1000 : Math.round(first.startMs / 1000))}:{" "}
          {first.label}
        </span>
      )}
      <span>{position !== null && position > 0.8 ? "" : formatSimulatedTime(totalMs / 1000)}</span>
    </div>
  );
}

interface ValueAxis {
  readonly max: number;
  readonly ticks: readonly number[];
}

/** Returns an axis from 0 that fits the values with some space above them, and has up to three round ticks. */
export function fitAxis(values: readonly number[]): ValueAxis {
  const max = maxOf(values, (value) => value, 0) * 1.2 || 1;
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
