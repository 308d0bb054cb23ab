import { playbackSlice, usePlaybackCommands } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { Slider } from "#src/editor/widgets/fields/slider.tsx";
import { formatSimulatedTime } from "../simulation-text.ts";
import type { FailurePeriod } from "./failure-periods.ts";
import styles from "./player.module.css";

/** The number of thumb positions. It's enough to look smooth, and cheaper than rendering every frame. */
const positions = 600;
const shortRunMs = 20_000;

interface TimelineProps {
  readonly periods: readonly FailurePeriod[];
  readonly totalMs: number;
}

/** Shows the playhead and the failures on a slider, followed by the time. */
export function Timeline({ periods, totalMs }: TimelineProps) {
  const playback = usePlaybackCommands();
  const atMs = useUi(playbackSlice, (state) =>
    Math.min(totalMs, Math.round((Math.floor((state.atMs / totalMs) * positions + 1e-6) * totalMs) / positions)),
  );
  const stepMs = totalMs <= shortRunMs ? 100 : 1000;
  const time = formatSimulatedTime((Math.floor(atMs / stepMs) * stepMs) / 1000);
  const total = formatSimulatedTime(totalMs / 1000);
  const percent = (ms: number): string => `${(Math.min(ms, totalMs) / totalMs) * 100}%`;
  return (
    <>
      <div className={styles["timeline"]}>
        <Slider
          label="Playback position"
          value={atMs}
          min={0}
          max={totalMs}
          step={stepMs}
          valueText={`${time} of ${total}`}
          onChange={playback.seek}
        >
          {periods.map(({ startMs, endMs }, index) =>
            startMs > totalMs ? null : (
              <span
                // biome-ignore lint/suspicious/noArrayIndexKey: Periods have no ID and no state.
                key={index}
                className={styles["failure"]}
                style={{ left: percent(startMs), width: percent(Math.max(0, Math.min(endMs, atMs) - startMs)) }}
              />
            ),
          )}
        </Slider>
      </div>
      <span className={styles["time"]} aria-hidden="true">
        <b>{time}</b> of {total}
      </span>
    </>
  );
}
