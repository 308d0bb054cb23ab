import rowStyles from "./bar-rows.module.css";
import { classNames } from "./class-names.ts";
import type { GaugeState } from "./gauge-state.ts";
import styles from "./horizontal-bars.module.css";
import { isolateRtl } from "./isolate-rtl.tsx";
import { logTicks, positionOf } from "./slider-scale.ts";

interface Bar {
  readonly id: string;
  readonly label: string;
  /** A positive number. Null or infinity means that no limit was found. */
  readonly value: number | null;
  readonly state?: GaugeState;
}

interface HorizontalBarsProps {
  readonly label: string;
  readonly bars: readonly Bar[];
  readonly format: (value: number) => string;
  /** The value where bars start, because a log axis has no zero. Bars for smaller values extend to the left. */
  readonly origin?: number;
  readonly onSelect?: (id: string) => void;
  readonly noLimitText?: string;
  /** Hides the axis and grid, for charts with only a few bars. */
  readonly isPlain?: boolean;
}

function isFiniteValue(value: number | null): value is number {
  return value !== null && Number.isFinite(value) && value > 0;
}

/**
 * Returns the axis range. It starts at the origin or the smallest value, and reserves about 20% of its width for the
 * longest bar's label.
 */
function rangeOf(bars: readonly Bar[], origin: number): { min: number; max: number; scale: "log" } {
  const values = bars.map((bar) => bar.value).filter(isFiniteValue);
  const min = Math.min(origin, ...values);
  const largest = Math.max(origin * 2, ...values);
  return { min, max: min * (largest / min) ** 1.28, scale: "log" };
}

/** A horizontal bar chart on a log axis, with a value label on each bar. */
export function HorizontalBars({
  label,
  bars,
  format,
  origin = 1,
  onSelect,
  noLimitText = "no limit found",
  isPlain = false,
}: HorizontalBarsProps) {
  const range = rangeOf(bars, origin);
  const originAt = positionOf(origin, range) * 100;
  const ticks = logTicks(range.min, range.max, 6);
  return (
    <div className={styles["chart"]}>
      <ul translate="no" className={rowStyles["rows"]} aria-label={label}>
        {bars.map((bar, index) => (
          <li key={bar.id} className={classNames(rowStyles["row"], styles["row"])}>
            <span className={rowStyles["label"]} title={bar.label}>
              {onSelect === undefined ? (
                isolateRtl(bar.label)
              ) : (
                <button
                  type="button"
                  className={classNames(rowStyles["pick"], styles["pick"])}
                  onClick={() => onSelect(bar.id)}
                >
                  {isolateRtl(bar.label)}
                </button>
              )}
            </span>
            <span className={rowStyles["plot"]}>
              {index === 0 && !isPlain ? <Grid ticks={ticks} origin={origin} range={range} rows={bars.length} /> : null}
              <BarWithValue bar={bar} range={range} originAt={originAt} format={format} noLimitText={noLimitText} />
            </span>
          </li>
        ))}
      </ul>
      {isPlain ? null : (
        <div className={styles["axis"]} aria-hidden="true">
          {ticks.map((tick) => (
            <span key={tick} style={{ left: `${positionOf(tick, range) * 100}%` }}>
              {format(tick)}
            </span>
          ))}
        </div>
      )}
    </div>
  );
}

type Range = ReturnType<typeof rangeOf>;

function Grid({
  ticks,
  origin,
  range,
  rows,
}: {
  readonly ticks: readonly number[];
  readonly origin: number;
  readonly range: Range;
  readonly rows: number;
}) {
  return (
    <span className={styles["grid"]} style={{ height: `calc(${rows * 100}% + 4px)` }} aria-hidden="true">
      {ticks.map((tick) => (
        <span
          key={tick}
          className={classNames(styles["line"], tick === origin && styles["origin"])}
          style={{ left: `${positionOf(tick, range) * 100}%` }}
        />
      ))}
    </span>
  );
}

function BarWithValue({
  bar,
  range,
  originAt,
  format,
  noLimitText,
}: {
  readonly bar: Bar;
  readonly range: Range;
  readonly originAt: number;
  readonly format: (value: number) => string;
  readonly noLimitText: string;
}) {
  if (!isFiniteValue(bar.value)) {
    return (
      <span className={classNames(styles["value"], styles["noLimit"])} style={{ left: `${originAt}%` }}>
        {noLimitText}
      </span>
    );
  }
  const at = positionOf(bar.value, range) * 100;
  const [from, to] = at < originAt ? [at, originAt] : [originAt, at];
  return (
    <>
      <span
        className={classNames(
          styles["bar"],
          bar.state !== undefined && bar.state !== "ok" && styles[bar.state],
          at < originAt && styles["below"],
        )}
        style={{ left: `${from}%`, width: `${to - from}%` }}
        aria-hidden="true"
      />
      <span className={styles["value"]} style={{ left: `${to}%` }}>
        {format(bar.value)}
      </span>
    </>
  );
}
