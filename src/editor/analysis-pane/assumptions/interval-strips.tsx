import {
  formatSensitivityTitle,
  formatSensitivityValue,
} from "#src/core/assumptions/sensitivity/format-sensitivity.ts";
import type { MetricSensitivity, SensitivityResult } from "#src/core/assumptions/sensitivity/sensitivity-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { formatPercent } from "#src/core/util/format.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { formatCountOf } from "#src/core/util/plurals.ts";
import styles from "./sensitivity.module.css";

interface IntervalStripsProps {
  readonly design: Design;
  readonly sensitivity: SensitivityResult;
  readonly selectedIndex: number;
  readonly onSelect: (index: number) => void;
}

/** Candidate axis ranges. A span of 2 runs from 0.5× to 2×. */
const spans = [1.1, 1.25, 1.5, 2, 3, 5, 10];

/** Plots each metric's interval as a ratio to its most likely value, so that all metrics share one log axis. */
export function IntervalStrips({ design, sensitivity, selectedIndex, onSelect }: IntervalStripsProps) {
  const affected = sensitivity.metrics
    .map((result, index) => ({ result, index }))
    .filter(({ result }) => result.interval !== null && result.influences.length > 0);
  const rows = affected.filter(({ result, index }) => index === selectedIndex || spreadOf(result) >= minSpread);
  const hiddenCount = affected.length - rows.length;
  const span = spanOf(rows.map(({ result }) => result));
  const toPercent = (ratio: number): number => {
    const fraction = (Math.log(ratio) / Math.log(span) + 1) / 2;
    return clamp(fraction, 0, 1) * 100;
  };
  return (
    <div className={styles["strips"]}>
      <ul aria-label="Metric intervals">
        {rows.map(({ result, index }) => (
          <li key={index} data-selected={index === selectedIndex}>
            <button type="button" aria-pressed={index === selectedIndex} onClick={() => onSelect(index)}>
              {formatSensitivityTitle(design, result.figure)}
            </button>
            <span className={styles["strip"]} aria-hidden="true">
              <Strip result={result} toPercent={toPercent} />
            </span>
            <IntervalBounds result={result} />
          </li>
        ))}
      </ul>
      {hiddenCount === 0 ? null : (
        <p className={styles["note"]}>
          {formatCountOf(hiddenCount, "other metric varies", "other metrics vary")} by less than{" "}
          {formatPercent(minSpread)}.
        </p>
      )}
    </div>
  );
}

/** Hide a metric if its uncertainty range is narrower than this fraction of its most likely value. */
const minSpread = 0.05;

/** Returns the interval's width as a fraction of the most likely value. */
function spreadOf({ interval, likely }: MetricSensitivity): number {
  if (interval === null || interval.low === null || interval.high === null || likely === null) {
    return Number.POSITIVE_INFINITY;
  }
  return likely === 0 ? 0 : (interval.high - interval.low) / likely;
}

function spanOf(results: readonly MetricSensitivity[]): number {
  let widest = 1;
  for (const { interval, likely } of results) {
    if (interval === null || likely === null || likely === 0) continue;
    if (interval.low !== null && interval.low > 0) widest = Math.max(widest, likely / interval.low);
    if (interval.high !== null) widest = Math.max(widest, interval.high / likely);
  }
  return spans.find((span) => span >= widest * 1.05) ?? 10;
}

function Strip({
  result,
  toPercent,
}: {
  readonly result: MetricSensitivity;
  readonly toPercent: (ratio: number) => number;
}) {
  const { interval, likely } = result;
  if (interval === null || likely === null || likely === 0) return null;
  const from = interval.low === null ? 100 : toPercent(interval.low / likely);
  const to = interval.high === null ? 100 : toPercent(interval.high / likely);
  return (
    <>
      <span className={styles["middle"]} />
      <span
        className={styles["interval"]}
        data-unbounded={interval.high === null && result.figure.of === "journey"}
        style={{ left: `${from}%`, width: `${Math.max(0.5, to - from)}%` }}
      />
    </>
  );
}

function IntervalBounds({ result }: { readonly result: MetricSensitivity }) {
  const { interval, figure } = result;
  if (interval === null) return null;
  const isUnbounded = interval.unboundedShare > 0 && figure.of === "journey";
  return (
    <span className={styles["ends"]}>
      <span>
        {formatSensitivityValue(figure, interval.low)} to {formatSensitivityValue(figure, interval.high)}
      </span>
      {isUnbounded ? (
        <em title="Samples in which a component on the path is saturated, so latency is unbounded">
          unbounded in {formatPercent(interval.unboundedShare, { digits: 2 })}
        </em>
      ) : null}
    </span>
  );
}
