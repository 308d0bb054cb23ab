import { formatCount, formatMultiple, formatRateOf } from "#src/core/util/format.ts";
import { formatLimit } from "#src/core/util/format-limit.ts";
import { classNames } from "./class-names.ts";
import styles from "./load-slider.module.css";
import { Slider } from "./slider.tsx";
import { nextLogValue, positionOf, roundToTwoDigits } from "./slider-scale.ts";
import { VisuallyHidden } from "./visually-hidden.tsx";

interface LoadSliderProps {
  /** The multiple of peak load, from 0.1 to 100. */
  readonly load: number;
  /** The total req/s of all journeys at peak load, or null if the design has no traffic. */
  readonly peakRate: number | null;
  /** Max throughput, as a multiple of peak load. Null if unknown, and infinite if there's no limit. */
  readonly sustainable?: number | null;
  /** The highest multiple of peak load that causes no saturation, missed latency SLO, or retry storm. */
  readonly loadLimit?: number | null;
  /** The name of the value that's still being computed, such as "the load limit". */
  readonly pending?: string | null;
  readonly onChange: (load: number) => void;
  readonly onCommit: (load: number) => void;
}

const RANGE = { min: 0.1, max: 100, scale: "log" } as const;
const TICKS = [0.1, 1, 10, 100] as const;
/** The fraction of the track reserved for a marker's label. Tick labels in that space are hidden. */
const LABEL_WIDTH = 0.17;
/** Half the width of a tick label plus a gap, as a fraction of a short track. */
const TICK_HALF_WIDTH = 0.06;
/** If the load limit and max throughput markers are closer than this fraction of the track, they're merged. */
const MIN_MARKER_GAP = 0.03;

function percent(load: number): string {
  return `${positionOf(load, RANGE) * 100}%`;
}

function isInRange(load: number | null | undefined): load is number {
  return typeof load === "number" && load >= RANGE.min && load <= RANGE.max;
}

function describeLoad(load: number, peakRate: number | null): string {
  const times = `${load} times peak load`;
  return peakRate === null ? times : `${times}, ${formatCount(load * peakRate)} requests per second`;
}

/**
 * A slider that scales all traffic from 0.1× to 100×. It marks the peak load, the load limit, and the max throughput.
 */
export function LoadSlider({
  load,
  peakRate,
  sustainable = null,
  loadLimit: exactLimit = null,
  pending = null,
  onChange,
  onCommit,
}: LoadSliderProps) {
  const areMarkersMerged =
    isInRange(sustainable) &&
    isInRange(exactLimit) &&
    Math.abs(positionOf(sustainable, RANGE) - positionOf(exactLimit, RANGE)) < MIN_MARKER_GAP;
  const loadLimit = areMarkersMerged ? sustainable : exactLimit;
  const isOver = sustainable !== null && load > sustainable;
  const isNear = exactLimit !== null && load > exactLimit;
  const maxPosition = positionOf(sustainable ?? RANGE.max, RANGE);
  const limitPosition = positionOf(loadLimit ?? RANGE.max, RANGE);
  const isPeakNearMax = isInRange(sustainable) && Math.abs(maxPosition - positionOf(1, RANGE)) < LABEL_WIDTH;
  const overlapsLabel = (tick: number): boolean => {
    const at = positionOf(tick, RANGE);
    const maxLabelSpan =
      maxPosition > 1 - LABEL_WIDTH
        ? [maxPosition - LABEL_WIDTH, maxPosition + TICK_HALF_WIDTH]
        : [maxPosition - TICK_HALF_WIDTH, maxPosition + LABEL_WIDTH];
    const limitLabelSpan =
      limitPosition < LABEL_WIDTH
        ? [limitPosition, limitPosition + LABEL_WIDTH]
        : [limitPosition - LABEL_WIDTH, limitPosition];
    const inside = ([from = 0, to = 0]: readonly number[]): boolean => at >= from && at <= to;
    return (
      (isInRange(sustainable) && inside(maxLabelSpan)) ||
      (isInRange(loadLimit) && !areMarkersMerged && inside(limitLabelSpan))
    );
  };
  return (
    <div className={styles["frame"]}>
      <div className={styles["dial"]}>
        <div className={styles["words"]}>
          <div className={styles["load"]}>
            Load {formatMultiple(load)}
            {load === 1 ? null : (
              <button
                type="button"
                className={styles["reset"]}
                onClick={() => {
                  onChange(1);
                  onCommit(1);
                }}
              >
                Reset to 1×
              </button>
            )}
          </div>
          <div className={styles["rate"]}>
            {peakRate === null ? "No traffic set" : formatRateOf(peakRate * load)}
            {pending === null ? null : (
              <span title={`Computing ${pending}`}>
                {" "}
                <span aria-hidden="true">…</span>
                <VisuallyHidden>, computing {pending}</VisuallyHidden>
              </span>
            )}
          </div>
        </div>
        <div className={classNames(styles["scale"], isOver ? styles["over"] : isNear && styles["near"])}>
          <Slider
            label="Load"
            value={load}
            min={RANGE.min}
            max={RANGE.max}
            scale={RANGE.scale}
            round={roundToTwoDigits}
            nextValue={nextLogValue}
            valueText={`${describeLoad(load, peakRate)}${isOver ? ", overloaded" : isNear ? ", over the load limit" : ""}`}
            onChange={onChange}
            onCommit={onCommit}
          >
            {sustainable === null ? null : (
              <span className={styles["beyond"]} style={{ left: `max(${percent(sustainable)}, ${percent(load)})` }} />
            )}
            {isOver ? (
              <span
                className={styles["excess"]}
                style={{ left: percent(sustainable), right: `${(1 - positionOf(load, RANGE)) * 100}%` }}
              />
            ) : null}
            <span className={styles["peak"]} style={{ left: percent(1) }} />
            {isInRange(loadLimit) && !areMarkersMerged ? (
              <span className={classNames(styles["mark"], styles["targets"])} style={{ left: percent(loadLimit) }} />
            ) : null}
            {isInRange(sustainable) ? (
              <span className={classNames(styles["mark"], styles["breaks"])} style={{ left: percent(sustainable) }} />
            ) : null}
          </Slider>
          <div className={styles["ticks"]}>
            {TICKS.filter((tick) => !overlapsLabel(tick)).map((tick) => (
              <span key={tick} className={styles["centre"]} style={{ left: percent(tick) }} aria-hidden="true">
                {tick === 1 && !isPeakNearMax ? "1× peak" : formatMultiple(tick)}
              </span>
            ))}
            {isInRange(loadLimit) && !areMarkersMerged ? (
              <span
                className={classNames(styles["targets"], styles[limitPosition < LABEL_WIDTH ? "after" : "before"])}
                style={{ left: percent(loadLimit) }}
              >
                limit {formatLimit(loadLimit)}
              </span>
            ) : null}
            {isInRange(sustainable) ? (
              <span
                className={classNames(styles["breaks"], styles[maxPosition > 1 - LABEL_WIDTH ? "before" : "after"])}
                style={{ left: percent(sustainable) }}
              >
                {areMarkersMerged ? `limit ${formatLimit(exactLimit)}` : `max ${formatLimit(sustainable)}`}
              </span>
            ) : null}
            {sustainable !== null && sustainable < RANGE.min ? (
              <VisuallyHidden>The design saturates below {formatMultiple(RANGE.min)}.</VisuallyHidden>
            ) : null}
          </div>
        </div>
      </div>
    </div>
  );
}
