import { RotateCcw } from "lucide-react";
import type { CSSProperties } from "react";
import { formatCount, formatMultiple, formatRateOf } from "#src/core/util/format.ts";
import { formatLimit, roundDown } from "#src/core/util/format-limit.ts";
import styles from "./load-slider.module.css";
import { Slider } from "./slider.tsx";
import { nextLogValue, positionOf, roundToTwoDigits } from "./slider-scale.ts";
import { VisuallyHidden } from "./visually-hidden.tsx";

interface LoadSliderProps {
  /** The multiple of peak load, from 0.1 to 100. */
  readonly load: number;
  /** The total req/s of all journeys at peak load, or null if the design has no traffic. */
  readonly peakRate: number | null;
  /** The load at which the bottleneck saturates. Null if it's unknown or unlimited. */
  readonly saturationLoad?: number | null;
  /** Max throughput as a load. It's below `saturationLoad` if a latency SLO or a retry storm limits it. */
  readonly loadLimit?: number | null;
  /** The name of the value that's still being computed, such as "max throughput". */
  readonly pending?: string | null;
  readonly onChange: (load: number) => void;
}

const RANGE = { min: 0.1, max: 100, scale: "log" } as const;
/** If the two markers are closer than this fraction of the track, only saturation is marked. */
const MIN_MARKER_GAP = 0.015;

function percent(load: number): string {
  return `${positionOf(load, RANGE) * 100}%`;
}

function isInRange(load: number | null): load is number {
  return load !== null && load >= RANGE.min && load <= RANGE.max;
}

function describeLoad(load: number, peakRate: number | null): string {
  const times = `${load} times peak load`;
  return peakRate === null ? times : `${times}, ${formatCount(load * peakRate)} requests per second`;
}

/** A slider that scales all traffic from 0.1× to 100×. It marks saturation and max throughput. */
export function LoadSlider({
  load,
  peakRate,
  saturationLoad = null,
  loadLimit = null,
  pending = null,
  onChange,
}: LoadSliderProps) {
  const isOver = saturationLoad !== null && load > saturationLoad;
  const isNear = loadLimit !== null && load > loadLimit;
  const saturationPosition = positionOf(saturationLoad ?? RANGE.max, RANGE);
  const hasLimitMarker = isInRange(loadLimit) && saturationPosition - positionOf(loadLimit, RANGE) >= MIN_MARKER_GAP;
  const formatLoad = (limit: number): string =>
    peakRate === null ? formatLimit(limit) : formatRateOf(roundDown(limit * peakRate));
  const positions = { "--saturation": `${saturationPosition * 100}%` } as CSSProperties;
  return (
    <div className={styles["frame"]}>
      <div className={styles["layout"]}>
        <div className={styles["summary"]}>
          <div className={styles["load"]}>
            Load {formatMultiple(load)}
            {load === 1 ? null : (
              <button
                type="button"
                className={styles["reset"]}
                aria-label="Reset to 1×"
                title="Reset to 1×"
                onClick={() => onChange(1)}
              >
                <RotateCcw size={12} />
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
        <div className={styles["scale"]} data-state={isOver ? "over" : isNear ? "near" : "ok"} style={positions}>
          <Slider
            label="Load"
            value={load}
            min={RANGE.min}
            max={RANGE.max}
            scale={RANGE.scale}
            round={roundToTwoDigits}
            nextValue={nextLogValue}
            valueText={`${describeLoad(load, peakRate)}${isOver ? ", overloaded" : isNear ? ", above max throughput" : ""}`}
            onChange={onChange}
          >
            <span className={styles["beyond"]} />
            {isOver ? (
              <span className={styles["excess"]} style={{ right: `${(1 - positionOf(load, RANGE)) * 100}%` }} />
            ) : null}
            {hasLimitMarker ? <span className={styles["limitMarker"]} style={{ left: percent(loadLimit) }} /> : null}
            {isInRange(saturationLoad) ? <span className={styles["saturationMarker"]} /> : null}
          </Slider>
          <div className={styles["labels"]}>
            <div className={styles["belowSaturation"]}>
              {hasLimitMarker ? <span className={styles["limit"]}>Max throughput {formatLoad(loadLimit)}</span> : null}
              <span className={styles["start"]} aria-hidden="true">
                {formatMultiple(RANGE.min)}
              </span>
            </div>
            {saturationLoad === null ? null : (
              <span className={styles["saturation"]}>Saturates at {formatLoad(saturationLoad)}</span>
            )}
            <div className={styles["end"]} aria-hidden="true">
              <span>{formatMultiple(RANGE.max)}</span>
            </div>
          </div>
        </div>
      </div>
    </div>
  );
}
